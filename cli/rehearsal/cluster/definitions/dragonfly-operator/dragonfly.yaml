# Ours: the Dragonfly operator's own definition is in no registry. Written from the published reference of its version 1.6,
# with the fields that this platform uses; it refuses all others, and what the reference says must not be.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: dragonflies.dragonflydb.io
  annotations:
    rehearsal.omega.dev/written-from: Dragonfly operator 1.6
spec:
  group: dragonflydb.io
  scope: Namespaced
  names:
    kind: Dragonfly
    listKind: DragonflyList
    plural: dragonflies
    singular: dragonfly
  versions:
    - name: v1alpha1
      served: true
      storage: true
      subresources:
        status: {}
      additionalPrinterColumns:
        - { name: Phase, type: string, jsonPath: .status.phase }
        - { name: Replicas, type: integer, jsonPath: .spec.replicas }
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
              properties:
                replicas:
                  description: The primary among them.
                  type: integer
                  format: int32
                  minimum: 0
                image: { type: string }
                imagePullPolicy: { type: string, enum: [Always, IfNotPresent, Never], default: Always }
                args:
                  type: array
                  maxItems: 256
                  items: { type: string, maxLength: 1024, pattern: "^--[a-z]" }
                env:
                  type: array
                  items:
                    type: object
                    required: [name]
                    properties: { name: { type: string, minLength: 1 } }
                    x-kubernetes-preserve-unknown-fields: true
                resources:
                  type: object
                  properties:
                    requests: &quantities
                      type: object
                      additionalProperties:
                        anyOf: [{ type: integer }, { type: string }]
                        x-kubernetes-int-or-string: true
                        pattern: ^[0-9]+(\.[0-9]+)?([numkMGTPE]|[KMGTPE]i)?$
                    limits: *quantities
                authentication:
                  type: object
                  properties:
                    passwordFromSecret: &secretKey
                      type: object
                      required: [name, key]
                      properties:
                        name: { type: string, minLength: 1 }
                        key: { type: string, minLength: 1 }
                        optional: { type: boolean }
                    clientCaCertSecret: *secretKey
                tlsSecretRef:
                  description: In the same namespace, with the keys tls.crt and tls.key.
                  type: object
                  required: [name]
                  properties:
                    name: { type: string, minLength: 1 }
                    namespace: { type: string }
                snapshot:
                  type: object
                  properties:
                    dir:
                      description: A folder, or a URI that begins with s3://.
                      type: string
                    cron: { type: string, pattern: '^\S+( \S+){4}$' }
                    enableOnMasterOnly: { type: boolean }
                    existingPersistentVolumeClaimName: { type: string }
                    persistentVolumeClaimSpec:
                      type: object
                      required: [accessModes, resources]
                      properties:
                        accessModes:
                          type: array
                          minItems: 1
                          items: { type: string, enum: [ReadWriteOnce, ReadWriteOncePod] }
                        storageClassName: { type: string }
                        resources:
                          type: object
                          required: [requests]
                          properties: { requests: *quantities }
                  x-kubernetes-validations:
                    - rule: "!(has(self.persistentVolumeClaimSpec) && has(self.existingPersistentVolumeClaimName))"
                      message: a volume claim of its own or an existing one, not both
                pdb:
                  type: object
                  properties:
                    minAvailable:
                      &podsOrShare { x-kubernetes-int-or-string: true, anyOf: [{ type: integer }, { type: string }] }
                    maxUnavailable: *podsOrShare
                  x-kubernetes-validations:
                    - rule: "!(has(self.minAvailable) && has(self.maxUnavailable))"
                      message: minAvailable and maxUnavailable cannot be both set
                networkPolicyEnabled: { type: boolean, default: true }
                enableReplicationReadinessGate: { type: boolean }
                serviceSpec:
                  type: object
                  properties:
                    type: { type: string, enum: [ClusterIP, NodePort, LoadBalancer] }
                    name: { type: string }
                    annotations: &texts { type: object, additionalProperties: { type: string } }
                    labels: *texts
                podMetadata: &metadata
                  type: object
                  properties: { annotations: *texts, labels: *texts }
                ownedObjectsMetadata: *metadata
                serviceAccountName: { type: string }
                priorityClassName: { type: string }
                skipFSGroup: { type: boolean }
                nodeSelector: *texts
                containerSecurityContext: &anything { type: object, x-kubernetes-preserve-unknown-fields: true }
                podSecurityContext: *anything
                affinity: *anything
                tolerations: { type: array, items: *anything }
                topologySpreadConstraints:
                  type: array
                  items:
                    type: object
                    required: [maxSkew, topologyKey, whenUnsatisfiable]
                    properties:
                      maxSkew: { type: integer, minimum: 1 }
                      topologyKey: { type: string, minLength: 1 }
                      whenUnsatisfiable: { type: string, enum: [DoNotSchedule, ScheduleAnyway] }
                    x-kubernetes-preserve-unknown-fields: true
              x-kubernetes-validations:
                - rule: >-
                    !has(self.authentication) || !has(self.authentication.clientCaCertSecret) || has(self.tlsSecretRef)
                  message: clients' certificates are checked where the server has one itself
            status:
              type: object
              properties:
                phase: { type: string }
                isRollingUpdate: { type: boolean }
