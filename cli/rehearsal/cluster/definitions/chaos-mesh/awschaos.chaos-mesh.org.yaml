# From github.com/chaos-mesh/chaos-mesh 0.9.1-0.20260902003049-47411975a8cb, under the Apache License 2.0. Changed: it has no descriptions. `npm run definitions` writes it.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    controller-gen.kubebuilder.io/version: v0.18.0
  name: awschaos.chaos-mesh.org
spec:
  group: chaos-mesh.org
  names:
    kind: AWSChaos
    listKind: AWSChaosList
    plural: awschaos
    singular: awschaos
  scope: Namespaced
  versions:
    - additionalPrinterColumns:
        - jsonPath: .spec.action
          name: action
          type: string
        - jsonPath: .spec.duration
          name: duration
          type: string
      name: v1alpha1
      schema:
        openAPIV3Schema:
          properties:
            apiVersion:
              type: string
            kind:
              type: string
            metadata:
              type: object
            spec:
              properties:
                action:
                  enum:
                    - ec2-stop
                    - ec2-restart
                    - detach-volume
                  type: string
                awsRegion:
                  type: string
                deviceName:
                  type: string
                duration:
                  type: string
                ec2Instance:
                  type: string
                endpoint:
                  type: string
                remoteCluster:
                  type: string
                secretName:
                  type: string
                volumeID:
                  type: string
              required:
                - action
                - awsRegion
                - ec2Instance
              type: object
            status:
              properties:
                conditions:
                  items:
                    properties:
                      reason:
                        type: string
                      status:
                        type: string
                      type:
                        type: string
                    required:
                      - status
                      - type
                    type: object
                  type: array
                experiment:
                  properties:
                    containerRecords:
                      items:
                        properties:
                          events:
                            items:
                              properties:
                                message:
                                  type: string
                                operation:
                                  type: string
                                timestamp:
                                  format: date-time
                                  type: string
                                type:
                                  type: string
                              required:
                                - operation
                                - timestamp
                                - type
                              type: object
                            type: array
                          id:
                            type: string
                          injectedCount:
                            type: integer
                          phase:
                            type: string
                          recoveredCount:
                            type: integer
                          selectorKey:
                            type: string
                        required:
                          - id
                          - injectedCount
                          - phase
                          - recoveredCount
                          - selectorKey
                        type: object
                      type: array
                    desiredPhase:
                      enum:
                        - Run
                        - Stop
                      type: string
                  type: object
              required:
                - experiment
              type: object
          required:
            - spec
          type: object
      served: true
      storage: true
      subresources: {}
