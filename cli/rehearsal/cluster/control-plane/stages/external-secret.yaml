# Plays the External Secrets Operator. It reads no manager, and makes up each value.
apiVersion: kwok.x-k8s.io/v1alpha1
kind: Stage
metadata:
  name: external-secret
spec:
  resourceRef:
    apiGroup: external-secrets.io/v1
    kind: ExternalSecret
  selector:
    matchExpressions:
      - key: .metadata.deletionTimestamp
        operator: DoesNotExist
      - key: .metadata.annotations["rehearsal.omega.dev/fail"]
        operator: DoesNotExist
      - key: .status.conditions
        operator: DoesNotExist
  steps:
    - apply:
        template: |
          apiVersion: v1
          kind: Secret
          metadata:
            name: {{ dig "target" "name" .metadata.name .spec | Quote }}
            namespace: {{ .metadata.namespace | Quote }}
            ownerReferences:
            - apiVersion: external-secrets.io/v1
              kind: ExternalSecret
              name: {{ .metadata.name | Quote }}
              uid: {{ .metadata.uid | Quote }}
          stringData:
            {{ range .spec.data }}
            {{ .secretKey | Quote }}: {{ print "rehearsal-" (sha256sum .remoteRef.key | trunc 32) | Quote }}
            {{ end }}
    - patch:
        subresource: status
        root: status
        template: |
          conditions:
          - type: Ready
            status: "True"
            reason: Simulated
            message: the values are made up by the rehearsal
