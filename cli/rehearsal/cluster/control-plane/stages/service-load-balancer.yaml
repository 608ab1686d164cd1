# An address from a documentation range, or a name where the Service is for AWS' controller, which gives names.
apiVersion: kwok.x-k8s.io/v1alpha1
kind: Stage
metadata:
  name: service-load-balancer
spec:
  resourceRef:
    apiGroup: v1
    kind: Service
  selector:
    matchExpressions:
      - key: .metadata.deletionTimestamp
        operator: DoesNotExist
      - key: .metadata.annotations["rehearsal.omega.dev/fail"]
        operator: DoesNotExist
      - key: .spec.type
        operator: In
        values: [LoadBalancer]
      - key: .status.loadBalancer.ingress.[0]
        operator: DoesNotExist
  next:
    event:
      type: Normal
      reason: Simulated
      message: The rehearsal made up an address for the load balancer.
    statusTemplate: |
      {{ $class := default "" .spec.loadBalancerClass }}
      {{ $aws := get (default dict .metadata.annotations) "service.beta.kubernetes.io/aws-load-balancer-type" }}
      conditions:
      - type: rehearsal.omega.dev/Simulated
        status: "True"
        reason: Simulated
        message: simulated by the rehearsal
        lastTransitionTime: {{ Now | Quote }}
      loadBalancer:
        ingress:
        {{ if or $aws (hasPrefix "service.k8s.aws/" $class) (hasPrefix "eks.amazonaws.com/" $class) }}
        - hostname: {{ printf "%s-%s.elb.simulated.test" .metadata.name .metadata.namespace | Quote }}
        {{ else }}
        - ip: {{ printf "192.0.2.%s" (last (splitList "." .spec.clusterIP)) | Quote }}
        {{ end }}
