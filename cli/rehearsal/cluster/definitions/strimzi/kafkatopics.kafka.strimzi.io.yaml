# From io.strimzi:api 1.2.0, under the Apache License 2.0. Changed: it has no descriptions. `npm run definitions` writes it.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: kafkatopics.kafka.strimzi.io
spec:
  group: kafka.strimzi.io
  names:
    kind: KafkaTopic
    listKind: KafkaTopicList
    singular: kafkatopic
    plural: kafkatopics
    shortNames:
      - kt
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
        - name: Partitions
          jsonPath: .spec.partitions
          type: integer
        - name: Replication factor
          jsonPath: .spec.replicas
          type: integer
        - name: Ready
          jsonPath: .status.conditions[?(@.type=="Ready")].status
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
                topicName:
                  type: string
                partitions:
                  type: integer
                  minimum: 1
                replicas:
                  type: integer
                  minimum: 1
                  maximum: 32767
                config:
                  x-kubernetes-preserve-unknown-fields: true
                  type: object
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
                topicName:
                  type: string
                topicId:
                  type: string
                replicasChange:
                  type: object
                  properties:
                    targetReplicas:
                      type: integer
                    state:
                      type: string
                      enum:
                        - pending
                        - ongoing
                    message:
                      type: string
                    sessionId:
                      type: string
          required:
            - spec
