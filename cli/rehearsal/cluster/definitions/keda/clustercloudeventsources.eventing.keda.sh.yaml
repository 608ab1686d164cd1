# From github.com/kedacore/keda/v2 2.21.0, under the Apache License 2.0. Changed: it has no descriptions. `npm run definitions` writes it.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    controller-gen.kubebuilder.io/version: v0.21.0
  name: clustercloudeventsources.eventing.keda.sh
spec:
  group: eventing.keda.sh
  names:
    kind: ClusterCloudEventSource
    listKind: ClusterCloudEventSourceList
    plural: clustercloudeventsources
    singular: clustercloudeventsource
  scope: Cluster
  versions:
    - additionalPrinterColumns:
        - jsonPath: .status.conditions[?(@.type=="Active")].status
          name: Active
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
                authenticationRef:
                  properties:
                    kind:
                      enum:
                        - TriggerAuthentication
                        - ClusterTriggerAuthentication
                      type: string
                    name:
                      type: string
                  required:
                    - name
                  type: object
                clusterName:
                  type: string
                destination:
                  properties:
                    azureEventGridTopic:
                      properties:
                        endpoint:
                          type: string
                      required:
                        - endpoint
                      type: object
                    http:
                      properties:
                        uri:
                          type: string
                      required:
                        - uri
                      type: object
                  type: object
                eventSubscription:
                  properties:
                    excludedEventTypes:
                      items:
                        enum:
                          - keda.scaledobject.ready.v1
                          - keda.scaledobject.failed.v1
                          - keda.scaledobject.removed.v1
                          - keda.scaledobject.paused.v1
                          - keda.scaledobject.unpaused.v1
                          - keda.scaledjob.ready.v1
                          - keda.scaledjob.failed.v1
                          - keda.scaledjob.removed.v1
                          - keda.scaledjob.paused.v1
                          - keda.scaledjob.unpaused.v1
                          - keda.scaledjob.rolloutcleanup.started.v1
                          - keda.scaledjob.rolloutcleanup.completed.v1
                          - keda.scaledjob.rolloutcleanup.failed.v1
                          - keda.authentication.triggerauthentication.created.v1
                          - keda.authentication.triggerauthentication.updated.v1
                          - keda.authentication.triggerauthentication.removed.v1
                          - keda.authentication.clustertriggerauthentication.created.v1
                          - keda.authentication.clustertriggerauthentication.updated.v1
                          - keda.authentication.clustertriggerauthentication.removed.v1
                        type: string
                      type: array
                    includedEventTypes:
                      items:
                        enum:
                          - keda.scaledobject.ready.v1
                          - keda.scaledobject.failed.v1
                          - keda.scaledobject.removed.v1
                          - keda.scaledobject.paused.v1
                          - keda.scaledobject.unpaused.v1
                          - keda.scaledjob.ready.v1
                          - keda.scaledjob.failed.v1
                          - keda.scaledjob.removed.v1
                          - keda.scaledjob.paused.v1
                          - keda.scaledjob.unpaused.v1
                          - keda.scaledjob.rolloutcleanup.started.v1
                          - keda.scaledjob.rolloutcleanup.completed.v1
                          - keda.scaledjob.rolloutcleanup.failed.v1
                          - keda.authentication.triggerauthentication.created.v1
                          - keda.authentication.triggerauthentication.updated.v1
                          - keda.authentication.triggerauthentication.removed.v1
                          - keda.authentication.clustertriggerauthentication.created.v1
                          - keda.authentication.clustertriggerauthentication.updated.v1
                          - keda.authentication.clustertriggerauthentication.removed.v1
                        type: string
                      type: array
                  type: object
              required:
                - destination
              type: object
            status:
              properties:
                conditions:
                  items:
                    properties:
                      message:
                        type: string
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
              type: object
          required:
            - spec
          type: object
      served: true
      storage: true
      subresources:
        status: {}
