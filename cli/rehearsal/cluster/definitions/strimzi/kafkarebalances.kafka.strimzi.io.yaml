# From io.strimzi:api 1.2.0, under the Apache License 2.0. Changed: it has no descriptions. `npm run definitions` writes it.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: kafkarebalances.kafka.strimzi.io
spec:
  group: kafka.strimzi.io
  names:
    kind: KafkaRebalance
    listKind: KafkaRebalanceList
    singular: kafkarebalance
    plural: kafkarebalances
    shortNames:
      - kr
    categories:
      - strimzi
  scope: Namespaced
  conversion:
    strategy: None
  versions:
    - name: v1
      served: true
      storage: true
      subresources:
        status: {}
      additionalPrinterColumns:
        - name: Cluster
          jsonPath: .metadata.labels.strimzi\.io/cluster
          type: string
        - name: Template
          jsonPath: .metadata.annotations.strimzi\.io/rebalance-template
          type: string
        - name: Status
          jsonPath: .status.conditions[*].type
          type: string
      schema:
        openAPIV3Schema:
          type: object
          properties:
            apiVersion:
              type: string
            kind:
              type: string
            metadata:
              type: object
            spec:
              type: object
              properties:
                mode:
                  type: string
                  enum:
                    - full
                    - add-brokers
                    - remove-brokers
                    - remove-disks
                brokers:
                  type: array
                  items:
                    type: integer
                goals:
                  type: array
                  items:
                    type: string
                skipHardGoalCheck:
                  type: boolean
                rebalanceDisk:
                  type: boolean
                excludedTopics:
                  type: string
                concurrentPartitionMovementsPerBroker:
                  type: integer
                  minimum: 0
                concurrentIntraBrokerPartitionMovements:
                  type: integer
                  minimum: 0
                concurrentLeaderMovements:
                  type: integer
                  minimum: 0
                replicationThrottle:
                  type: integer
                  minimum: 0
                replicaMovementStrategies:
                  type: array
                  items:
                    type: string
                moveReplicasOffVolumes:
                  type: array
                  minItems: 1
                  items:
                    type: object
                    properties:
                      brokerId:
                        type: integer
                      volumeIds:
                        type: array
                        minItems: 1
                        items:
                          type: integer
            status:
              type: object
              properties:
                conditions:
                  type: array
                  items:
                    type: object
                    properties:
                      type:
                        type: string
                      status:
                        type: string
                      lastTransitionTime:
                        type: string
                      reason:
                        type: string
                      message:
                        type: string
                observedGeneration:
                  type: integer
                sessionId:
                  type: string
                progress:
                  type: object
                  properties:
                    rebalanceProgressConfigMap:
                      type: string
                optimizationResult:
                  x-kubernetes-preserve-unknown-fields: true
                  type: object
          required:
            - spec
