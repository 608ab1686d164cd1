# From sigs.k8s.io/kwok 0.8.0, under the Apache License 2.0. Changed: it has no descriptions. `npm run definitions` writes it.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    controller-gen.kubebuilder.io/version: v0.19.0
  name: stages.kwok.x-k8s.io
spec:
  group: kwok.x-k8s.io
  names:
    kind: Stage
    listKind: StageList
    plural: stages
    singular: stage
  scope: Cluster
  versions:
    - name: v1alpha1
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
                delay:
                  properties:
                    durationFrom:
                      properties:
                        cel:
                          properties:
                            expression:
                              type: string
                          type: object
                        expressionFrom:
                          type: string
                        jq:
                          properties:
                            expression:
                              type: string
                          type: object
                      type: object
                    durationMilliseconds:
                      format: int64
                      minimum: 0
                      type: integer
                    jitterDurationFrom:
                      properties:
                        cel:
                          properties:
                            expression:
                              type: string
                          type: object
                        expressionFrom:
                          type: string
                        jq:
                          properties:
                            expression:
                              type: string
                          type: object
                      type: object
                    jitterDurationMilliseconds:
                      format: int64
                      minimum: 0
                      type: integer
                  type: object
                immediateNextStage:
                  type: boolean
                next:
                  properties:
                    delete:
                      type: boolean
                    event:
                      properties:
                        message:
                          type: string
                        reason:
                          type: string
                        type:
                          type: string
                      type: object
                    finalizers:
                      properties:
                        add:
                          items:
                            properties:
                              value:
                                type: string
                            type: object
                          type: array
                        empty:
                          type: boolean
                        remove:
                          items:
                            properties:
                              value:
                                type: string
                            type: object
                          type: array
                      type: object
                    patches:
                      items:
                        properties:
                          impersonation:
                            properties:
                              username:
                                type: string
                            required:
                              - username
                            type: object
                          root:
                            type: string
                          subresource:
                            type: string
                          template:
                            type: string
                          type:
                            enum:
                              - json
                              - merge
                              - strategic
                            type: string
                        type: object
                      type: array
                    statusPatchAs:
                      properties:
                        username:
                          type: string
                      required:
                        - username
                      type: object
                    statusSubresource:
                      default: status
                      type: string
                    statusTemplate:
                      type: string
                  type: object
                resourceRef:
                  properties:
                    apiGroup:
                      default: v1
                      type: string
                    kind:
                      type: string
                  required:
                    - kind
                  type: object
                selector:
                  properties:
                    matchAnnotations:
                      additionalProperties:
                        type: string
                      type: object
                    matchExpressions:
                      items:
                        properties:
                          cel:
                            properties:
                              expression:
                                type: string
                            type: object
                          jq:
                            properties:
                              key:
                                type: string
                              operator:
                                type: string
                              values:
                                items:
                                  type: string
                                type: array
                            type: object
                          key:
                            type: string
                          operator:
                            type: string
                          values:
                            items:
                              type: string
                            type: array
                        type: object
                      type: array
                    matchLabels:
                      additionalProperties:
                        type: string
                      type: object
                  type: object
                steps:
                  items:
                    properties:
                      apply:
                        properties:
                          impersonation:
                            properties:
                              username:
                                type: string
                            required:
                              - username
                            type: object
                          subresource:
                            type: string
                          template:
                            type: string
                          type:
                            enum:
                              - apply
                              - merge
                              - strategic
                            type: string
                        type: object
                      delete:
                        type: boolean
                      event:
                        properties:
                          message:
                            type: string
                          reason:
                            type: string
                          type:
                            type: string
                        type: object
                      finalizers:
                        properties:
                          add:
                            items:
                              properties:
                                value:
                                  type: string
                              type: object
                            type: array
                          empty:
                            type: boolean
                          remove:
                            items:
                              properties:
                                value:
                                  type: string
                              type: object
                            type: array
                        type: object
                      patch:
                        properties:
                          impersonation:
                            properties:
                              username:
                                type: string
                            required:
                              - username
                            type: object
                          root:
                            type: string
                          subresource:
                            type: string
                          template:
                            type: string
                          type:
                            enum:
                              - json
                              - merge
                              - strategic
                            type: string
                        type: object
                    type: object
                  type: array
                weight:
                  default: 0
                  minimum: 0
                  type: integer
                weightFrom:
                  properties:
                    cel:
                      properties:
                        expression:
                          type: string
                      type: object
                    expressionFrom:
                      type: string
                    jq:
                      properties:
                        expression:
                          type: string
                      type: object
                  type: object
              required:
                - resourceRef
              type: object
            status:
              properties:
                conditions:
                  items:
                    properties:
                      lastTransitionTime:
                        format: date-time
                        type: string
                      message:
                        maxLength: 32768
                        type: string
                      reason:
                        maxLength: 1024
                        minLength: 1
                        pattern: ^[A-Za-z]([A-Za-z0-9_,:]*[A-Za-z0-9_])?$
                        type: string
                      status:
                        type: string
                      type:
                        maxLength: 316
                        pattern: ^([a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*/)?(([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])$
                        type: string
                    required:
                      - lastTransitionTime
                      - message
                      - reason
                      - status
                      - type
                    type: object
                  type: array
                  x-kubernetes-list-map-keys:
                    - type
                  x-kubernetes-list-type: map
              type: object
          required:
            - spec
          type: object
      served: true
      storage: true
      subresources:
        status: {}
