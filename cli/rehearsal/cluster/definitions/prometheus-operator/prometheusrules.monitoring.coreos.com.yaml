# From github.com/prometheus-operator/prometheus-operator 0.93.1, under the Apache License 2.0. Changed: it has no descriptions. `npm run definitions` writes it.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    controller-gen.kubebuilder.io/version: v0.21.0
    operator.prometheus.io/version: 0.93.1
  name: prometheusrules.monitoring.coreos.com
spec:
  group: monitoring.coreos.com
  names:
    categories:
      - prometheus-operator
    kind: PrometheusRule
    listKind: PrometheusRuleList
    plural: prometheusrules
    shortNames:
      - promrule
    singular: prometheusrule
  scope: Namespaced
  versions:
    - name: v1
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
                groups:
                  items:
                    properties:
                      interval:
                        pattern: ^(0|(([0-9]+)y)?(([0-9]+)w)?(([0-9]+)d)?(([0-9]+)h)?(([0-9]+)m)?(([0-9]+)s)?(([0-9]+)ms)?)$
                        type: string
                      labels:
                        additionalProperties:
                          type: string
                        type: object
                      limit:
                        type: integer
                      name:
                        minLength: 1
                        type: string
                      partial_response_strategy:
                        pattern: ^(?i)(abort|warn)?$
                        type: string
                      query_offset:
                        pattern: ^(0|(([0-9]+)y)?(([0-9]+)w)?(([0-9]+)d)?(([0-9]+)h)?(([0-9]+)m)?(([0-9]+)s)?(([0-9]+)ms)?)$
                        type: string
                      rules:
                        items:
                          properties:
                            alert:
                              type: string
                            annotations:
                              additionalProperties:
                                type: string
                              type: object
                            expr:
                              anyOf:
                                - type: integer
                                - type: string
                              x-kubernetes-int-or-string: true
                            for:
                              pattern: ^(0|(([0-9]+)y)?(([0-9]+)w)?(([0-9]+)d)?(([0-9]+)h)?(([0-9]+)m)?(([0-9]+)s)?(([0-9]+)ms)?)$
                              type: string
                            keep_firing_for:
                              minLength: 1
                              pattern: ^(0|(([0-9]+)y)?(([0-9]+)w)?(([0-9]+)d)?(([0-9]+)h)?(([0-9]+)m)?(([0-9]+)s)?(([0-9]+)ms)?)$
                              type: string
                            labels:
                              additionalProperties:
                                type: string
                              type: object
                            record:
                              type: string
                          required:
                            - expr
                          type: object
                        type: array
                    required:
                      - name
                    type: object
                  type: array
                  x-kubernetes-list-map-keys:
                    - name
                  x-kubernetes-list-type: map
              type: object
            status:
              properties:
                bindings:
                  items:
                    properties:
                      conditions:
                        items:
                          properties:
                            lastTransitionTime:
                              format: date-time
                              type: string
                            message:
                              type: string
                            observedGeneration:
                              format: int64
                              type: integer
                            reason:
                              type: string
                            status:
                              minLength: 1
                              type: string
                            type:
                              enum:
                                - Accepted
                              minLength: 1
                              type: string
                          required:
                            - lastTransitionTime
                            - status
                            - type
                          type: object
                        type: array
                        x-kubernetes-list-map-keys:
                          - type
                        x-kubernetes-list-type: map
                      group:
                        enum:
                          - monitoring.coreos.com
                        type: string
                      name:
                        minLength: 1
                        type: string
                      namespace:
                        minLength: 1
                        type: string
                      resource:
                        enum:
                          - prometheuses
                          - prometheusagents
                          - thanosrulers
                          - alertmanagers
                        type: string
                    required:
                      - group
                      - name
                      - namespace
                      - resource
                    type: object
                  type: array
                  x-kubernetes-list-map-keys:
                    - group
                    - resource
                    - name
                    - namespace
                  x-kubernetes-list-type: map
              type: object
          required:
            - spec
          type: object
      served: true
      storage: true
      subresources:
        status: {}
