# Ours: EKS Auto Mode's own definition is in no registry. Written from its user guide
# (https://docs.aws.amazon.com/eks/latest/userguide/create-node-class.html), with the fields that this platform uses; it refuses
# all others.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: nodeclasses.eks.amazonaws.com
  annotations:
    rehearsal.omega.dev/written-from: EKS user guide of November 2026
spec:
  group: eks.amazonaws.com
  scope: Cluster
  names:
    kind: NodeClass
    listKind: NodeClassList
    plural: nodeclasses
    singular: nodeclass
  versions:
    - name: v1
      served: true
      storage: true
      subresources:
        status: {}
      schema:
        openAPIV3Schema:
          type: object
          required: [spec]
          properties:
            apiVersion: { type: string }
            kind: { type: string }
            metadata: { type: object }
            spec:
              type: object
              required: [role, subnetSelectorTerms, securityGroupSelectorTerms]
              properties:
                role:
                  description: A name, not an ARN.
                  type: string
                  pattern: '^[\w+=,.@-]{1,64}$'
                subnetSelectorTerms:
                  type: array
                  minItems: 1
                  maxItems: 30
                  items:
                    type: object
                    required: [id]
                    properties:
                      id: { type: string, pattern: "^subnet-[0-9a-z]+$" }
                securityGroupSelectorTerms:
                  type: array
                  minItems: 1
                  maxItems: 30
                  items:
                    type: object
                    required: [id]
                    properties:
                      id: { type: string, pattern: "^sg-[0-9a-z]+$" }
            status:
              type: object
              x-kubernetes-preserve-unknown-fields: true
