# From github.com/chaos-mesh/chaos-mesh 0.9.1-0.20260902003049-47411975a8cb, under the Apache License 2.0. Changed: it has no descriptions. `npm run definitions` writes it.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    controller-gen.kubebuilder.io/version: v0.18.0
  name: workflownodes.chaos-mesh.org
spec:
  group: chaos-mesh.org
  names:
    kind: WorkflowNode
    listKind: WorkflowNodeList
    plural: workflownodes
    shortNames:
      - wfn
    singular: workflownode
  scope: Namespaced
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
                abortWithStatusCheck:
                  type: boolean
                awsChaos:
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
                azureChaos:
                  properties:
                    action:
                      enum:
                        - vm-stop
                        - vm-restart
                        - disk-detach
                      type: string
                    diskName:
                      type: string
                    duration:
                      type: string
                    lun:
                      type: integer
                    remoteCluster:
                      type: string
                    resourceGroupName:
                      type: string
                    secretName:
                      type: string
                    subscriptionID:
                      type: string
                    vmName:
                      type: string
                  required:
                    - action
                    - resourceGroupName
                    - subscriptionID
                    - vmName
                  type: object
                blockChaos:
                  properties:
                    action:
                      enum:
                        - delay
                      type: string
                    containerNames:
                      items:
                        type: string
                      type: array
                    delay:
                      properties:
                        correlation:
                          type: string
                        jitter:
                          type: string
                        latency:
                          type: string
                      type: object
                    duration:
                      type: string
                    mode:
                      enum:
                        - one
                        - all
                        - fixed
                        - fixed-percent
                        - random-max-percent
                      type: string
                    remoteCluster:
                      type: string
                    selector:
                      properties:
                        annotationSelectors:
                          additionalProperties:
                            type: string
                          type: object
                        expressionSelectors:
                          items:
                            properties:
                              key:
                                type: string
                              operator:
                                type: string
                              values:
                                items:
                                  type: string
                                type: array
                                x-kubernetes-list-type: atomic
                            required:
                              - key
                              - operator
                            type: object
                          type: array
                        fieldSelectors:
                          additionalProperties:
                            type: string
                          type: object
                        labelSelectors:
                          additionalProperties:
                            type: string
                          type: object
                        namespaces:
                          items:
                            type: string
                          type: array
                        nodeSelectors:
                          additionalProperties:
                            type: string
                          type: object
                        nodes:
                          items:
                            type: string
                          type: array
                        podPhaseSelectors:
                          items:
                            type: string
                          type: array
                        pods:
                          additionalProperties:
                            items:
                              type: string
                            type: array
                          type: object
                      type: object
                    value:
                      type: string
                    volumeName:
                      type: string
                  required:
                    - action
                    - mode
                    - selector
                    - volumeName
                  type: object
                children:
                  items:
                    type: string
                  type: array
                conditionalBranches:
                  items:
                    properties:
                      expression:
                        type: string
                      target:
                        type: string
                    required:
                      - target
                    type: object
                  type: array
                deadline:
                  format: date-time
                  type: string
                dnsChaos:
                  properties:
                    action:
                      enum:
                        - error
                        - random
                      type: string
                    containerNames:
                      items:
                        type: string
                      type: array
                    duration:
                      type: string
                    mode:
                      enum:
                        - one
                        - all
                        - fixed
                        - fixed-percent
                        - random-max-percent
                      type: string
                    patterns:
                      items:
                        type: string
                      type: array
                    remoteCluster:
                      type: string
                    selector:
                      properties:
                        annotationSelectors:
                          additionalProperties:
                            type: string
                          type: object
                        expressionSelectors:
                          items:
                            properties:
                              key:
                                type: string
                              operator:
                                type: string
                              values:
                                items:
                                  type: string
                                type: array
                                x-kubernetes-list-type: atomic
                            required:
                              - key
                              - operator
                            type: object
                          type: array
                        fieldSelectors:
                          additionalProperties:
                            type: string
                          type: object
                        labelSelectors:
                          additionalProperties:
                            type: string
                          type: object
                        namespaces:
                          items:
                            type: string
                          type: array
                        nodeSelectors:
                          additionalProperties:
                            type: string
                          type: object
                        nodes:
                          items:
                            type: string
                          type: array
                        podPhaseSelectors:
                          items:
                            type: string
                          type: array
                        pods:
                          additionalProperties:
                            items:
                              type: string
                            type: array
                          type: object
                      type: object
                    value:
                      type: string
                  required:
                    - action
                    - mode
                    - selector
                  type: object
                gcpChaos:
                  properties:
                    action:
                      enum:
                        - node-stop
                        - node-reset
                        - disk-loss
                      type: string
                    deviceNames:
                      items:
                        type: string
                      type: array
                    duration:
                      type: string
                    instance:
                      type: string
                    project:
                      type: string
                    remoteCluster:
                      type: string
                    secretName:
                      type: string
                    zone:
                      type: string
                  required:
                    - action
                    - instance
                    - project
                    - zone
                  type: object
                httpChaos:
                  properties:
                    abort:
                      type: boolean
                    code:
                      format: int32
                      type: integer
                    delay:
                      type: string
                    duration:
                      type: string
                    method:
                      type: string
                    mode:
                      enum:
                        - one
                        - all
                        - fixed
                        - fixed-percent
                        - random-max-percent
                      type: string
                    patch:
                      properties:
                        body:
                          properties:
                            type:
                              type: string
                            value:
                              type: string
                          required:
                            - type
                            - value
                          type: object
                        headers:
                          items:
                            items:
                              type: string
                            type: array
                          type: array
                        queries:
                          items:
                            items:
                              type: string
                            type: array
                          type: array
                      type: object
                    path:
                      type: string
                    port:
                      format: int32
                      type: integer
                    remoteCluster:
                      type: string
                    replace:
                      properties:
                        body:
                          format: byte
                          type: string
                        code:
                          format: int32
                          type: integer
                        headers:
                          additionalProperties:
                            type: string
                          type: object
                        method:
                          type: string
                        path:
                          type: string
                        queries:
                          additionalProperties:
                            type: string
                          type: object
                      type: object
                    request_headers:
                      additionalProperties:
                        type: string
                      type: object
                    response_headers:
                      additionalProperties:
                        type: string
                      type: object
                    selector:
                      properties:
                        annotationSelectors:
                          additionalProperties:
                            type: string
                          type: object
                        expressionSelectors:
                          items:
                            properties:
                              key:
                                type: string
                              operator:
                                type: string
                              values:
                                items:
                                  type: string
                                type: array
                                x-kubernetes-list-type: atomic
                            required:
                              - key
                              - operator
                            type: object
                          type: array
                        fieldSelectors:
                          additionalProperties:
                            type: string
                          type: object
                        labelSelectors:
                          additionalProperties:
                            type: string
                          type: object
                        namespaces:
                          items:
                            type: string
                          type: array
                        nodeSelectors:
                          additionalProperties:
                            type: string
                          type: object
                        nodes:
                          items:
                            type: string
                          type: array
                        podPhaseSelectors:
                          items:
                            type: string
                          type: array
                        pods:
                          additionalProperties:
                            items:
                              type: string
                            type: array
                          type: object
                      type: object
                    target:
                      enum:
                        - Request
                        - Response
                      type: string
                    tls:
                      properties:
                        caName:
                          type: string
                        certName:
                          type: string
                        keyName:
                          type: string
                        secretName:
                          type: string
                        secretNamespace:
                          type: string
                      required:
                        - certName
                        - keyName
                        - secretName
                        - secretNamespace
                      type: object
                    value:
                      type: string
                  required:
                    - mode
                    - selector
                    - target
                  type: object
                ioChaos:
                  properties:
                    action:
                      enum:
                        - latency
                        - fault
                        - attrOverride
                        - mistake
                      type: string
                    attr:
                      properties:
                        atime:
                          properties:
                            nsec:
                              format: int64
                              type: integer
                            sec:
                              format: int64
                              type: integer
                          required:
                            - nsec
                            - sec
                          type: object
                        blocks:
                          format: int64
                          type: integer
                        ctime:
                          properties:
                            nsec:
                              format: int64
                              type: integer
                            sec:
                              format: int64
                              type: integer
                          required:
                            - nsec
                            - sec
                          type: object
                        gid:
                          format: int32
                          type: integer
                        ino:
                          format: int64
                          type: integer
                        kind:
                          type: string
                        mtime:
                          properties:
                            nsec:
                              format: int64
                              type: integer
                            sec:
                              format: int64
                              type: integer
                          required:
                            - nsec
                            - sec
                          type: object
                        nlink:
                          format: int32
                          type: integer
                        perm:
                          type: integer
                        rdev:
                          format: int32
                          type: integer
                        size:
                          format: int64
                          type: integer
                        uid:
                          format: int32
                          type: integer
                      type: object
                    containerNames:
                      items:
                        type: string
                      type: array
                    delay:
                      type: string
                    duration:
                      type: string
                    errno:
                      format: int32
                      type: integer
                    methods:
                      items:
                        type: string
                      type: array
                    mistake:
                      properties:
                        filling:
                          enum:
                            - zero
                            - random
                          type: string
                        maxLength:
                          format: int64
                          minimum: 1
                          type: integer
                        maxOccurrences:
                          format: int64
                          minimum: 1
                          type: integer
                      type: object
                    mode:
                      enum:
                        - one
                        - all
                        - fixed
                        - fixed-percent
                        - random-max-percent
                      type: string
                    path:
                      type: string
                    percent:
                      default: 100
                      type: integer
                    remoteCluster:
                      type: string
                    selector:
                      properties:
                        annotationSelectors:
                          additionalProperties:
                            type: string
                          type: object
                        expressionSelectors:
                          items:
                            properties:
                              key:
                                type: string
                              operator:
                                type: string
                              values:
                                items:
                                  type: string
                                type: array
                                x-kubernetes-list-type: atomic
                            required:
                              - key
                              - operator
                            type: object
                          type: array
                        fieldSelectors:
                          additionalProperties:
                            type: string
                          type: object
                        labelSelectors:
                          additionalProperties:
                            type: string
                          type: object
                        namespaces:
                          items:
                            type: string
                          type: array
                        nodeSelectors:
                          additionalProperties:
                            type: string
                          type: object
                        nodes:
                          items:
                            type: string
                          type: array
                        podPhaseSelectors:
                          items:
                            type: string
                          type: array
                        pods:
                          additionalProperties:
                            items:
                              type: string
                            type: array
                          type: object
                      type: object
                    value:
                      type: string
                    volumePath:
                      type: string
                  required:
                    - action
                    - mode
                    - selector
                    - volumePath
                  type: object
                jvmChaos:
                  properties:
                    action:
                      enum:
                        - latency
                        - return
                        - exception
                        - stress
                        - gc
                        - ruleData
                        - mysql
                      type: string
                    class:
                      type: string
                    containerNames:
                      items:
                        type: string
                      type: array
                    cpuCount:
                      type: integer
                    database:
                      type: string
                    duration:
                      type: string
                    exception:
                      type: string
                    latency:
                      type: integer
                    memType:
                      type: string
                    method:
                      type: string
                    mode:
                      enum:
                        - one
                        - all
                        - fixed
                        - fixed-percent
                        - random-max-percent
                      type: string
                    mysqlConnectorVersion:
                      type: string
                    name:
                      type: string
                    pid:
                      type: integer
                    port:
                      format: int32
                      type: integer
                    remoteCluster:
                      type: string
                    returnValue:
                      type: string
                    ruleData:
                      type: string
                    selector:
                      properties:
                        annotationSelectors:
                          additionalProperties:
                            type: string
                          type: object
                        expressionSelectors:
                          items:
                            properties:
                              key:
                                type: string
                              operator:
                                type: string
                              values:
                                items:
                                  type: string
                                type: array
                                x-kubernetes-list-type: atomic
                            required:
                              - key
                              - operator
                            type: object
                          type: array
                        fieldSelectors:
                          additionalProperties:
                            type: string
                          type: object
                        labelSelectors:
                          additionalProperties:
                            type: string
                          type: object
                        namespaces:
                          items:
                            type: string
                          type: array
                        nodeSelectors:
                          additionalProperties:
                            type: string
                          type: object
                        nodes:
                          items:
                            type: string
                          type: array
                        podPhaseSelectors:
                          items:
                            type: string
                          type: array
                        pods:
                          additionalProperties:
                            items:
                              type: string
                            type: array
                          type: object
                      type: object
                    sqlType:
                      type: string
                    table:
                      type: string
                    value:
                      type: string
                  required:
                    - action
                    - mode
                    - selector
                  type: object
                kernelChaos:
                  properties:
                    containerNames:
                      items:
                        type: string
                      type: array
                    duration:
                      type: string
                    failKernRequest:
                      properties:
                        callchain:
                          items:
                            properties:
                              funcname:
                                type: string
                              parameters:
                                type: string
                              predicate:
                                type: string
                            type: object
                          type: array
                        failtype:
                          format: int32
                          maximum: 2
                          minimum: 0
                          type: integer
                        headers:
                          items:
                            type: string
                          type: array
                        probability:
                          format: int32
                          maximum: 100
                          minimum: 0
                          type: integer
                        times:
                          format: int32
                          minimum: 0
                          type: integer
                      required:
                        - failtype
                      type: object
                    mode:
                      enum:
                        - one
                        - all
                        - fixed
                        - fixed-percent
                        - random-max-percent
                      type: string
                    remoteCluster:
                      type: string
                    selector:
                      properties:
                        annotationSelectors:
                          additionalProperties:
                            type: string
                          type: object
                        expressionSelectors:
                          items:
                            properties:
                              key:
                                type: string
                              operator:
                                type: string
                              values:
                                items:
                                  type: string
                                type: array
                                x-kubernetes-list-type: atomic
                            required:
                              - key
                              - operator
                            type: object
                          type: array
                        fieldSelectors:
                          additionalProperties:
                            type: string
                          type: object
                        labelSelectors:
                          additionalProperties:
                            type: string
                          type: object
                        namespaces:
                          items:
                            type: string
                          type: array
                        nodeSelectors:
                          additionalProperties:
                            type: string
                          type: object
                        nodes:
                          items:
                            type: string
                          type: array
                        podPhaseSelectors:
                          items:
                            type: string
                          type: array
                        pods:
                          additionalProperties:
                            items:
                              type: string
                            type: array
                          type: object
                      type: object
                    value:
                      type: string
                  required:
                    - failKernRequest
                    - mode
                    - selector
                  type: object
                networkChaos:
                  properties:
                    action:
                      enum:
                        - netem
                        - delay
                        - loss
                        - duplicate
                        - corrupt
                        - partition
                        - bandwidth
                      type: string
                    bandwidth:
                      properties:
                        buffer:
                          format: int32
                          minimum: 1
                          type: integer
                        limit:
                          format: int32
                          minimum: 1
                          type: integer
                        minburst:
                          format: int32
                          minimum: 0
                          type: integer
                        peakrate:
                          format: int64
                          minimum: 0
                          type: integer
                        rate:
                          type: string
                      required:
                        - buffer
                        - limit
                        - rate
                      type: object
                    corrupt:
                      properties:
                        correlation:
                          type: string
                        corrupt:
                          type: string
                      required:
                        - corrupt
                      type: object
                    delay:
                      properties:
                        correlation:
                          type: string
                        jitter:
                          pattern: ^[0-9]+(\.[0-9]+)?(ns|us|ms|s|m|h)$
                          type: string
                        latency:
                          pattern: ^[0-9]+(\.[0-9]+)?(ns|us|ms|s|m|h)$
                          type: string
                        reorder:
                          properties:
                            correlation:
                              type: string
                            gap:
                              type: integer
                            reorder:
                              type: string
                          required:
                            - gap
                            - reorder
                          type: object
                      required:
                        - latency
                      type: object
                    device:
                      type: string
                    direction:
                      default: to
                      enum:
                        - to
                        - from
                        - both
                      type: string
                    duplicate:
                      properties:
                        correlation:
                          type: string
                        duplicate:
                          type: string
                      required:
                        - duplicate
                      type: object
                    duration:
                      type: string
                    externalTargets:
                      items:
                        type: string
                      type: array
                    loss:
                      properties:
                        correlation:
                          type: string
                        loss:
                          type: string
                      required:
                        - loss
                      type: object
                    mode:
                      enum:
                        - one
                        - all
                        - fixed
                        - fixed-percent
                        - random-max-percent
                      type: string
                    rate:
                      properties:
                        rate:
                          type: string
                      required:
                        - rate
                      type: object
                    remoteCluster:
                      type: string
                    selector:
                      properties:
                        annotationSelectors:
                          additionalProperties:
                            type: string
                          type: object
                        expressionSelectors:
                          items:
                            properties:
                              key:
                                type: string
                              operator:
                                type: string
                              values:
                                items:
                                  type: string
                                type: array
                                x-kubernetes-list-type: atomic
                            required:
                              - key
                              - operator
                            type: object
                          type: array
                        fieldSelectors:
                          additionalProperties:
                            type: string
                          type: object
                        labelSelectors:
                          additionalProperties:
                            type: string
                          type: object
                        namespaces:
                          items:
                            type: string
                          type: array
                        nodeSelectors:
                          additionalProperties:
                            type: string
                          type: object
                        nodes:
                          items:
                            type: string
                          type: array
                        podPhaseSelectors:
                          items:
                            type: string
                          type: array
                        pods:
                          additionalProperties:
                            items:
                              type: string
                            type: array
                          type: object
                      type: object
                    target:
                      properties:
                        mode:
                          enum:
                            - one
                            - all
                            - fixed
                            - fixed-percent
                            - random-max-percent
                          type: string
                        selector:
                          properties:
                            annotationSelectors:
                              additionalProperties:
                                type: string
                              type: object
                            expressionSelectors:
                              items:
                                properties:
                                  key:
                                    type: string
                                  operator:
                                    type: string
                                  values:
                                    items:
                                      type: string
                                    type: array
                                    x-kubernetes-list-type: atomic
                                required:
                                  - key
                                  - operator
                                type: object
                              type: array
                            fieldSelectors:
                              additionalProperties:
                                type: string
                              type: object
                            labelSelectors:
                              additionalProperties:
                                type: string
                              type: object
                            namespaces:
                              items:
                                type: string
                              type: array
                            nodeSelectors:
                              additionalProperties:
                                type: string
                              type: object
                            nodes:
                              items:
                                type: string
                              type: array
                            podPhaseSelectors:
                              items:
                                type: string
                              type: array
                            pods:
                              additionalProperties:
                                items:
                                  type: string
                                type: array
                              type: object
                          type: object
                        value:
                          type: string
                      required:
                        - mode
                        - selector
                      type: object
                    targetDevice:
                      type: string
                    value:
                      type: string
                  required:
                    - action
                    - mode
                    - selector
                  type: object
                physicalmachineChaos:
                  properties:
                    action:
                      enum:
                        - stress-cpu
                        - stress-mem
                        - disk-read-payload
                        - disk-write-payload
                        - disk-fill
                        - network-corrupt
                        - network-duplicate
                        - network-loss
                        - network-delay
                        - network-partition
                        - network-dns
                        - network-bandwidth
                        - network-flood
                        - network-down
                        - process
                        - jvm-exception
                        - jvm-gc
                        - jvm-latency
                        - jvm-return
                        - jvm-stress
                        - jvm-rule-data
                        - jvm-mysql
                        - clock
                        - redis-expiration
                        - redis-penetration
                        - redis-cacheLimit
                        - redis-restart
                        - redis-stop
                        - kafka-fill
                        - kafka-flood
                        - kafka-io
                        - file-create
                        - file-modify
                        - file-delete
                        - file-rename
                        - file-append
                        - file-replace
                        - vm
                        - user_defined
                      type: string
                    address:
                      items:
                        type: string
                      type: array
                    clock:
                      properties:
                        clock-ids-slice:
                          type: string
                        pid:
                          type: integer
                        time-offset:
                          type: string
                      type: object
                    disk-fill:
                      properties:
                        fill-by-fallocate:
                          type: boolean
                        path:
                          type: string
                        size:
                          type: string
                      type: object
                    disk-read-payload:
                      properties:
                        path:
                          type: string
                        payload-process-num:
                          type: integer
                        size:
                          type: string
                      type: object
                    disk-write-payload:
                      properties:
                        path:
                          type: string
                        payload-process-num:
                          type: integer
                        size:
                          type: string
                      type: object
                    duration:
                      type: string
                    file-append:
                      properties:
                        count:
                          type: integer
                        data:
                          type: string
                        file-name:
                          type: string
                      type: object
                    file-create:
                      properties:
                        dir-name:
                          type: string
                        file-name:
                          type: string
                      type: object
                    file-delete:
                      properties:
                        dir-name:
                          type: string
                        file-name:
                          type: string
                      type: object
                    file-modify:
                      properties:
                        file-name:
                          type: string
                        privilege:
                          format: int32
                          type: integer
                      type: object
                    file-rename:
                      properties:
                        dest-file:
                          type: string
                        source-file:
                          type: string
                      type: object
                    file-replace:
                      properties:
                        dest-string:
                          type: string
                        file-name:
                          type: string
                        line:
                          type: integer
                        origin-string:
                          type: string
                      type: object
                    http-abort:
                      properties:
                        code:
                          type: string
                        method:
                          type: string
                        path:
                          type: string
                        port:
                          format: int32
                          type: integer
                        proxy_ports:
                          items:
                            type: integer
                          type: array
                        target:
                          type: string
                      required:
                        - proxy_ports
                        - target
                      type: object
                    http-config:
                      properties:
                        file_path:
                          type: string
                      type: object
                    http-delay:
                      properties:
                        code:
                          type: string
                        delay:
                          type: string
                        method:
                          type: string
                        path:
                          type: string
                        port:
                          format: int32
                          type: integer
                        proxy_ports:
                          items:
                            type: integer
                          type: array
                        target:
                          type: string
                      required:
                        - delay
                        - proxy_ports
                        - target
                      type: object
                    http-request:
                      properties:
                        count:
                          type: integer
                        enable-conn-pool:
                          type: boolean
                        url:
                          type: string
                      type: object
                    jvm-exception:
                      properties:
                        class:
                          type: string
                        exception:
                          type: string
                        method:
                          type: string
                        pid:
                          type: integer
                        port:
                          format: int32
                          type: integer
                      type: object
                    jvm-gc:
                      properties:
                        pid:
                          type: integer
                        port:
                          format: int32
                          type: integer
                      type: object
                    jvm-latency:
                      properties:
                        class:
                          type: string
                        latency:
                          type: integer
                        method:
                          type: string
                        pid:
                          type: integer
                        port:
                          format: int32
                          type: integer
                      type: object
                    jvm-mysql:
                      properties:
                        database:
                          type: string
                        exception:
                          type: string
                        latency:
                          type: integer
                        mysqlConnectorVersion:
                          type: string
                        pid:
                          type: integer
                        port:
                          format: int32
                          type: integer
                        sqlType:
                          type: string
                        table:
                          type: string
                      type: object
                    jvm-return:
                      properties:
                        class:
                          type: string
                        method:
                          type: string
                        pid:
                          type: integer
                        port:
                          format: int32
                          type: integer
                        value:
                          type: string
                      type: object
                    jvm-rule-data:
                      properties:
                        pid:
                          type: integer
                        port:
                          format: int32
                          type: integer
                        rule-data:
                          type: string
                      type: object
                    jvm-stress:
                      properties:
                        cpu-count:
                          type: integer
                        mem-type:
                          type: string
                        pid:
                          type: integer
                        port:
                          format: int32
                          type: integer
                      type: object
                    kafka-fill:
                      properties:
                        host:
                          type: string
                        maxBytes:
                          format: int64
                          type: integer
                        messageSize:
                          type: integer
                        password:
                          type: string
                        port:
                          type: integer
                        reloadCommand:
                          type: string
                        topic:
                          type: string
                        username:
                          type: string
                      type: object
                    kafka-flood:
                      properties:
                        host:
                          type: string
                        messageSize:
                          type: integer
                        password:
                          type: string
                        port:
                          type: integer
                        threads:
                          type: integer
                        topic:
                          type: string
                        username:
                          type: string
                      type: object
                    kafka-io:
                      properties:
                        configFile:
                          type: string
                        nonReadable:
                          type: boolean
                        nonWritable:
                          type: boolean
                        topic:
                          type: string
                      type: object
                    mode:
                      enum:
                        - one
                        - all
                        - fixed
                        - fixed-percent
                        - random-max-percent
                      type: string
                    network-bandwidth:
                      properties:
                        buffer:
                          format: int32
                          minimum: 1
                          type: integer
                        device:
                          type: string
                        hostname:
                          type: string
                        ip-address:
                          type: string
                        limit:
                          format: int32
                          minimum: 1
                          type: integer
                        minburst:
                          format: int32
                          type: integer
                        peakrate:
                          format: int64
                          type: integer
                        rate:
                          type: string
                      required:
                        - buffer
                        - limit
                        - rate
                      type: object
                    network-corrupt:
                      properties:
                        correlation:
                          type: string
                        device:
                          type: string
                        egress-port:
                          type: string
                        hostname:
                          type: string
                        ip-address:
                          type: string
                        ip-protocol:
                          type: string
                        percent:
                          type: string
                        source-port:
                          type: string
                      type: object
                    network-delay:
                      properties:
                        accept-tcp-flags:
                          type: string
                        correlation:
                          type: string
                        device:
                          type: string
                        egress-port:
                          type: string
                        hostname:
                          type: string
                        ip-address:
                          type: string
                        ip-protocol:
                          type: string
                        jitter:
                          type: string
                        latency:
                          type: string
                        source-port:
                          type: string
                      type: object
                    network-dns:
                      properties:
                        dns-domain-name:
                          type: string
                        dns-ip:
                          type: string
                        dns-server:
                          type: string
                      type: object
                    network-down:
                      properties:
                        device:
                          type: string
                        duration:
                          type: string
                      type: object
                    network-duplicate:
                      properties:
                        correlation:
                          type: string
                        device:
                          type: string
                        egress-port:
                          type: string
                        hostname:
                          type: string
                        ip-address:
                          type: string
                        ip-protocol:
                          type: string
                        percent:
                          type: string
                        source-port:
                          type: string
                      type: object
                    network-flood:
                      properties:
                        duration:
                          type: string
                        ip-address:
                          type: string
                        parallel:
                          format: int32
                          type: integer
                        port:
                          type: string
                        rate:
                          type: string
                      required:
                        - duration
                        - rate
                      type: object
                    network-loss:
                      properties:
                        correlation:
                          type: string
                        device:
                          type: string
                        egress-port:
                          type: string
                        hostname:
                          type: string
                        ip-address:
                          type: string
                        ip-protocol:
                          type: string
                        percent:
                          type: string
                        source-port:
                          type: string
                      type: object
                    network-partition:
                      properties:
                        accept-tcp-flags:
                          type: string
                        device:
                          type: string
                        direction:
                          type: string
                        hostname:
                          type: string
                        ip-address:
                          type: string
                        ip-protocol:
                          type: string
                      type: object
                    process:
                      properties:
                        process:
                          type: string
                        recoverCmd:
                          type: string
                        signal:
                          type: integer
                      type: object
                    redis-cacheLimit:
                      properties:
                        addr:
                          type: string
                        cacheSize:
                          type: string
                        password:
                          type: string
                        percent:
                          type: string
                      type: object
                    redis-expiration:
                      properties:
                        addr:
                          type: string
                        expiration:
                          type: string
                        key:
                          type: string
                        option:
                          type: string
                        password:
                          type: string
                      type: object
                    redis-penetration:
                      properties:
                        addr:
                          type: string
                        password:
                          type: string
                        requestNum:
                          type: integer
                      type: object
                    redis-restart:
                      properties:
                        addr:
                          type: string
                        conf:
                          type: string
                        flushConfig:
                          type: boolean
                        password:
                          type: string
                        redisPath:
                          type: boolean
                      type: object
                    redis-stop:
                      properties:
                        addr:
                          type: string
                        conf:
                          type: string
                        flushConfig:
                          type: boolean
                        password:
                          type: string
                        redisPath:
                          type: boolean
                      type: object
                    remoteCluster:
                      type: string
                    selector:
                      properties:
                        annotationSelectors:
                          additionalProperties:
                            type: string
                          type: object
                        expressionSelectors:
                          items:
                            properties:
                              key:
                                type: string
                              operator:
                                type: string
                              values:
                                items:
                                  type: string
                                type: array
                                x-kubernetes-list-type: atomic
                            required:
                              - key
                              - operator
                            type: object
                          type: array
                        fieldSelectors:
                          additionalProperties:
                            type: string
                          type: object
                        labelSelectors:
                          additionalProperties:
                            type: string
                          type: object
                        namespaces:
                          items:
                            type: string
                          type: array
                        physicalMachines:
                          additionalProperties:
                            items:
                              type: string
                            type: array
                          type: object
                      type: object
                    stress-cpu:
                      properties:
                        load:
                          type: integer
                        options:
                          items:
                            type: string
                          type: array
                        workers:
                          type: integer
                      type: object
                    stress-mem:
                      properties:
                        options:
                          items:
                            type: string
                          type: array
                        size:
                          type: string
                      type: object
                    uid:
                      type: string
                    user_defined:
                      properties:
                        attackCmd:
                          type: string
                        recoverCmd:
                          type: string
                      type: object
                    value:
                      type: string
                    vm:
                      properties:
                        vm-name:
                          type: string
                      type: object
                  required:
                    - action
                    - mode
                  type: object
                podChaos:
                  properties:
                    action:
                      enum:
                        - pod-kill
                        - pod-failure
                        - container-kill
                      type: string
                    containerNames:
                      items:
                        type: string
                      type: array
                    duration:
                      type: string
                    gracePeriod:
                      format: int64
                      minimum: 0
                      type: integer
                    mode:
                      enum:
                        - one
                        - all
                        - fixed
                        - fixed-percent
                        - random-max-percent
                      type: string
                    remoteCluster:
                      type: string
                    selector:
                      properties:
                        annotationSelectors:
                          additionalProperties:
                            type: string
                          type: object
                        expressionSelectors:
                          items:
                            properties:
                              key:
                                type: string
                              operator:
                                type: string
                              values:
                                items:
                                  type: string
                                type: array
                                x-kubernetes-list-type: atomic
                            required:
                              - key
                              - operator
                            type: object
                          type: array
                        fieldSelectors:
                          additionalProperties:
                            type: string
                          type: object
                        labelSelectors:
                          additionalProperties:
                            type: string
                          type: object
                        namespaces:
                          items:
                            type: string
                          type: array
                        nodeSelectors:
                          additionalProperties:
                            type: string
                          type: object
                        nodes:
                          items:
                            type: string
                          type: array
                        podPhaseSelectors:
                          items:
                            type: string
                          type: array
                        pods:
                          additionalProperties:
                            items:
                              type: string
                            type: array
                          type: object
                      type: object
                    value:
                      type: string
                  required:
                    - action
                    - mode
                    - selector
                  type: object
                schedule:
                  properties:
                    awsChaos:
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
                    azureChaos:
                      properties:
                        action:
                          enum:
                            - vm-stop
                            - vm-restart
                            - disk-detach
                          type: string
                        diskName:
                          type: string
                        duration:
                          type: string
                        lun:
                          type: integer
                        remoteCluster:
                          type: string
                        resourceGroupName:
                          type: string
                        secretName:
                          type: string
                        subscriptionID:
                          type: string
                        vmName:
                          type: string
                      required:
                        - action
                        - resourceGroupName
                        - subscriptionID
                        - vmName
                      type: object
                    blockChaos:
                      properties:
                        action:
                          enum:
                            - delay
                          type: string
                        containerNames:
                          items:
                            type: string
                          type: array
                        delay:
                          properties:
                            correlation:
                              type: string
                            jitter:
                              type: string
                            latency:
                              type: string
                          type: object
                        duration:
                          type: string
                        mode:
                          enum:
                            - one
                            - all
                            - fixed
                            - fixed-percent
                            - random-max-percent
                          type: string
                        remoteCluster:
                          type: string
                        selector:
                          properties:
                            annotationSelectors:
                              additionalProperties:
                                type: string
                              type: object
                            expressionSelectors:
                              items:
                                properties:
                                  key:
                                    type: string
                                  operator:
                                    type: string
                                  values:
                                    items:
                                      type: string
                                    type: array
                                    x-kubernetes-list-type: atomic
                                required:
                                  - key
                                  - operator
                                type: object
                              type: array
                            fieldSelectors:
                              additionalProperties:
                                type: string
                              type: object
                            labelSelectors:
                              additionalProperties:
                                type: string
                              type: object
                            namespaces:
                              items:
                                type: string
                              type: array
                            nodeSelectors:
                              additionalProperties:
                                type: string
                              type: object
                            nodes:
                              items:
                                type: string
                              type: array
                            podPhaseSelectors:
                              items:
                                type: string
                              type: array
                            pods:
                              additionalProperties:
                                items:
                                  type: string
                                type: array
                              type: object
                          type: object
                        value:
                          type: string
                        volumeName:
                          type: string
                      required:
                        - action
                        - mode
                        - selector
                        - volumeName
                      type: object
                    concurrencyPolicy:
                      default: Forbid
                      enum:
                        - Forbid
                        - Allow
                      type: string
                    dnsChaos:
                      properties:
                        action:
                          enum:
                            - error
                            - random
                          type: string
                        containerNames:
                          items:
                            type: string
                          type: array
                        duration:
                          type: string
                        mode:
                          enum:
                            - one
                            - all
                            - fixed
                            - fixed-percent
                            - random-max-percent
                          type: string
                        patterns:
                          items:
                            type: string
                          type: array
                        remoteCluster:
                          type: string
                        selector:
                          properties:
                            annotationSelectors:
                              additionalProperties:
                                type: string
                              type: object
                            expressionSelectors:
                              items:
                                properties:
                                  key:
                                    type: string
                                  operator:
                                    type: string
                                  values:
                                    items:
                                      type: string
                                    type: array
                                    x-kubernetes-list-type: atomic
                                required:
                                  - key
                                  - operator
                                type: object
                              type: array
                            fieldSelectors:
                              additionalProperties:
                                type: string
                              type: object
                            labelSelectors:
                              additionalProperties:
                                type: string
                              type: object
                            namespaces:
                              items:
                                type: string
                              type: array
                            nodeSelectors:
                              additionalProperties:
                                type: string
                              type: object
                            nodes:
                              items:
                                type: string
                              type: array
                            podPhaseSelectors:
                              items:
                                type: string
                              type: array
                            pods:
                              additionalProperties:
                                items:
                                  type: string
                                type: array
                              type: object
                          type: object
                        value:
                          type: string
                      required:
                        - action
                        - mode
                        - selector
                      type: object
                    gcpChaos:
                      properties:
                        action:
                          enum:
                            - node-stop
                            - node-reset
                            - disk-loss
                          type: string
                        deviceNames:
                          items:
                            type: string
                          type: array
                        duration:
                          type: string
                        instance:
                          type: string
                        project:
                          type: string
                        remoteCluster:
                          type: string
                        secretName:
                          type: string
                        zone:
                          type: string
                      required:
                        - action
                        - instance
                        - project
                        - zone
                      type: object
                    historyLimit:
                      minimum: 1
                      type: integer
                    httpChaos:
                      properties:
                        abort:
                          type: boolean
                        code:
                          format: int32
                          type: integer
                        delay:
                          type: string
                        duration:
                          type: string
                        method:
                          type: string
                        mode:
                          enum:
                            - one
                            - all
                            - fixed
                            - fixed-percent
                            - random-max-percent
                          type: string
                        patch:
                          properties:
                            body:
                              properties:
                                type:
                                  type: string
                                value:
                                  type: string
                              required:
                                - type
                                - value
                              type: object
                            headers:
                              items:
                                items:
                                  type: string
                                type: array
                              type: array
                            queries:
                              items:
                                items:
                                  type: string
                                type: array
                              type: array
                          type: object
                        path:
                          type: string
                        port:
                          format: int32
                          type: integer
                        remoteCluster:
                          type: string
                        replace:
                          properties:
                            body:
                              format: byte
                              type: string
                            code:
                              format: int32
                              type: integer
                            headers:
                              additionalProperties:
                                type: string
                              type: object
                            method:
                              type: string
                            path:
                              type: string
                            queries:
                              additionalProperties:
                                type: string
                              type: object
                          type: object
                        request_headers:
                          additionalProperties:
                            type: string
                          type: object
                        response_headers:
                          additionalProperties:
                            type: string
                          type: object
                        selector:
                          properties:
                            annotationSelectors:
                              additionalProperties:
                                type: string
                              type: object
                            expressionSelectors:
                              items:
                                properties:
                                  key:
                                    type: string
                                  operator:
                                    type: string
                                  values:
                                    items:
                                      type: string
                                    type: array
                                    x-kubernetes-list-type: atomic
                                required:
                                  - key
                                  - operator
                                type: object
                              type: array
                            fieldSelectors:
                              additionalProperties:
                                type: string
                              type: object
                            labelSelectors:
                              additionalProperties:
                                type: string
                              type: object
                            namespaces:
                              items:
                                type: string
                              type: array
                            nodeSelectors:
                              additionalProperties:
                                type: string
                              type: object
                            nodes:
                              items:
                                type: string
                              type: array
                            podPhaseSelectors:
                              items:
                                type: string
                              type: array
                            pods:
                              additionalProperties:
                                items:
                                  type: string
                                type: array
                              type: object
                          type: object
                        target:
                          enum:
                            - Request
                            - Response
                          type: string
                        tls:
                          properties:
                            caName:
                              type: string
                            certName:
                              type: string
                            keyName:
                              type: string
                            secretName:
                              type: string
                            secretNamespace:
                              type: string
                          required:
                            - certName
                            - keyName
                            - secretName
                            - secretNamespace
                          type: object
                        value:
                          type: string
                      required:
                        - mode
                        - selector
                        - target
                      type: object
                    ioChaos:
                      properties:
                        action:
                          enum:
                            - latency
                            - fault
                            - attrOverride
                            - mistake
                          type: string
                        attr:
                          properties:
                            atime:
                              properties:
                                nsec:
                                  format: int64
                                  type: integer
                                sec:
                                  format: int64
                                  type: integer
                              required:
                                - nsec
                                - sec
                              type: object
                            blocks:
                              format: int64
                              type: integer
                            ctime:
                              properties:
                                nsec:
                                  format: int64
                                  type: integer
                                sec:
                                  format: int64
                                  type: integer
                              required:
                                - nsec
                                - sec
                              type: object
                            gid:
                              format: int32
                              type: integer
                            ino:
                              format: int64
                              type: integer
                            kind:
                              type: string
                            mtime:
                              properties:
                                nsec:
                                  format: int64
                                  type: integer
                                sec:
                                  format: int64
                                  type: integer
                              required:
                                - nsec
                                - sec
                              type: object
                            nlink:
                              format: int32
                              type: integer
                            perm:
                              type: integer
                            rdev:
                              format: int32
                              type: integer
                            size:
                              format: int64
                              type: integer
                            uid:
                              format: int32
                              type: integer
                          type: object
                        containerNames:
                          items:
                            type: string
                          type: array
                        delay:
                          type: string
                        duration:
                          type: string
                        errno:
                          format: int32
                          type: integer
                        methods:
                          items:
                            type: string
                          type: array
                        mistake:
                          properties:
                            filling:
                              enum:
                                - zero
                                - random
                              type: string
                            maxLength:
                              format: int64
                              minimum: 1
                              type: integer
                            maxOccurrences:
                              format: int64
                              minimum: 1
                              type: integer
                          type: object
                        mode:
                          enum:
                            - one
                            - all
                            - fixed
                            - fixed-percent
                            - random-max-percent
                          type: string
                        path:
                          type: string
                        percent:
                          default: 100
                          type: integer
                        remoteCluster:
                          type: string
                        selector:
                          properties:
                            annotationSelectors:
                              additionalProperties:
                                type: string
                              type: object
                            expressionSelectors:
                              items:
                                properties:
                                  key:
                                    type: string
                                  operator:
                                    type: string
                                  values:
                                    items:
                                      type: string
                                    type: array
                                    x-kubernetes-list-type: atomic
                                required:
                                  - key
                                  - operator
                                type: object
                              type: array
                            fieldSelectors:
                              additionalProperties:
                                type: string
                              type: object
                            labelSelectors:
                              additionalProperties:
                                type: string
                              type: object
                            namespaces:
                              items:
                                type: string
                              type: array
                            nodeSelectors:
                              additionalProperties:
                                type: string
                              type: object
                            nodes:
                              items:
                                type: string
                              type: array
                            podPhaseSelectors:
                              items:
                                type: string
                              type: array
                            pods:
                              additionalProperties:
                                items:
                                  type: string
                                type: array
                              type: object
                          type: object
                        value:
                          type: string
                        volumePath:
                          type: string
                      required:
                        - action
                        - mode
                        - selector
                        - volumePath
                      type: object
                    jvmChaos:
                      properties:
                        action:
                          enum:
                            - latency
                            - return
                            - exception
                            - stress
                            - gc
                            - ruleData
                            - mysql
                          type: string
                        class:
                          type: string
                        containerNames:
                          items:
                            type: string
                          type: array
                        cpuCount:
                          type: integer
                        database:
                          type: string
                        duration:
                          type: string
                        exception:
                          type: string
                        latency:
                          type: integer
                        memType:
                          type: string
                        method:
                          type: string
                        mode:
                          enum:
                            - one
                            - all
                            - fixed
                            - fixed-percent
                            - random-max-percent
                          type: string
                        mysqlConnectorVersion:
                          type: string
                        name:
                          type: string
                        pid:
                          type: integer
                        port:
                          format: int32
                          type: integer
                        remoteCluster:
                          type: string
                        returnValue:
                          type: string
                        ruleData:
                          type: string
                        selector:
                          properties:
                            annotationSelectors:
                              additionalProperties:
                                type: string
                              type: object
                            expressionSelectors:
                              items:
                                properties:
                                  key:
                                    type: string
                                  operator:
                                    type: string
                                  values:
                                    items:
                                      type: string
                                    type: array
                                    x-kubernetes-list-type: atomic
                                required:
                                  - key
                                  - operator
                                type: object
                              type: array
                            fieldSelectors:
                              additionalProperties:
                                type: string
                              type: object
                            labelSelectors:
                              additionalProperties:
                                type: string
                              type: object
                            namespaces:
                              items:
                                type: string
                              type: array
                            nodeSelectors:
                              additionalProperties:
                                type: string
                              type: object
                            nodes:
                              items:
                                type: string
                              type: array
                            podPhaseSelectors:
                              items:
                                type: string
                              type: array
                            pods:
                              additionalProperties:
                                items:
                                  type: string
                                type: array
                              type: object
                          type: object
                        sqlType:
                          type: string
                        table:
                          type: string
                        value:
                          type: string
                      required:
                        - action
                        - mode
                        - selector
                      type: object
                    kernelChaos:
                      properties:
                        containerNames:
                          items:
                            type: string
                          type: array
                        duration:
                          type: string
                        failKernRequest:
                          properties:
                            callchain:
                              items:
                                properties:
                                  funcname:
                                    type: string
                                  parameters:
                                    type: string
                                  predicate:
                                    type: string
                                type: object
                              type: array
                            failtype:
                              format: int32
                              maximum: 2
                              minimum: 0
                              type: integer
                            headers:
                              items:
                                type: string
                              type: array
                            probability:
                              format: int32
                              maximum: 100
                              minimum: 0
                              type: integer
                            times:
                              format: int32
                              minimum: 0
                              type: integer
                          required:
                            - failtype
                          type: object
                        mode:
                          enum:
                            - one
                            - all
                            - fixed
                            - fixed-percent
                            - random-max-percent
                          type: string
                        remoteCluster:
                          type: string
                        selector:
                          properties:
                            annotationSelectors:
                              additionalProperties:
                                type: string
                              type: object
                            expressionSelectors:
                              items:
                                properties:
                                  key:
                                    type: string
                                  operator:
                                    type: string
                                  values:
                                    items:
                                      type: string
                                    type: array
                                    x-kubernetes-list-type: atomic
                                required:
                                  - key
                                  - operator
                                type: object
                              type: array
                            fieldSelectors:
                              additionalProperties:
                                type: string
                              type: object
                            labelSelectors:
                              additionalProperties:
                                type: string
                              type: object
                            namespaces:
                              items:
                                type: string
                              type: array
                            nodeSelectors:
                              additionalProperties:
                                type: string
                              type: object
                            nodes:
                              items:
                                type: string
                              type: array
                            podPhaseSelectors:
                              items:
                                type: string
                              type: array
                            pods:
                              additionalProperties:
                                items:
                                  type: string
                                type: array
                              type: object
                          type: object
                        value:
                          type: string
                      required:
                        - failKernRequest
                        - mode
                        - selector
                      type: object
                    networkChaos:
                      properties:
                        action:
                          enum:
                            - netem
                            - delay
                            - loss
                            - duplicate
                            - corrupt
                            - partition
                            - bandwidth
                          type: string
                        bandwidth:
                          properties:
                            buffer:
                              format: int32
                              minimum: 1
                              type: integer
                            limit:
                              format: int32
                              minimum: 1
                              type: integer
                            minburst:
                              format: int32
                              minimum: 0
                              type: integer
                            peakrate:
                              format: int64
                              minimum: 0
                              type: integer
                            rate:
                              type: string
                          required:
                            - buffer
                            - limit
                            - rate
                          type: object
                        corrupt:
                          properties:
                            correlation:
                              type: string
                            corrupt:
                              type: string
                          required:
                            - corrupt
                          type: object
                        delay:
                          properties:
                            correlation:
                              type: string
                            jitter:
                              pattern: ^[0-9]+(\.[0-9]+)?(ns|us|ms|s|m|h)$
                              type: string
                            latency:
                              pattern: ^[0-9]+(\.[0-9]+)?(ns|us|ms|s|m|h)$
                              type: string
                            reorder:
                              properties:
                                correlation:
                                  type: string
                                gap:
                                  type: integer
                                reorder:
                                  type: string
                              required:
                                - gap
                                - reorder
                              type: object
                          required:
                            - latency
                          type: object
                        device:
                          type: string
                        direction:
                          default: to
                          enum:
                            - to
                            - from
                            - both
                          type: string
                        duplicate:
                          properties:
                            correlation:
                              type: string
                            duplicate:
                              type: string
                          required:
                            - duplicate
                          type: object
                        duration:
                          type: string
                        externalTargets:
                          items:
                            type: string
                          type: array
                        loss:
                          properties:
                            correlation:
                              type: string
                            loss:
                              type: string
                          required:
                            - loss
                          type: object
                        mode:
                          enum:
                            - one
                            - all
                            - fixed
                            - fixed-percent
                            - random-max-percent
                          type: string
                        rate:
                          properties:
                            rate:
                              type: string
                          required:
                            - rate
                          type: object
                        remoteCluster:
                          type: string
                        selector:
                          properties:
                            annotationSelectors:
                              additionalProperties:
                                type: string
                              type: object
                            expressionSelectors:
                              items:
                                properties:
                                  key:
                                    type: string
                                  operator:
                                    type: string
                                  values:
                                    items:
                                      type: string
                                    type: array
                                    x-kubernetes-list-type: atomic
                                required:
                                  - key
                                  - operator
                                type: object
                              type: array
                            fieldSelectors:
                              additionalProperties:
                                type: string
                              type: object
                            labelSelectors:
                              additionalProperties:
                                type: string
                              type: object
                            namespaces:
                              items:
                                type: string
                              type: array
                            nodeSelectors:
                              additionalProperties:
                                type: string
                              type: object
                            nodes:
                              items:
                                type: string
                              type: array
                            podPhaseSelectors:
                              items:
                                type: string
                              type: array
                            pods:
                              additionalProperties:
                                items:
                                  type: string
                                type: array
                              type: object
                          type: object
                        target:
                          properties:
                            mode:
                              enum:
                                - one
                                - all
                                - fixed
                                - fixed-percent
                                - random-max-percent
                              type: string
                            selector:
                              properties:
                                annotationSelectors:
                                  additionalProperties:
                                    type: string
                                  type: object
                                expressionSelectors:
                                  items:
                                    properties:
                                      key:
                                        type: string
                                      operator:
                                        type: string
                                      values:
                                        items:
                                          type: string
                                        type: array
                                        x-kubernetes-list-type: atomic
                                    required:
                                      - key
                                      - operator
                                    type: object
                                  type: array
                                fieldSelectors:
                                  additionalProperties:
                                    type: string
                                  type: object
                                labelSelectors:
                                  additionalProperties:
                                    type: string
                                  type: object
                                namespaces:
                                  items:
                                    type: string
                                  type: array
                                nodeSelectors:
                                  additionalProperties:
                                    type: string
                                  type: object
                                nodes:
                                  items:
                                    type: string
                                  type: array
                                podPhaseSelectors:
                                  items:
                                    type: string
                                  type: array
                                pods:
                                  additionalProperties:
                                    items:
                                      type: string
                                    type: array
                                  type: object
                              type: object
                            value:
                              type: string
                          required:
                            - mode
                            - selector
                          type: object
                        targetDevice:
                          type: string
                        value:
                          type: string
                      required:
                        - action
                        - mode
                        - selector
                      type: object
                    physicalmachineChaos:
                      properties:
                        action:
                          enum:
                            - stress-cpu
                            - stress-mem
                            - disk-read-payload
                            - disk-write-payload
                            - disk-fill
                            - network-corrupt
                            - network-duplicate
                            - network-loss
                            - network-delay
                            - network-partition
                            - network-dns
                            - network-bandwidth
                            - network-flood
                            - network-down
                            - process
                            - jvm-exception
                            - jvm-gc
                            - jvm-latency
                            - jvm-return
                            - jvm-stress
                            - jvm-rule-data
                            - jvm-mysql
                            - clock
                            - redis-expiration
                            - redis-penetration
                            - redis-cacheLimit
                            - redis-restart
                            - redis-stop
                            - kafka-fill
                            - kafka-flood
                            - kafka-io
                            - file-create
                            - file-modify
                            - file-delete
                            - file-rename
                            - file-append
                            - file-replace
                            - vm
                            - user_defined
                          type: string
                        address:
                          items:
                            type: string
                          type: array
                        clock:
                          properties:
                            clock-ids-slice:
                              type: string
                            pid:
                              type: integer
                            time-offset:
                              type: string
                          type: object
                        disk-fill:
                          properties:
                            fill-by-fallocate:
                              type: boolean
                            path:
                              type: string
                            size:
                              type: string
                          type: object
                        disk-read-payload:
                          properties:
                            path:
                              type: string
                            payload-process-num:
                              type: integer
                            size:
                              type: string
                          type: object
                        disk-write-payload:
                          properties:
                            path:
                              type: string
                            payload-process-num:
                              type: integer
                            size:
                              type: string
                          type: object
                        duration:
                          type: string
                        file-append:
                          properties:
                            count:
                              type: integer
                            data:
                              type: string
                            file-name:
                              type: string
                          type: object
                        file-create:
                          properties:
                            dir-name:
                              type: string
                            file-name:
                              type: string
                          type: object
                        file-delete:
                          properties:
                            dir-name:
                              type: string
                            file-name:
                              type: string
                          type: object
                        file-modify:
                          properties:
                            file-name:
                              type: string
                            privilege:
                              format: int32
                              type: integer
                          type: object
                        file-rename:
                          properties:
                            dest-file:
                              type: string
                            source-file:
                              type: string
                          type: object
                        file-replace:
                          properties:
                            dest-string:
                              type: string
                            file-name:
                              type: string
                            line:
                              type: integer
                            origin-string:
                              type: string
                          type: object
                        http-abort:
                          properties:
                            code:
                              type: string
                            method:
                              type: string
                            path:
                              type: string
                            port:
                              format: int32
                              type: integer
                            proxy_ports:
                              items:
                                type: integer
                              type: array
                            target:
                              type: string
                          required:
                            - proxy_ports
                            - target
                          type: object
                        http-config:
                          properties:
                            file_path:
                              type: string
                          type: object
                        http-delay:
                          properties:
                            code:
                              type: string
                            delay:
                              type: string
                            method:
                              type: string
                            path:
                              type: string
                            port:
                              format: int32
                              type: integer
                            proxy_ports:
                              items:
                                type: integer
                              type: array
                            target:
                              type: string
                          required:
                            - delay
                            - proxy_ports
                            - target
                          type: object
                        http-request:
                          properties:
                            count:
                              type: integer
                            enable-conn-pool:
                              type: boolean
                            url:
                              type: string
                          type: object
                        jvm-exception:
                          properties:
                            class:
                              type: string
                            exception:
                              type: string
                            method:
                              type: string
                            pid:
                              type: integer
                            port:
                              format: int32
                              type: integer
                          type: object
                        jvm-gc:
                          properties:
                            pid:
                              type: integer
                            port:
                              format: int32
                              type: integer
                          type: object
                        jvm-latency:
                          properties:
                            class:
                              type: string
                            latency:
                              type: integer
                            method:
                              type: string
                            pid:
                              type: integer
                            port:
                              format: int32
                              type: integer
                          type: object
                        jvm-mysql:
                          properties:
                            database:
                              type: string
                            exception:
                              type: string
                            latency:
                              type: integer
                            mysqlConnectorVersion:
                              type: string
                            pid:
                              type: integer
                            port:
                              format: int32
                              type: integer
                            sqlType:
                              type: string
                            table:
                              type: string
                          type: object
                        jvm-return:
                          properties:
                            class:
                              type: string
                            method:
                              type: string
                            pid:
                              type: integer
                            port:
                              format: int32
                              type: integer
                            value:
                              type: string
                          type: object
                        jvm-rule-data:
                          properties:
                            pid:
                              type: integer
                            port:
                              format: int32
                              type: integer
                            rule-data:
                              type: string
                          type: object
                        jvm-stress:
                          properties:
                            cpu-count:
                              type: integer
                            mem-type:
                              type: string
                            pid:
                              type: integer
                            port:
                              format: int32
                              type: integer
                          type: object
                        kafka-fill:
                          properties:
                            host:
                              type: string
                            maxBytes:
                              format: int64
                              type: integer
                            messageSize:
                              type: integer
                            password:
                              type: string
                            port:
                              type: integer
                            reloadCommand:
                              type: string
                            topic:
                              type: string
                            username:
                              type: string
                          type: object
                        kafka-flood:
                          properties:
                            host:
                              type: string
                            messageSize:
                              type: integer
                            password:
                              type: string
                            port:
                              type: integer
                            threads:
                              type: integer
                            topic:
                              type: string
                            username:
                              type: string
                          type: object
                        kafka-io:
                          properties:
                            configFile:
                              type: string
                            nonReadable:
                              type: boolean
                            nonWritable:
                              type: boolean
                            topic:
                              type: string
                          type: object
                        mode:
                          enum:
                            - one
                            - all
                            - fixed
                            - fixed-percent
                            - random-max-percent
                          type: string
                        network-bandwidth:
                          properties:
                            buffer:
                              format: int32
                              minimum: 1
                              type: integer
                            device:
                              type: string
                            hostname:
                              type: string
                            ip-address:
                              type: string
                            limit:
                              format: int32
                              minimum: 1
                              type: integer
                            minburst:
                              format: int32
                              type: integer
                            peakrate:
                              format: int64
                              type: integer
                            rate:
                              type: string
                          required:
                            - buffer
                            - limit
                            - rate
                          type: object
                        network-corrupt:
                          properties:
                            correlation:
                              type: string
                            device:
                              type: string
                            egress-port:
                              type: string
                            hostname:
                              type: string
                            ip-address:
                              type: string
                            ip-protocol:
                              type: string
                            percent:
                              type: string
                            source-port:
                              type: string
                          type: object
                        network-delay:
                          properties:
                            accept-tcp-flags:
                              type: string
                            correlation:
                              type: string
                            device:
                              type: string
                            egress-port:
                              type: string
                            hostname:
                              type: string
                            ip-address:
                              type: string
                            ip-protocol:
                              type: string
                            jitter:
                              type: string
                            latency:
                              type: string
                            source-port:
                              type: string
                          type: object
                        network-dns:
                          properties:
                            dns-domain-name:
                              type: string
                            dns-ip:
                              type: string
                            dns-server:
                              type: string
                          type: object
                        network-down:
                          properties:
                            device:
                              type: string
                            duration:
                              type: string
                          type: object
                        network-duplicate:
                          properties:
                            correlation:
                              type: string
                            device:
                              type: string
                            egress-port:
                              type: string
                            hostname:
                              type: string
                            ip-address:
                              type: string
                            ip-protocol:
                              type: string
                            percent:
                              type: string
                            source-port:
                              type: string
                          type: object
                        network-flood:
                          properties:
                            duration:
                              type: string
                            ip-address:
                              type: string
                            parallel:
                              format: int32
                              type: integer
                            port:
                              type: string
                            rate:
                              type: string
                          required:
                            - duration
                            - rate
                          type: object
                        network-loss:
                          properties:
                            correlation:
                              type: string
                            device:
                              type: string
                            egress-port:
                              type: string
                            hostname:
                              type: string
                            ip-address:
                              type: string
                            ip-protocol:
                              type: string
                            percent:
                              type: string
                            source-port:
                              type: string
                          type: object
                        network-partition:
                          properties:
                            accept-tcp-flags:
                              type: string
                            device:
                              type: string
                            direction:
                              type: string
                            hostname:
                              type: string
                            ip-address:
                              type: string
                            ip-protocol:
                              type: string
                          type: object
                        process:
                          properties:
                            process:
                              type: string
                            recoverCmd:
                              type: string
                            signal:
                              type: integer
                          type: object
                        redis-cacheLimit:
                          properties:
                            addr:
                              type: string
                            cacheSize:
                              type: string
                            password:
                              type: string
                            percent:
                              type: string
                          type: object
                        redis-expiration:
                          properties:
                            addr:
                              type: string
                            expiration:
                              type: string
                            key:
                              type: string
                            option:
                              type: string
                            password:
                              type: string
                          type: object
                        redis-penetration:
                          properties:
                            addr:
                              type: string
                            password:
                              type: string
                            requestNum:
                              type: integer
                          type: object
                        redis-restart:
                          properties:
                            addr:
                              type: string
                            conf:
                              type: string
                            flushConfig:
                              type: boolean
                            password:
                              type: string
                            redisPath:
                              type: boolean
                          type: object
                        redis-stop:
                          properties:
                            addr:
                              type: string
                            conf:
                              type: string
                            flushConfig:
                              type: boolean
                            password:
                              type: string
                            redisPath:
                              type: boolean
                          type: object
                        remoteCluster:
                          type: string
                        selector:
                          properties:
                            annotationSelectors:
                              additionalProperties:
                                type: string
                              type: object
                            expressionSelectors:
                              items:
                                properties:
                                  key:
                                    type: string
                                  operator:
                                    type: string
                                  values:
                                    items:
                                      type: string
                                    type: array
                                    x-kubernetes-list-type: atomic
                                required:
                                  - key
                                  - operator
                                type: object
                              type: array
                            fieldSelectors:
                              additionalProperties:
                                type: string
                              type: object
                            labelSelectors:
                              additionalProperties:
                                type: string
                              type: object
                            namespaces:
                              items:
                                type: string
                              type: array
                            physicalMachines:
                              additionalProperties:
                                items:
                                  type: string
                                type: array
                              type: object
                          type: object
                        stress-cpu:
                          properties:
                            load:
                              type: integer
                            options:
                              items:
                                type: string
                              type: array
                            workers:
                              type: integer
                          type: object
                        stress-mem:
                          properties:
                            options:
                              items:
                                type: string
                              type: array
                            size:
                              type: string
                          type: object
                        uid:
                          type: string
                        user_defined:
                          properties:
                            attackCmd:
                              type: string
                            recoverCmd:
                              type: string
                          type: object
                        value:
                          type: string
                        vm:
                          properties:
                            vm-name:
                              type: string
                          type: object
                      required:
                        - action
                        - mode
                      type: object
                    podChaos:
                      properties:
                        action:
                          enum:
                            - pod-kill
                            - pod-failure
                            - container-kill
                          type: string
                        containerNames:
                          items:
                            type: string
                          type: array
                        duration:
                          type: string
                        gracePeriod:
                          format: int64
                          minimum: 0
                          type: integer
                        mode:
                          enum:
                            - one
                            - all
                            - fixed
                            - fixed-percent
                            - random-max-percent
                          type: string
                        remoteCluster:
                          type: string
                        selector:
                          properties:
                            annotationSelectors:
                              additionalProperties:
                                type: string
                              type: object
                            expressionSelectors:
                              items:
                                properties:
                                  key:
                                    type: string
                                  operator:
                                    type: string
                                  values:
                                    items:
                                      type: string
                                    type: array
                                    x-kubernetes-list-type: atomic
                                required:
                                  - key
                                  - operator
                                type: object
                              type: array
                            fieldSelectors:
                              additionalProperties:
                                type: string
                              type: object
                            labelSelectors:
                              additionalProperties:
                                type: string
                              type: object
                            namespaces:
                              items:
                                type: string
                              type: array
                            nodeSelectors:
                              additionalProperties:
                                type: string
                              type: object
                            nodes:
                              items:
                                type: string
                              type: array
                            podPhaseSelectors:
                              items:
                                type: string
                              type: array
                            pods:
                              additionalProperties:
                                items:
                                  type: string
                                type: array
                              type: object
                          type: object
                        value:
                          type: string
                      required:
                        - action
                        - mode
                        - selector
                      type: object
                    schedule:
                      type: string
                    startingDeadlineSeconds:
                      exclusiveMinimum: true
                      format: int64
                      minimum: 0
                      nullable: true
                      type: integer
                    stressChaos:
                      properties:
                        containerNames:
                          items:
                            type: string
                          type: array
                        duration:
                          type: string
                        mode:
                          enum:
                            - one
                            - all
                            - fixed
                            - fixed-percent
                            - random-max-percent
                          type: string
                        remoteCluster:
                          type: string
                        selector:
                          properties:
                            annotationSelectors:
                              additionalProperties:
                                type: string
                              type: object
                            expressionSelectors:
                              items:
                                properties:
                                  key:
                                    type: string
                                  operator:
                                    type: string
                                  values:
                                    items:
                                      type: string
                                    type: array
                                    x-kubernetes-list-type: atomic
                                required:
                                  - key
                                  - operator
                                type: object
                              type: array
                            fieldSelectors:
                              additionalProperties:
                                type: string
                              type: object
                            labelSelectors:
                              additionalProperties:
                                type: string
                              type: object
                            namespaces:
                              items:
                                type: string
                              type: array
                            nodeSelectors:
                              additionalProperties:
                                type: string
                              type: object
                            nodes:
                              items:
                                type: string
                              type: array
                            podPhaseSelectors:
                              items:
                                type: string
                              type: array
                            pods:
                              additionalProperties:
                                items:
                                  type: string
                                type: array
                              type: object
                          type: object
                        stressngStressors:
                          type: string
                        stressors:
                          properties:
                            cpu:
                              properties:
                                load:
                                  maximum: 100
                                  minimum: 0
                                  type: integer
                                options:
                                  items:
                                    type: string
                                  type: array
                                workers:
                                  maximum: 8192
                                  type: integer
                              required:
                                - workers
                              type: object
                            memory:
                              properties:
                                oomScoreAdj:
                                  default: 0
                                  maximum: 1000
                                  minimum: -1000
                                  type: integer
                                options:
                                  items:
                                    type: string
                                  type: array
                                size:
                                  type: string
                                workers:
                                  maximum: 8192
                                  type: integer
                              required:
                                - workers
                              type: object
                          type: object
                        value:
                          type: string
                      required:
                        - mode
                        - selector
                      type: object
                    timeChaos:
                      properties:
                        clockIds:
                          items:
                            type: string
                          type: array
                        containerNames:
                          items:
                            type: string
                          type: array
                        duration:
                          type: string
                        mode:
                          enum:
                            - one
                            - all
                            - fixed
                            - fixed-percent
                            - random-max-percent
                          type: string
                        remoteCluster:
                          type: string
                        selector:
                          properties:
                            annotationSelectors:
                              additionalProperties:
                                type: string
                              type: object
                            expressionSelectors:
                              items:
                                properties:
                                  key:
                                    type: string
                                  operator:
                                    type: string
                                  values:
                                    items:
                                      type: string
                                    type: array
                                    x-kubernetes-list-type: atomic
                                required:
                                  - key
                                  - operator
                                type: object
                              type: array
                            fieldSelectors:
                              additionalProperties:
                                type: string
                              type: object
                            labelSelectors:
                              additionalProperties:
                                type: string
                              type: object
                            namespaces:
                              items:
                                type: string
                              type: array
                            nodeSelectors:
                              additionalProperties:
                                type: string
                              type: object
                            nodes:
                              items:
                                type: string
                              type: array
                            podPhaseSelectors:
                              items:
                                type: string
                              type: array
                            pods:
                              additionalProperties:
                                items:
                                  type: string
                                type: array
                              type: object
                          type: object
                        timeOffset:
                          type: string
                        value:
                          type: string
                      required:
                        - mode
                        - selector
                        - timeOffset
                      type: object
                    type:
                      type: string
                    workflow:
                      properties:
                        entry:
                          type: string
                        templates:
                          items:
                            properties:
                              abortWithStatusCheck:
                                type: boolean
                              awsChaos:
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
                              azureChaos:
                                properties:
                                  action:
                                    enum:
                                      - vm-stop
                                      - vm-restart
                                      - disk-detach
                                    type: string
                                  diskName:
                                    type: string
                                  duration:
                                    type: string
                                  lun:
                                    type: integer
                                  remoteCluster:
                                    type: string
                                  resourceGroupName:
                                    type: string
                                  secretName:
                                    type: string
                                  subscriptionID:
                                    type: string
                                  vmName:
                                    type: string
                                required:
                                  - action
                                  - resourceGroupName
                                  - subscriptionID
                                  - vmName
                                type: object
                              blockChaos:
                                properties:
                                  action:
                                    enum:
                                      - delay
                                    type: string
                                  containerNames:
                                    items:
                                      type: string
                                    type: array
                                  delay:
                                    properties:
                                      correlation:
                                        type: string
                                      jitter:
                                        type: string
                                      latency:
                                        type: string
                                    type: object
                                  duration:
                                    type: string
                                  mode:
                                    enum:
                                      - one
                                      - all
                                      - fixed
                                      - fixed-percent
                                      - random-max-percent
                                    type: string
                                  remoteCluster:
                                    type: string
                                  selector:
                                    properties:
                                      annotationSelectors:
                                        additionalProperties:
                                          type: string
                                        type: object
                                      expressionSelectors:
                                        items:
                                          properties:
                                            key:
                                              type: string
                                            operator:
                                              type: string
                                            values:
                                              items:
                                                type: string
                                              type: array
                                              x-kubernetes-list-type: atomic
                                          required:
                                            - key
                                            - operator
                                          type: object
                                        type: array
                                      fieldSelectors:
                                        additionalProperties:
                                          type: string
                                        type: object
                                      labelSelectors:
                                        additionalProperties:
                                          type: string
                                        type: object
                                      namespaces:
                                        items:
                                          type: string
                                        type: array
                                      nodeSelectors:
                                        additionalProperties:
                                          type: string
                                        type: object
                                      nodes:
                                        items:
                                          type: string
                                        type: array
                                      podPhaseSelectors:
                                        items:
                                          type: string
                                        type: array
                                      pods:
                                        additionalProperties:
                                          items:
                                            type: string
                                          type: array
                                        type: object
                                    type: object
                                  value:
                                    type: string
                                  volumeName:
                                    type: string
                                required:
                                  - action
                                  - mode
                                  - selector
                                  - volumeName
                                type: object
                              children:
                                items:
                                  type: string
                                type: array
                              conditionalBranches:
                                items:
                                  properties:
                                    expression:
                                      type: string
                                    target:
                                      type: string
                                  required:
                                    - target
                                  type: object
                                type: array
                              deadline:
                                type: string
                              dnsChaos:
                                properties:
                                  action:
                                    enum:
                                      - error
                                      - random
                                    type: string
                                  containerNames:
                                    items:
                                      type: string
                                    type: array
                                  duration:
                                    type: string
                                  mode:
                                    enum:
                                      - one
                                      - all
                                      - fixed
                                      - fixed-percent
                                      - random-max-percent
                                    type: string
                                  patterns:
                                    items:
                                      type: string
                                    type: array
                                  remoteCluster:
                                    type: string
                                  selector:
                                    properties:
                                      annotationSelectors:
                                        additionalProperties:
                                          type: string
                                        type: object
                                      expressionSelectors:
                                        items:
                                          properties:
                                            key:
                                              type: string
                                            operator:
                                              type: string
                                            values:
                                              items:
                                                type: string
                                              type: array
                                              x-kubernetes-list-type: atomic
                                          required:
                                            - key
                                            - operator
                                          type: object
                                        type: array
                                      fieldSelectors:
                                        additionalProperties:
                                          type: string
                                        type: object
                                      labelSelectors:
                                        additionalProperties:
                                          type: string
                                        type: object
                                      namespaces:
                                        items:
                                          type: string
                                        type: array
                                      nodeSelectors:
                                        additionalProperties:
                                          type: string
                                        type: object
                                      nodes:
                                        items:
                                          type: string
                                        type: array
                                      podPhaseSelectors:
                                        items:
                                          type: string
                                        type: array
                                      pods:
                                        additionalProperties:
                                          items:
                                            type: string
                                          type: array
                                        type: object
                                    type: object
                                  value:
                                    type: string
                                required:
                                  - action
                                  - mode
                                  - selector
                                type: object
                              gcpChaos:
                                properties:
                                  action:
                                    enum:
                                      - node-stop
                                      - node-reset
                                      - disk-loss
                                    type: string
                                  deviceNames:
                                    items:
                                      type: string
                                    type: array
                                  duration:
                                    type: string
                                  instance:
                                    type: string
                                  project:
                                    type: string
                                  remoteCluster:
                                    type: string
                                  secretName:
                                    type: string
                                  zone:
                                    type: string
                                required:
                                  - action
                                  - instance
                                  - project
                                  - zone
                                type: object
                              httpChaos:
                                properties:
                                  abort:
                                    type: boolean
                                  code:
                                    format: int32
                                    type: integer
                                  delay:
                                    type: string
                                  duration:
                                    type: string
                                  method:
                                    type: string
                                  mode:
                                    enum:
                                      - one
                                      - all
                                      - fixed
                                      - fixed-percent
                                      - random-max-percent
                                    type: string
                                  patch:
                                    properties:
                                      body:
                                        properties:
                                          type:
                                            type: string
                                          value:
                                            type: string
                                        required:
                                          - type
                                          - value
                                        type: object
                                      headers:
                                        items:
                                          items:
                                            type: string
                                          type: array
                                        type: array
                                      queries:
                                        items:
                                          items:
                                            type: string
                                          type: array
                                        type: array
                                    type: object
                                  path:
                                    type: string
                                  port:
                                    format: int32
                                    type: integer
                                  remoteCluster:
                                    type: string
                                  replace:
                                    properties:
                                      body:
                                        format: byte
                                        type: string
                                      code:
                                        format: int32
                                        type: integer
                                      headers:
                                        additionalProperties:
                                          type: string
                                        type: object
                                      method:
                                        type: string
                                      path:
                                        type: string
                                      queries:
                                        additionalProperties:
                                          type: string
                                        type: object
                                    type: object
                                  request_headers:
                                    additionalProperties:
                                      type: string
                                    type: object
                                  response_headers:
                                    additionalProperties:
                                      type: string
                                    type: object
                                  selector:
                                    properties:
                                      annotationSelectors:
                                        additionalProperties:
                                          type: string
                                        type: object
                                      expressionSelectors:
                                        items:
                                          properties:
                                            key:
                                              type: string
                                            operator:
                                              type: string
                                            values:
                                              items:
                                                type: string
                                              type: array
                                              x-kubernetes-list-type: atomic
                                          required:
                                            - key
                                            - operator
                                          type: object
                                        type: array
                                      fieldSelectors:
                                        additionalProperties:
                                          type: string
                                        type: object
                                      labelSelectors:
                                        additionalProperties:
                                          type: string
                                        type: object
                                      namespaces:
                                        items:
                                          type: string
                                        type: array
                                      nodeSelectors:
                                        additionalProperties:
                                          type: string
                                        type: object
                                      nodes:
                                        items:
                                          type: string
                                        type: array
                                      podPhaseSelectors:
                                        items:
                                          type: string
                                        type: array
                                      pods:
                                        additionalProperties:
                                          items:
                                            type: string
                                          type: array
                                        type: object
                                    type: object
                                  target:
                                    enum:
                                      - Request
                                      - Response
                                    type: string
                                  tls:
                                    properties:
                                      caName:
                                        type: string
                                      certName:
                                        type: string
                                      keyName:
                                        type: string
                                      secretName:
                                        type: string
                                      secretNamespace:
                                        type: string
                                    required:
                                      - certName
                                      - keyName
                                      - secretName
                                      - secretNamespace
                                    type: object
                                  value:
                                    type: string
                                required:
                                  - mode
                                  - selector
                                  - target
                                type: object
                              ioChaos:
                                properties:
                                  action:
                                    enum:
                                      - latency
                                      - fault
                                      - attrOverride
                                      - mistake
                                    type: string
                                  attr:
                                    properties:
                                      atime:
                                        properties:
                                          nsec:
                                            format: int64
                                            type: integer
                                          sec:
                                            format: int64
                                            type: integer
                                        required:
                                          - nsec
                                          - sec
                                        type: object
                                      blocks:
                                        format: int64
                                        type: integer
                                      ctime:
                                        properties:
                                          nsec:
                                            format: int64
                                            type: integer
                                          sec:
                                            format: int64
                                            type: integer
                                        required:
                                          - nsec
                                          - sec
                                        type: object
                                      gid:
                                        format: int32
                                        type: integer
                                      ino:
                                        format: int64
                                        type: integer
                                      kind:
                                        type: string
                                      mtime:
                                        properties:
                                          nsec:
                                            format: int64
                                            type: integer
                                          sec:
                                            format: int64
                                            type: integer
                                        required:
                                          - nsec
                                          - sec
                                        type: object
                                      nlink:
                                        format: int32
                                        type: integer
                                      perm:
                                        type: integer
                                      rdev:
                                        format: int32
                                        type: integer
                                      size:
                                        format: int64
                                        type: integer
                                      uid:
                                        format: int32
                                        type: integer
                                    type: object
                                  containerNames:
                                    items:
                                      type: string
                                    type: array
                                  delay:
                                    type: string
                                  duration:
                                    type: string
                                  errno:
                                    format: int32
                                    type: integer
                                  methods:
                                    items:
                                      type: string
                                    type: array
                                  mistake:
                                    properties:
                                      filling:
                                        enum:
                                          - zero
                                          - random
                                        type: string
                                      maxLength:
                                        format: int64
                                        minimum: 1
                                        type: integer
                                      maxOccurrences:
                                        format: int64
                                        minimum: 1
                                        type: integer
                                    type: object
                                  mode:
                                    enum:
                                      - one
                                      - all
                                      - fixed
                                      - fixed-percent
                                      - random-max-percent
                                    type: string
                                  path:
                                    type: string
                                  percent:
                                    default: 100
                                    type: integer
                                  remoteCluster:
                                    type: string
                                  selector:
                                    properties:
                                      annotationSelectors:
                                        additionalProperties:
                                          type: string
                                        type: object
                                      expressionSelectors:
                                        items:
                                          properties:
                                            key:
                                              type: string
                                            operator:
                                              type: string
                                            values:
                                              items:
                                                type: string
                                              type: array
                                              x-kubernetes-list-type: atomic
                                          required:
                                            - key
                                            - operator
                                          type: object
                                        type: array
                                      fieldSelectors:
                                        additionalProperties:
                                          type: string
                                        type: object
                                      labelSelectors:
                                        additionalProperties:
                                          type: string
                                        type: object
                                      namespaces:
                                        items:
                                          type: string
                                        type: array
                                      nodeSelectors:
                                        additionalProperties:
                                          type: string
                                        type: object
                                      nodes:
                                        items:
                                          type: string
                                        type: array
                                      podPhaseSelectors:
                                        items:
                                          type: string
                                        type: array
                                      pods:
                                        additionalProperties:
                                          items:
                                            type: string
                                          type: array
                                        type: object
                                    type: object
                                  value:
                                    type: string
                                  volumePath:
                                    type: string
                                required:
                                  - action
                                  - mode
                                  - selector
                                  - volumePath
                                type: object
                              jvmChaos:
                                properties:
                                  action:
                                    enum:
                                      - latency
                                      - return
                                      - exception
                                      - stress
                                      - gc
                                      - ruleData
                                      - mysql
                                    type: string
                                  class:
                                    type: string
                                  containerNames:
                                    items:
                                      type: string
                                    type: array
                                  cpuCount:
                                    type: integer
                                  database:
                                    type: string
                                  duration:
                                    type: string
                                  exception:
                                    type: string
                                  latency:
                                    type: integer
                                  memType:
                                    type: string
                                  method:
                                    type: string
                                  mode:
                                    enum:
                                      - one
                                      - all
                                      - fixed
                                      - fixed-percent
                                      - random-max-percent
                                    type: string
                                  mysqlConnectorVersion:
                                    type: string
                                  name:
                                    type: string
                                  pid:
                                    type: integer
                                  port:
                                    format: int32
                                    type: integer
                                  remoteCluster:
                                    type: string
                                  returnValue:
                                    type: string
                                  ruleData:
                                    type: string
                                  selector:
                                    properties:
                                      annotationSelectors:
                                        additionalProperties:
                                          type: string
                                        type: object
                                      expressionSelectors:
                                        items:
                                          properties:
                                            key:
                                              type: string
                                            operator:
                                              type: string
                                            values:
                                              items:
                                                type: string
                                              type: array
                                              x-kubernetes-list-type: atomic
                                          required:
                                            - key
                                            - operator
                                          type: object
                                        type: array
                                      fieldSelectors:
                                        additionalProperties:
                                          type: string
                                        type: object
                                      labelSelectors:
                                        additionalProperties:
                                          type: string
                                        type: object
                                      namespaces:
                                        items:
                                          type: string
                                        type: array
                                      nodeSelectors:
                                        additionalProperties:
                                          type: string
                                        type: object
                                      nodes:
                                        items:
                                          type: string
                                        type: array
                                      podPhaseSelectors:
                                        items:
                                          type: string
                                        type: array
                                      pods:
                                        additionalProperties:
                                          items:
                                            type: string
                                          type: array
                                        type: object
                                    type: object
                                  sqlType:
                                    type: string
                                  table:
                                    type: string
                                  value:
                                    type: string
                                required:
                                  - action
                                  - mode
                                  - selector
                                type: object
                              kernelChaos:
                                properties:
                                  containerNames:
                                    items:
                                      type: string
                                    type: array
                                  duration:
                                    type: string
                                  failKernRequest:
                                    properties:
                                      callchain:
                                        items:
                                          properties:
                                            funcname:
                                              type: string
                                            parameters:
                                              type: string
                                            predicate:
                                              type: string
                                          type: object
                                        type: array
                                      failtype:
                                        format: int32
                                        maximum: 2
                                        minimum: 0
                                        type: integer
                                      headers:
                                        items:
                                          type: string
                                        type: array
                                      probability:
                                        format: int32
                                        maximum: 100
                                        minimum: 0
                                        type: integer
                                      times:
                                        format: int32
                                        minimum: 0
                                        type: integer
                                    required:
                                      - failtype
                                    type: object
                                  mode:
                                    enum:
                                      - one
                                      - all
                                      - fixed
                                      - fixed-percent
                                      - random-max-percent
                                    type: string
                                  remoteCluster:
                                    type: string
                                  selector:
                                    properties:
                                      annotationSelectors:
                                        additionalProperties:
                                          type: string
                                        type: object
                                      expressionSelectors:
                                        items:
                                          properties:
                                            key:
                                              type: string
                                            operator:
                                              type: string
                                            values:
                                              items:
                                                type: string
                                              type: array
                                              x-kubernetes-list-type: atomic
                                          required:
                                            - key
                                            - operator
                                          type: object
                                        type: array
                                      fieldSelectors:
                                        additionalProperties:
                                          type: string
                                        type: object
                                      labelSelectors:
                                        additionalProperties:
                                          type: string
                                        type: object
                                      namespaces:
                                        items:
                                          type: string
                                        type: array
                                      nodeSelectors:
                                        additionalProperties:
                                          type: string
                                        type: object
                                      nodes:
                                        items:
                                          type: string
                                        type: array
                                      podPhaseSelectors:
                                        items:
                                          type: string
                                        type: array
                                      pods:
                                        additionalProperties:
                                          items:
                                            type: string
                                          type: array
                                        type: object
                                    type: object
                                  value:
                                    type: string
                                required:
                                  - failKernRequest
                                  - mode
                                  - selector
                                type: object
                              name:
                                type: string
                              networkChaos:
                                properties:
                                  action:
                                    enum:
                                      - netem
                                      - delay
                                      - loss
                                      - duplicate
                                      - corrupt
                                      - partition
                                      - bandwidth
                                    type: string
                                  bandwidth:
                                    properties:
                                      buffer:
                                        format: int32
                                        minimum: 1
                                        type: integer
                                      limit:
                                        format: int32
                                        minimum: 1
                                        type: integer
                                      minburst:
                                        format: int32
                                        minimum: 0
                                        type: integer
                                      peakrate:
                                        format: int64
                                        minimum: 0
                                        type: integer
                                      rate:
                                        type: string
                                    required:
                                      - buffer
                                      - limit
                                      - rate
                                    type: object
                                  corrupt:
                                    properties:
                                      correlation:
                                        type: string
                                      corrupt:
                                        type: string
                                    required:
                                      - corrupt
                                    type: object
                                  delay:
                                    properties:
                                      correlation:
                                        type: string
                                      jitter:
                                        pattern: ^[0-9]+(\.[0-9]+)?(ns|us|ms|s|m|h)$
                                        type: string
                                      latency:
                                        pattern: ^[0-9]+(\.[0-9]+)?(ns|us|ms|s|m|h)$
                                        type: string
                                      reorder:
                                        properties:
                                          correlation:
                                            type: string
                                          gap:
                                            type: integer
                                          reorder:
                                            type: string
                                        required:
                                          - gap
                                          - reorder
                                        type: object
                                    required:
                                      - latency
                                    type: object
                                  device:
                                    type: string
                                  direction:
                                    default: to
                                    enum:
                                      - to
                                      - from
                                      - both
                                    type: string
                                  duplicate:
                                    properties:
                                      correlation:
                                        type: string
                                      duplicate:
                                        type: string
                                    required:
                                      - duplicate
                                    type: object
                                  duration:
                                    type: string
                                  externalTargets:
                                    items:
                                      type: string
                                    type: array
                                  loss:
                                    properties:
                                      correlation:
                                        type: string
                                      loss:
                                        type: string
                                    required:
                                      - loss
                                    type: object
                                  mode:
                                    enum:
                                      - one
                                      - all
                                      - fixed
                                      - fixed-percent
                                      - random-max-percent
                                    type: string
                                  rate:
                                    properties:
                                      rate:
                                        type: string
                                    required:
                                      - rate
                                    type: object
                                  remoteCluster:
                                    type: string
                                  selector:
                                    properties:
                                      annotationSelectors:
                                        additionalProperties:
                                          type: string
                                        type: object
                                      expressionSelectors:
                                        items:
                                          properties:
                                            key:
                                              type: string
                                            operator:
                                              type: string
                                            values:
                                              items:
                                                type: string
                                              type: array
                                              x-kubernetes-list-type: atomic
                                          required:
                                            - key
                                            - operator
                                          type: object
                                        type: array
                                      fieldSelectors:
                                        additionalProperties:
                                          type: string
                                        type: object
                                      labelSelectors:
                                        additionalProperties:
                                          type: string
                                        type: object
                                      namespaces:
                                        items:
                                          type: string
                                        type: array
                                      nodeSelectors:
                                        additionalProperties:
                                          type: string
                                        type: object
                                      nodes:
                                        items:
                                          type: string
                                        type: array
                                      podPhaseSelectors:
                                        items:
                                          type: string
                                        type: array
                                      pods:
                                        additionalProperties:
                                          items:
                                            type: string
                                          type: array
                                        type: object
                                    type: object
                                  target:
                                    properties:
                                      mode:
                                        enum:
                                          - one
                                          - all
                                          - fixed
                                          - fixed-percent
                                          - random-max-percent
                                        type: string
                                      selector:
                                        properties:
                                          annotationSelectors:
                                            additionalProperties:
                                              type: string
                                            type: object
                                          expressionSelectors:
                                            items:
                                              properties:
                                                key:
                                                  type: string
                                                operator:
                                                  type: string
                                                values:
                                                  items:
                                                    type: string
                                                  type: array
                                                  x-kubernetes-list-type: atomic
                                              required:
                                                - key
                                                - operator
                                              type: object
                                            type: array
                                          fieldSelectors:
                                            additionalProperties:
                                              type: string
                                            type: object
                                          labelSelectors:
                                            additionalProperties:
                                              type: string
                                            type: object
                                          namespaces:
                                            items:
                                              type: string
                                            type: array
                                          nodeSelectors:
                                            additionalProperties:
                                              type: string
                                            type: object
                                          nodes:
                                            items:
                                              type: string
                                            type: array
                                          podPhaseSelectors:
                                            items:
                                              type: string
                                            type: array
                                          pods:
                                            additionalProperties:
                                              items:
                                                type: string
                                              type: array
                                            type: object
                                        type: object
                                      value:
                                        type: string
                                    required:
                                      - mode
                                      - selector
                                    type: object
                                  targetDevice:
                                    type: string
                                  value:
                                    type: string
                                required:
                                  - action
                                  - mode
                                  - selector
                                type: object
                              physicalmachineChaos:
                                properties:
                                  action:
                                    enum:
                                      - stress-cpu
                                      - stress-mem
                                      - disk-read-payload
                                      - disk-write-payload
                                      - disk-fill
                                      - network-corrupt
                                      - network-duplicate
                                      - network-loss
                                      - network-delay
                                      - network-partition
                                      - network-dns
                                      - network-bandwidth
                                      - network-flood
                                      - network-down
                                      - process
                                      - jvm-exception
                                      - jvm-gc
                                      - jvm-latency
                                      - jvm-return
                                      - jvm-stress
                                      - jvm-rule-data
                                      - jvm-mysql
                                      - clock
                                      - redis-expiration
                                      - redis-penetration
                                      - redis-cacheLimit
                                      - redis-restart
                                      - redis-stop
                                      - kafka-fill
                                      - kafka-flood
                                      - kafka-io
                                      - file-create
                                      - file-modify
                                      - file-delete
                                      - file-rename
                                      - file-append
                                      - file-replace
                                      - vm
                                      - user_defined
                                    type: string
                                  address:
                                    items:
                                      type: string
                                    type: array
                                  clock:
                                    properties:
                                      clock-ids-slice:
                                        type: string
                                      pid:
                                        type: integer
                                      time-offset:
                                        type: string
                                    type: object
                                  disk-fill:
                                    properties:
                                      fill-by-fallocate:
                                        type: boolean
                                      path:
                                        type: string
                                      size:
                                        type: string
                                    type: object
                                  disk-read-payload:
                                    properties:
                                      path:
                                        type: string
                                      payload-process-num:
                                        type: integer
                                      size:
                                        type: string
                                    type: object
                                  disk-write-payload:
                                    properties:
                                      path:
                                        type: string
                                      payload-process-num:
                                        type: integer
                                      size:
                                        type: string
                                    type: object
                                  duration:
                                    type: string
                                  file-append:
                                    properties:
                                      count:
                                        type: integer
                                      data:
                                        type: string
                                      file-name:
                                        type: string
                                    type: object
                                  file-create:
                                    properties:
                                      dir-name:
                                        type: string
                                      file-name:
                                        type: string
                                    type: object
                                  file-delete:
                                    properties:
                                      dir-name:
                                        type: string
                                      file-name:
                                        type: string
                                    type: object
                                  file-modify:
                                    properties:
                                      file-name:
                                        type: string
                                      privilege:
                                        format: int32
                                        type: integer
                                    type: object
                                  file-rename:
                                    properties:
                                      dest-file:
                                        type: string
                                      source-file:
                                        type: string
                                    type: object
                                  file-replace:
                                    properties:
                                      dest-string:
                                        type: string
                                      file-name:
                                        type: string
                                      line:
                                        type: integer
                                      origin-string:
                                        type: string
                                    type: object
                                  http-abort:
                                    properties:
                                      code:
                                        type: string
                                      method:
                                        type: string
                                      path:
                                        type: string
                                      port:
                                        format: int32
                                        type: integer
                                      proxy_ports:
                                        items:
                                          type: integer
                                        type: array
                                      target:
                                        type: string
                                    required:
                                      - proxy_ports
                                      - target
                                    type: object
                                  http-config:
                                    properties:
                                      file_path:
                                        type: string
                                    type: object
                                  http-delay:
                                    properties:
                                      code:
                                        type: string
                                      delay:
                                        type: string
                                      method:
                                        type: string
                                      path:
                                        type: string
                                      port:
                                        format: int32
                                        type: integer
                                      proxy_ports:
                                        items:
                                          type: integer
                                        type: array
                                      target:
                                        type: string
                                    required:
                                      - delay
                                      - proxy_ports
                                      - target
                                    type: object
                                  http-request:
                                    properties:
                                      count:
                                        type: integer
                                      enable-conn-pool:
                                        type: boolean
                                      url:
                                        type: string
                                    type: object
                                  jvm-exception:
                                    properties:
                                      class:
                                        type: string
                                      exception:
                                        type: string
                                      method:
                                        type: string
                                      pid:
                                        type: integer
                                      port:
                                        format: int32
                                        type: integer
                                    type: object
                                  jvm-gc:
                                    properties:
                                      pid:
                                        type: integer
                                      port:
                                        format: int32
                                        type: integer
                                    type: object
                                  jvm-latency:
                                    properties:
                                      class:
                                        type: string
                                      latency:
                                        type: integer
                                      method:
                                        type: string
                                      pid:
                                        type: integer
                                      port:
                                        format: int32
                                        type: integer
                                    type: object
                                  jvm-mysql:
                                    properties:
                                      database:
                                        type: string
                                      exception:
                                        type: string
                                      latency:
                                        type: integer
                                      mysqlConnectorVersion:
                                        type: string
                                      pid:
                                        type: integer
                                      port:
                                        format: int32
                                        type: integer
                                      sqlType:
                                        type: string
                                      table:
                                        type: string
                                    type: object
                                  jvm-return:
                                    properties:
                                      class:
                                        type: string
                                      method:
                                        type: string
                                      pid:
                                        type: integer
                                      port:
                                        format: int32
                                        type: integer
                                      value:
                                        type: string
                                    type: object
                                  jvm-rule-data:
                                    properties:
                                      pid:
                                        type: integer
                                      port:
                                        format: int32
                                        type: integer
                                      rule-data:
                                        type: string
                                    type: object
                                  jvm-stress:
                                    properties:
                                      cpu-count:
                                        type: integer
                                      mem-type:
                                        type: string
                                      pid:
                                        type: integer
                                      port:
                                        format: int32
                                        type: integer
                                    type: object
                                  kafka-fill:
                                    properties:
                                      host:
                                        type: string
                                      maxBytes:
                                        format: int64
                                        type: integer
                                      messageSize:
                                        type: integer
                                      password:
                                        type: string
                                      port:
                                        type: integer
                                      reloadCommand:
                                        type: string
                                      topic:
                                        type: string
                                      username:
                                        type: string
                                    type: object
                                  kafka-flood:
                                    properties:
                                      host:
                                        type: string
                                      messageSize:
                                        type: integer
                                      password:
                                        type: string
                                      port:
                                        type: integer
                                      threads:
                                        type: integer
                                      topic:
                                        type: string
                                      username:
                                        type: string
                                    type: object
                                  kafka-io:
                                    properties:
                                      configFile:
                                        type: string
                                      nonReadable:
                                        type: boolean
                                      nonWritable:
                                        type: boolean
                                      topic:
                                        type: string
                                    type: object
                                  mode:
                                    enum:
                                      - one
                                      - all
                                      - fixed
                                      - fixed-percent
                                      - random-max-percent
                                    type: string
                                  network-bandwidth:
                                    properties:
                                      buffer:
                                        format: int32
                                        minimum: 1
                                        type: integer
                                      device:
                                        type: string
                                      hostname:
                                        type: string
                                      ip-address:
                                        type: string
                                      limit:
                                        format: int32
                                        minimum: 1
                                        type: integer
                                      minburst:
                                        format: int32
                                        type: integer
                                      peakrate:
                                        format: int64
                                        type: integer
                                      rate:
                                        type: string
                                    required:
                                      - buffer
                                      - limit
                                      - rate
                                    type: object
                                  network-corrupt:
                                    properties:
                                      correlation:
                                        type: string
                                      device:
                                        type: string
                                      egress-port:
                                        type: string
                                      hostname:
                                        type: string
                                      ip-address:
                                        type: string
                                      ip-protocol:
                                        type: string
                                      percent:
                                        type: string
                                      source-port:
                                        type: string
                                    type: object
                                  network-delay:
                                    properties:
                                      accept-tcp-flags:
                                        type: string
                                      correlation:
                                        type: string
                                      device:
                                        type: string
                                      egress-port:
                                        type: string
                                      hostname:
                                        type: string
                                      ip-address:
                                        type: string
                                      ip-protocol:
                                        type: string
                                      jitter:
                                        type: string
                                      latency:
                                        type: string
                                      source-port:
                                        type: string
                                    type: object
                                  network-dns:
                                    properties:
                                      dns-domain-name:
                                        type: string
                                      dns-ip:
                                        type: string
                                      dns-server:
                                        type: string
                                    type: object
                                  network-down:
                                    properties:
                                      device:
                                        type: string
                                      duration:
                                        type: string
                                    type: object
                                  network-duplicate:
                                    properties:
                                      correlation:
                                        type: string
                                      device:
                                        type: string
                                      egress-port:
                                        type: string
                                      hostname:
                                        type: string
                                      ip-address:
                                        type: string
                                      ip-protocol:
                                        type: string
                                      percent:
                                        type: string
                                      source-port:
                                        type: string
                                    type: object
                                  network-flood:
                                    properties:
                                      duration:
                                        type: string
                                      ip-address:
                                        type: string
                                      parallel:
                                        format: int32
                                        type: integer
                                      port:
                                        type: string
                                      rate:
                                        type: string
                                    required:
                                      - duration
                                      - rate
                                    type: object
                                  network-loss:
                                    properties:
                                      correlation:
                                        type: string
                                      device:
                                        type: string
                                      egress-port:
                                        type: string
                                      hostname:
                                        type: string
                                      ip-address:
                                        type: string
                                      ip-protocol:
                                        type: string
                                      percent:
                                        type: string
                                      source-port:
                                        type: string
                                    type: object
                                  network-partition:
                                    properties:
                                      accept-tcp-flags:
                                        type: string
                                      device:
                                        type: string
                                      direction:
                                        type: string
                                      hostname:
                                        type: string
                                      ip-address:
                                        type: string
                                      ip-protocol:
                                        type: string
                                    type: object
                                  process:
                                    properties:
                                      process:
                                        type: string
                                      recoverCmd:
                                        type: string
                                      signal:
                                        type: integer
                                    type: object
                                  redis-cacheLimit:
                                    properties:
                                      addr:
                                        type: string
                                      cacheSize:
                                        type: string
                                      password:
                                        type: string
                                      percent:
                                        type: string
                                    type: object
                                  redis-expiration:
                                    properties:
                                      addr:
                                        type: string
                                      expiration:
                                        type: string
                                      key:
                                        type: string
                                      option:
                                        type: string
                                      password:
                                        type: string
                                    type: object
                                  redis-penetration:
                                    properties:
                                      addr:
                                        type: string
                                      password:
                                        type: string
                                      requestNum:
                                        type: integer
                                    type: object
                                  redis-restart:
                                    properties:
                                      addr:
                                        type: string
                                      conf:
                                        type: string
                                      flushConfig:
                                        type: boolean
                                      password:
                                        type: string
                                      redisPath:
                                        type: boolean
                                    type: object
                                  redis-stop:
                                    properties:
                                      addr:
                                        type: string
                                      conf:
                                        type: string
                                      flushConfig:
                                        type: boolean
                                      password:
                                        type: string
                                      redisPath:
                                        type: boolean
                                    type: object
                                  remoteCluster:
                                    type: string
                                  selector:
                                    properties:
                                      annotationSelectors:
                                        additionalProperties:
                                          type: string
                                        type: object
                                      expressionSelectors:
                                        items:
                                          properties:
                                            key:
                                              type: string
                                            operator:
                                              type: string
                                            values:
                                              items:
                                                type: string
                                              type: array
                                              x-kubernetes-list-type: atomic
                                          required:
                                            - key
                                            - operator
                                          type: object
                                        type: array
                                      fieldSelectors:
                                        additionalProperties:
                                          type: string
                                        type: object
                                      labelSelectors:
                                        additionalProperties:
                                          type: string
                                        type: object
                                      namespaces:
                                        items:
                                          type: string
                                        type: array
                                      physicalMachines:
                                        additionalProperties:
                                          items:
                                            type: string
                                          type: array
                                        type: object
                                    type: object
                                  stress-cpu:
                                    properties:
                                      load:
                                        type: integer
                                      options:
                                        items:
                                          type: string
                                        type: array
                                      workers:
                                        type: integer
                                    type: object
                                  stress-mem:
                                    properties:
                                      options:
                                        items:
                                          type: string
                                        type: array
                                      size:
                                        type: string
                                    type: object
                                  uid:
                                    type: string
                                  user_defined:
                                    properties:
                                      attackCmd:
                                        type: string
                                      recoverCmd:
                                        type: string
                                    type: object
                                  value:
                                    type: string
                                  vm:
                                    properties:
                                      vm-name:
                                        type: string
                                    type: object
                                required:
                                  - action
                                  - mode
                                type: object
                              podChaos:
                                properties:
                                  action:
                                    enum:
                                      - pod-kill
                                      - pod-failure
                                      - container-kill
                                    type: string
                                  containerNames:
                                    items:
                                      type: string
                                    type: array
                                  duration:
                                    type: string
                                  gracePeriod:
                                    format: int64
                                    minimum: 0
                                    type: integer
                                  mode:
                                    enum:
                                      - one
                                      - all
                                      - fixed
                                      - fixed-percent
                                      - random-max-percent
                                    type: string
                                  remoteCluster:
                                    type: string
                                  selector:
                                    properties:
                                      annotationSelectors:
                                        additionalProperties:
                                          type: string
                                        type: object
                                      expressionSelectors:
                                        items:
                                          properties:
                                            key:
                                              type: string
                                            operator:
                                              type: string
                                            values:
                                              items:
                                                type: string
                                              type: array
                                              x-kubernetes-list-type: atomic
                                          required:
                                            - key
                                            - operator
                                          type: object
                                        type: array
                                      fieldSelectors:
                                        additionalProperties:
                                          type: string
                                        type: object
                                      labelSelectors:
                                        additionalProperties:
                                          type: string
                                        type: object
                                      namespaces:
                                        items:
                                          type: string
                                        type: array
                                      nodeSelectors:
                                        additionalProperties:
                                          type: string
                                        type: object
                                      nodes:
                                        items:
                                          type: string
                                        type: array
                                      podPhaseSelectors:
                                        items:
                                          type: string
                                        type: array
                                      pods:
                                        additionalProperties:
                                          items:
                                            type: string
                                          type: array
                                        type: object
                                    type: object
                                  value:
                                    type: string
                                required:
                                  - action
                                  - mode
                                  - selector
                                type: object
                              schedule:
                                properties:
                                  awsChaos:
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
                                  azureChaos:
                                    properties:
                                      action:
                                        enum:
                                          - vm-stop
                                          - vm-restart
                                          - disk-detach
                                        type: string
                                      diskName:
                                        type: string
                                      duration:
                                        type: string
                                      lun:
                                        type: integer
                                      remoteCluster:
                                        type: string
                                      resourceGroupName:
                                        type: string
                                      secretName:
                                        type: string
                                      subscriptionID:
                                        type: string
                                      vmName:
                                        type: string
                                    required:
                                      - action
                                      - resourceGroupName
                                      - subscriptionID
                                      - vmName
                                    type: object
                                  blockChaos:
                                    properties:
                                      action:
                                        enum:
                                          - delay
                                        type: string
                                      containerNames:
                                        items:
                                          type: string
                                        type: array
                                      delay:
                                        properties:
                                          correlation:
                                            type: string
                                          jitter:
                                            type: string
                                          latency:
                                            type: string
                                        type: object
                                      duration:
                                        type: string
                                      mode:
                                        enum:
                                          - one
                                          - all
                                          - fixed
                                          - fixed-percent
                                          - random-max-percent
                                        type: string
                                      remoteCluster:
                                        type: string
                                      selector:
                                        properties:
                                          annotationSelectors:
                                            additionalProperties:
                                              type: string
                                            type: object
                                          expressionSelectors:
                                            items:
                                              properties:
                                                key:
                                                  type: string
                                                operator:
                                                  type: string
                                                values:
                                                  items:
                                                    type: string
                                                  type: array
                                                  x-kubernetes-list-type: atomic
                                              required:
                                                - key
                                                - operator
                                              type: object
                                            type: array
                                          fieldSelectors:
                                            additionalProperties:
                                              type: string
                                            type: object
                                          labelSelectors:
                                            additionalProperties:
                                              type: string
                                            type: object
                                          namespaces:
                                            items:
                                              type: string
                                            type: array
                                          nodeSelectors:
                                            additionalProperties:
                                              type: string
                                            type: object
                                          nodes:
                                            items:
                                              type: string
                                            type: array
                                          podPhaseSelectors:
                                            items:
                                              type: string
                                            type: array
                                          pods:
                                            additionalProperties:
                                              items:
                                                type: string
                                              type: array
                                            type: object
                                        type: object
                                      value:
                                        type: string
                                      volumeName:
                                        type: string
                                    required:
                                      - action
                                      - mode
                                      - selector
                                      - volumeName
                                    type: object
                                  concurrencyPolicy:
                                    enum:
                                      - Forbid
                                      - Allow
                                    type: string
                                  dnsChaos:
                                    properties:
                                      action:
                                        enum:
                                          - error
                                          - random
                                        type: string
                                      containerNames:
                                        items:
                                          type: string
                                        type: array
                                      duration:
                                        type: string
                                      mode:
                                        enum:
                                          - one
                                          - all
                                          - fixed
                                          - fixed-percent
                                          - random-max-percent
                                        type: string
                                      patterns:
                                        items:
                                          type: string
                                        type: array
                                      remoteCluster:
                                        type: string
                                      selector:
                                        properties:
                                          annotationSelectors:
                                            additionalProperties:
                                              type: string
                                            type: object
                                          expressionSelectors:
                                            items:
                                              properties:
                                                key:
                                                  type: string
                                                operator:
                                                  type: string
                                                values:
                                                  items:
                                                    type: string
                                                  type: array
                                                  x-kubernetes-list-type: atomic
                                              required:
                                                - key
                                                - operator
                                              type: object
                                            type: array
                                          fieldSelectors:
                                            additionalProperties:
                                              type: string
                                            type: object
                                          labelSelectors:
                                            additionalProperties:
                                              type: string
                                            type: object
                                          namespaces:
                                            items:
                                              type: string
                                            type: array
                                          nodeSelectors:
                                            additionalProperties:
                                              type: string
                                            type: object
                                          nodes:
                                            items:
                                              type: string
                                            type: array
                                          podPhaseSelectors:
                                            items:
                                              type: string
                                            type: array
                                          pods:
                                            additionalProperties:
                                              items:
                                                type: string
                                              type: array
                                            type: object
                                        type: object
                                      value:
                                        type: string
                                    required:
                                      - action
                                      - mode
                                      - selector
                                    type: object
                                  gcpChaos:
                                    properties:
                                      action:
                                        enum:
                                          - node-stop
                                          - node-reset
                                          - disk-loss
                                        type: string
                                      deviceNames:
                                        items:
                                          type: string
                                        type: array
                                      duration:
                                        type: string
                                      instance:
                                        type: string
                                      project:
                                        type: string
                                      remoteCluster:
                                        type: string
                                      secretName:
                                        type: string
                                      zone:
                                        type: string
                                    required:
                                      - action
                                      - instance
                                      - project
                                      - zone
                                    type: object
                                  historyLimit:
                                    minimum: 1
                                    type: integer
                                  httpChaos:
                                    properties:
                                      abort:
                                        type: boolean
                                      code:
                                        format: int32
                                        type: integer
                                      delay:
                                        type: string
                                      duration:
                                        type: string
                                      method:
                                        type: string
                                      mode:
                                        enum:
                                          - one
                                          - all
                                          - fixed
                                          - fixed-percent
                                          - random-max-percent
                                        type: string
                                      patch:
                                        properties:
                                          body:
                                            properties:
                                              type:
                                                type: string
                                              value:
                                                type: string
                                            required:
                                              - type
                                              - value
                                            type: object
                                          headers:
                                            items:
                                              items:
                                                type: string
                                              type: array
                                            type: array
                                          queries:
                                            items:
                                              items:
                                                type: string
                                              type: array
                                            type: array
                                        type: object
                                      path:
                                        type: string
                                      port:
                                        format: int32
                                        type: integer
                                      remoteCluster:
                                        type: string
                                      replace:
                                        properties:
                                          body:
                                            format: byte
                                            type: string
                                          code:
                                            format: int32
                                            type: integer
                                          headers:
                                            additionalProperties:
                                              type: string
                                            type: object
                                          method:
                                            type: string
                                          path:
                                            type: string
                                          queries:
                                            additionalProperties:
                                              type: string
                                            type: object
                                        type: object
                                      request_headers:
                                        additionalProperties:
                                          type: string
                                        type: object
                                      response_headers:
                                        additionalProperties:
                                          type: string
                                        type: object
                                      selector:
                                        properties:
                                          annotationSelectors:
                                            additionalProperties:
                                              type: string
                                            type: object
                                          expressionSelectors:
                                            items:
                                              properties:
                                                key:
                                                  type: string
                                                operator:
                                                  type: string
                                                values:
                                                  items:
                                                    type: string
                                                  type: array
                                                  x-kubernetes-list-type: atomic
                                              required:
                                                - key
                                                - operator
                                              type: object
                                            type: array
                                          fieldSelectors:
                                            additionalProperties:
                                              type: string
                                            type: object
                                          labelSelectors:
                                            additionalProperties:
                                              type: string
                                            type: object
                                          namespaces:
                                            items:
                                              type: string
                                            type: array
                                          nodeSelectors:
                                            additionalProperties:
                                              type: string
                                            type: object
                                          nodes:
                                            items:
                                              type: string
                                            type: array
                                          podPhaseSelectors:
                                            items:
                                              type: string
                                            type: array
                                          pods:
                                            additionalProperties:
                                              items:
                                                type: string
                                              type: array
                                            type: object
                                        type: object
                                      target:
                                        enum:
                                          - Request
                                          - Response
                                        type: string
                                      tls:
                                        properties:
                                          caName:
                                            type: string
                                          certName:
                                            type: string
                                          keyName:
                                            type: string
                                          secretName:
                                            type: string
                                          secretNamespace:
                                            type: string
                                        required:
                                          - certName
                                          - keyName
                                          - secretName
                                          - secretNamespace
                                        type: object
                                      value:
                                        type: string
                                    required:
                                      - mode
                                      - selector
                                      - target
                                    type: object
                                  ioChaos:
                                    properties:
                                      action:
                                        enum:
                                          - latency
                                          - fault
                                          - attrOverride
                                          - mistake
                                        type: string
                                      attr:
                                        properties:
                                          atime:
                                            properties:
                                              nsec:
                                                format: int64
                                                type: integer
                                              sec:
                                                format: int64
                                                type: integer
                                            required:
                                              - nsec
                                              - sec
                                            type: object
                                          blocks:
                                            format: int64
                                            type: integer
                                          ctime:
                                            properties:
                                              nsec:
                                                format: int64
                                                type: integer
                                              sec:
                                                format: int64
                                                type: integer
                                            required:
                                              - nsec
                                              - sec
                                            type: object
                                          gid:
                                            format: int32
                                            type: integer
                                          ino:
                                            format: int64
                                            type: integer
                                          kind:
                                            type: string
                                          mtime:
                                            properties:
                                              nsec:
                                                format: int64
                                                type: integer
                                              sec:
                                                format: int64
                                                type: integer
                                            required:
                                              - nsec
                                              - sec
                                            type: object
                                          nlink:
                                            format: int32
                                            type: integer
                                          perm:
                                            type: integer
                                          rdev:
                                            format: int32
                                            type: integer
                                          size:
                                            format: int64
                                            type: integer
                                          uid:
                                            format: int32
                                            type: integer
                                        type: object
                                      containerNames:
                                        items:
                                          type: string
                                        type: array
                                      delay:
                                        type: string
                                      duration:
                                        type: string
                                      errno:
                                        format: int32
                                        type: integer
                                      methods:
                                        items:
                                          type: string
                                        type: array
                                      mistake:
                                        properties:
                                          filling:
                                            enum:
                                              - zero
                                              - random
                                            type: string
                                          maxLength:
                                            format: int64
                                            minimum: 1
                                            type: integer
                                          maxOccurrences:
                                            format: int64
                                            minimum: 1
                                            type: integer
                                        type: object
                                      mode:
                                        enum:
                                          - one
                                          - all
                                          - fixed
                                          - fixed-percent
                                          - random-max-percent
                                        type: string
                                      path:
                                        type: string
                                      percent:
                                        default: 100
                                        type: integer
                                      remoteCluster:
                                        type: string
                                      selector:
                                        properties:
                                          annotationSelectors:
                                            additionalProperties:
                                              type: string
                                            type: object
                                          expressionSelectors:
                                            items:
                                              properties:
                                                key:
                                                  type: string
                                                operator:
                                                  type: string
                                                values:
                                                  items:
                                                    type: string
                                                  type: array
                                                  x-kubernetes-list-type: atomic
                                              required:
                                                - key
                                                - operator
                                              type: object
                                            type: array
                                          fieldSelectors:
                                            additionalProperties:
                                              type: string
                                            type: object
                                          labelSelectors:
                                            additionalProperties:
                                              type: string
                                            type: object
                                          namespaces:
                                            items:
                                              type: string
                                            type: array
                                          nodeSelectors:
                                            additionalProperties:
                                              type: string
                                            type: object
                                          nodes:
                                            items:
                                              type: string
                                            type: array
                                          podPhaseSelectors:
                                            items:
                                              type: string
                                            type: array
                                          pods:
                                            additionalProperties:
                                              items:
                                                type: string
                                              type: array
                                            type: object
                                        type: object
                                      value:
                                        type: string
                                      volumePath:
                                        type: string
                                    required:
                                      - action
                                      - mode
                                      - selector
                                      - volumePath
                                    type: object
                                  jvmChaos:
                                    properties:
                                      action:
                                        enum:
                                          - latency
                                          - return
                                          - exception
                                          - stress
                                          - gc
                                          - ruleData
                                          - mysql
                                        type: string
                                      class:
                                        type: string
                                      containerNames:
                                        items:
                                          type: string
                                        type: array
                                      cpuCount:
                                        type: integer
                                      database:
                                        type: string
                                      duration:
                                        type: string
                                      exception:
                                        type: string
                                      latency:
                                        type: integer
                                      memType:
                                        type: string
                                      method:
                                        type: string
                                      mode:
                                        enum:
                                          - one
                                          - all
                                          - fixed
                                          - fixed-percent
                                          - random-max-percent
                                        type: string
                                      mysqlConnectorVersion:
                                        type: string
                                      name:
                                        type: string
                                      pid:
                                        type: integer
                                      port:
                                        format: int32
                                        type: integer
                                      remoteCluster:
                                        type: string
                                      returnValue:
                                        type: string
                                      ruleData:
                                        type: string
                                      selector:
                                        properties:
                                          annotationSelectors:
                                            additionalProperties:
                                              type: string
                                            type: object
                                          expressionSelectors:
                                            items:
                                              properties:
                                                key:
                                                  type: string
                                                operator:
                                                  type: string
                                                values:
                                                  items:
                                                    type: string
                                                  type: array
                                                  x-kubernetes-list-type: atomic
                                              required:
                                                - key
                                                - operator
                                              type: object
                                            type: array
                                          fieldSelectors:
                                            additionalProperties:
                                              type: string
                                            type: object
                                          labelSelectors:
                                            additionalProperties:
                                              type: string
                                            type: object
                                          namespaces:
                                            items:
                                              type: string
                                            type: array
                                          nodeSelectors:
                                            additionalProperties:
                                              type: string
                                            type: object
                                          nodes:
                                            items:
                                              type: string
                                            type: array
                                          podPhaseSelectors:
                                            items:
                                              type: string
                                            type: array
                                          pods:
                                            additionalProperties:
                                              items:
                                                type: string
                                              type: array
                                            type: object
                                        type: object
                                      sqlType:
                                        type: string
                                      table:
                                        type: string
                                      value:
                                        type: string
                                    required:
                                      - action
                                      - mode
                                      - selector
                                    type: object
                                  kernelChaos:
                                    properties:
                                      containerNames:
                                        items:
                                          type: string
                                        type: array
                                      duration:
                                        type: string
                                      failKernRequest:
                                        properties:
                                          callchain:
                                            items:
                                              properties:
                                                funcname:
                                                  type: string
                                                parameters:
                                                  type: string
                                                predicate:
                                                  type: string
                                              type: object
                                            type: array
                                          failtype:
                                            format: int32
                                            maximum: 2
                                            minimum: 0
                                            type: integer
                                          headers:
                                            items:
                                              type: string
                                            type: array
                                          probability:
                                            format: int32
                                            maximum: 100
                                            minimum: 0
                                            type: integer
                                          times:
                                            format: int32
                                            minimum: 0
                                            type: integer
                                        required:
                                          - failtype
                                        type: object
                                      mode:
                                        enum:
                                          - one
                                          - all
                                          - fixed
                                          - fixed-percent
                                          - random-max-percent
                                        type: string
                                      remoteCluster:
                                        type: string
                                      selector:
                                        properties:
                                          annotationSelectors:
                                            additionalProperties:
                                              type: string
                                            type: object
                                          expressionSelectors:
                                            items:
                                              properties:
                                                key:
                                                  type: string
                                                operator:
                                                  type: string
                                                values:
                                                  items:
                                                    type: string
                                                  type: array
                                                  x-kubernetes-list-type: atomic
                                              required:
                                                - key
                                                - operator
                                              type: object
                                            type: array
                                          fieldSelectors:
                                            additionalProperties:
                                              type: string
                                            type: object
                                          labelSelectors:
                                            additionalProperties:
                                              type: string
                                            type: object
                                          namespaces:
                                            items:
                                              type: string
                                            type: array
                                          nodeSelectors:
                                            additionalProperties:
                                              type: string
                                            type: object
                                          nodes:
                                            items:
                                              type: string
                                            type: array
                                          podPhaseSelectors:
                                            items:
                                              type: string
                                            type: array
                                          pods:
                                            additionalProperties:
                                              items:
                                                type: string
                                              type: array
                                            type: object
                                        type: object
                                      value:
                                        type: string
                                    required:
                                      - failKernRequest
                                      - mode
                                      - selector
                                    type: object
                                  networkChaos:
                                    properties:
                                      action:
                                        enum:
                                          - netem
                                          - delay
                                          - loss
                                          - duplicate
                                          - corrupt
                                          - partition
                                          - bandwidth
                                        type: string
                                      bandwidth:
                                        properties:
                                          buffer:
                                            format: int32
                                            minimum: 1
                                            type: integer
                                          limit:
                                            format: int32
                                            minimum: 1
                                            type: integer
                                          minburst:
                                            format: int32
                                            minimum: 0
                                            type: integer
                                          peakrate:
                                            format: int64
                                            minimum: 0
                                            type: integer
                                          rate:
                                            type: string
                                        required:
                                          - buffer
                                          - limit
                                          - rate
                                        type: object
                                      corrupt:
                                        properties:
                                          correlation:
                                            type: string
                                          corrupt:
                                            type: string
                                        required:
                                          - corrupt
                                        type: object
                                      delay:
                                        properties:
                                          correlation:
                                            type: string
                                          jitter:
                                            pattern: ^[0-9]+(\.[0-9]+)?(ns|us|ms|s|m|h)$
                                            type: string
                                          latency:
                                            pattern: ^[0-9]+(\.[0-9]+)?(ns|us|ms|s|m|h)$
                                            type: string
                                          reorder:
                                            properties:
                                              correlation:
                                                type: string
                                              gap:
                                                type: integer
                                              reorder:
                                                type: string
                                            required:
                                              - gap
                                              - reorder
                                            type: object
                                        required:
                                          - latency
                                        type: object
                                      device:
                                        type: string
                                      direction:
                                        default: to
                                        enum:
                                          - to
                                          - from
                                          - both
                                        type: string
                                      duplicate:
                                        properties:
                                          correlation:
                                            type: string
                                          duplicate:
                                            type: string
                                        required:
                                          - duplicate
                                        type: object
                                      duration:
                                        type: string
                                      externalTargets:
                                        items:
                                          type: string
                                        type: array
                                      loss:
                                        properties:
                                          correlation:
                                            type: string
                                          loss:
                                            type: string
                                        required:
                                          - loss
                                        type: object
                                      mode:
                                        enum:
                                          - one
                                          - all
                                          - fixed
                                          - fixed-percent
                                          - random-max-percent
                                        type: string
                                      rate:
                                        properties:
                                          rate:
                                            type: string
                                        required:
                                          - rate
                                        type: object
                                      remoteCluster:
                                        type: string
                                      selector:
                                        properties:
                                          annotationSelectors:
                                            additionalProperties:
                                              type: string
                                            type: object
                                          expressionSelectors:
                                            items:
                                              properties:
                                                key:
                                                  type: string
                                                operator:
                                                  type: string
                                                values:
                                                  items:
                                                    type: string
                                                  type: array
                                                  x-kubernetes-list-type: atomic
                                              required:
                                                - key
                                                - operator
                                              type: object
                                            type: array
                                          fieldSelectors:
                                            additionalProperties:
                                              type: string
                                            type: object
                                          labelSelectors:
                                            additionalProperties:
                                              type: string
                                            type: object
                                          namespaces:
                                            items:
                                              type: string
                                            type: array
                                          nodeSelectors:
                                            additionalProperties:
                                              type: string
                                            type: object
                                          nodes:
                                            items:
                                              type: string
                                            type: array
                                          podPhaseSelectors:
                                            items:
                                              type: string
                                            type: array
                                          pods:
                                            additionalProperties:
                                              items:
                                                type: string
                                              type: array
                                            type: object
                                        type: object
                                      target:
                                        properties:
                                          mode:
                                            enum:
                                              - one
                                              - all
                                              - fixed
                                              - fixed-percent
                                              - random-max-percent
                                            type: string
                                          selector:
                                            properties:
                                              annotationSelectors:
                                                additionalProperties:
                                                  type: string
                                                type: object
                                              expressionSelectors:
                                                items:
                                                  properties:
                                                    key:
                                                      type: string
                                                    operator:
                                                      type: string
                                                    values:
                                                      items:
                                                        type: string
                                                      type: array
                                                      x-kubernetes-list-type: atomic
                                                  required:
                                                    - key
                                                    - operator
                                                  type: object
                                                type: array
                                              fieldSelectors:
                                                additionalProperties:
                                                  type: string
                                                type: object
                                              labelSelectors:
                                                additionalProperties:
                                                  type: string
                                                type: object
                                              namespaces:
                                                items:
                                                  type: string
                                                type: array
                                              nodeSelectors:
                                                additionalProperties:
                                                  type: string
                                                type: object
                                              nodes:
                                                items:
                                                  type: string
                                                type: array
                                              podPhaseSelectors:
                                                items:
                                                  type: string
                                                type: array
                                              pods:
                                                additionalProperties:
                                                  items:
                                                    type: string
                                                  type: array
                                                type: object
                                            type: object
                                          value:
                                            type: string
                                        required:
                                          - mode
                                          - selector
                                        type: object
                                      targetDevice:
                                        type: string
                                      value:
                                        type: string
                                    required:
                                      - action
                                      - mode
                                      - selector
                                    type: object
                                  physicalmachineChaos:
                                    properties:
                                      action:
                                        enum:
                                          - stress-cpu
                                          - stress-mem
                                          - disk-read-payload
                                          - disk-write-payload
                                          - disk-fill
                                          - network-corrupt
                                          - network-duplicate
                                          - network-loss
                                          - network-delay
                                          - network-partition
                                          - network-dns
                                          - network-bandwidth
                                          - network-flood
                                          - network-down
                                          - process
                                          - jvm-exception
                                          - jvm-gc
                                          - jvm-latency
                                          - jvm-return
                                          - jvm-stress
                                          - jvm-rule-data
                                          - jvm-mysql
                                          - clock
                                          - redis-expiration
                                          - redis-penetration
                                          - redis-cacheLimit
                                          - redis-restart
                                          - redis-stop
                                          - kafka-fill
                                          - kafka-flood
                                          - kafka-io
                                          - file-create
                                          - file-modify
                                          - file-delete
                                          - file-rename
                                          - file-append
                                          - file-replace
                                          - vm
                                          - user_defined
                                        type: string
                                      address:
                                        items:
                                          type: string
                                        type: array
                                      clock:
                                        properties:
                                          clock-ids-slice:
                                            type: string
                                          pid:
                                            type: integer
                                          time-offset:
                                            type: string
                                        type: object
                                      disk-fill:
                                        properties:
                                          fill-by-fallocate:
                                            type: boolean
                                          path:
                                            type: string
                                          size:
                                            type: string
                                        type: object
                                      disk-read-payload:
                                        properties:
                                          path:
                                            type: string
                                          payload-process-num:
                                            type: integer
                                          size:
                                            type: string
                                        type: object
                                      disk-write-payload:
                                        properties:
                                          path:
                                            type: string
                                          payload-process-num:
                                            type: integer
                                          size:
                                            type: string
                                        type: object
                                      duration:
                                        type: string
                                      file-append:
                                        properties:
                                          count:
                                            type: integer
                                          data:
                                            type: string
                                          file-name:
                                            type: string
                                        type: object
                                      file-create:
                                        properties:
                                          dir-name:
                                            type: string
                                          file-name:
                                            type: string
                                        type: object
                                      file-delete:
                                        properties:
                                          dir-name:
                                            type: string
                                          file-name:
                                            type: string
                                        type: object
                                      file-modify:
                                        properties:
                                          file-name:
                                            type: string
                                          privilege:
                                            format: int32
                                            type: integer
                                        type: object
                                      file-rename:
                                        properties:
                                          dest-file:
                                            type: string
                                          source-file:
                                            type: string
                                        type: object
                                      file-replace:
                                        properties:
                                          dest-string:
                                            type: string
                                          file-name:
                                            type: string
                                          line:
                                            type: integer
                                          origin-string:
                                            type: string
                                        type: object
                                      http-abort:
                                        properties:
                                          code:
                                            type: string
                                          method:
                                            type: string
                                          path:
                                            type: string
                                          port:
                                            format: int32
                                            type: integer
                                          proxy_ports:
                                            items:
                                              type: integer
                                            type: array
                                          target:
                                            type: string
                                        required:
                                          - proxy_ports
                                          - target
                                        type: object
                                      http-config:
                                        properties:
                                          file_path:
                                            type: string
                                        type: object
                                      http-delay:
                                        properties:
                                          code:
                                            type: string
                                          delay:
                                            type: string
                                          method:
                                            type: string
                                          path:
                                            type: string
                                          port:
                                            format: int32
                                            type: integer
                                          proxy_ports:
                                            items:
                                              type: integer
                                            type: array
                                          target:
                                            type: string
                                        required:
                                          - delay
                                          - proxy_ports
                                          - target
                                        type: object
                                      http-request:
                                        properties:
                                          count:
                                            type: integer
                                          enable-conn-pool:
                                            type: boolean
                                          url:
                                            type: string
                                        type: object
                                      jvm-exception:
                                        properties:
                                          class:
                                            type: string
                                          exception:
                                            type: string
                                          method:
                                            type: string
                                          pid:
                                            type: integer
                                          port:
                                            format: int32
                                            type: integer
                                        type: object
                                      jvm-gc:
                                        properties:
                                          pid:
                                            type: integer
                                          port:
                                            format: int32
                                            type: integer
                                        type: object
                                      jvm-latency:
                                        properties:
                                          class:
                                            type: string
                                          latency:
                                            type: integer
                                          method:
                                            type: string
                                          pid:
                                            type: integer
                                          port:
                                            format: int32
                                            type: integer
                                        type: object
                                      jvm-mysql:
                                        properties:
                                          database:
                                            type: string
                                          exception:
                                            type: string
                                          latency:
                                            type: integer
                                          mysqlConnectorVersion:
                                            type: string
                                          pid:
                                            type: integer
                                          port:
                                            format: int32
                                            type: integer
                                          sqlType:
                                            type: string
                                          table:
                                            type: string
                                        type: object
                                      jvm-return:
                                        properties:
                                          class:
                                            type: string
                                          method:
                                            type: string
                                          pid:
                                            type: integer
                                          port:
                                            format: int32
                                            type: integer
                                          value:
                                            type: string
                                        type: object
                                      jvm-rule-data:
                                        properties:
                                          pid:
                                            type: integer
                                          port:
                                            format: int32
                                            type: integer
                                          rule-data:
                                            type: string
                                        type: object
                                      jvm-stress:
                                        properties:
                                          cpu-count:
                                            type: integer
                                          mem-type:
                                            type: string
                                          pid:
                                            type: integer
                                          port:
                                            format: int32
                                            type: integer
                                        type: object
                                      kafka-fill:
                                        properties:
                                          host:
                                            type: string
                                          maxBytes:
                                            format: int64
                                            type: integer
                                          messageSize:
                                            type: integer
                                          password:
                                            type: string
                                          port:
                                            type: integer
                                          reloadCommand:
                                            type: string
                                          topic:
                                            type: string
                                          username:
                                            type: string
                                        type: object
                                      kafka-flood:
                                        properties:
                                          host:
                                            type: string
                                          messageSize:
                                            type: integer
                                          password:
                                            type: string
                                          port:
                                            type: integer
                                          threads:
                                            type: integer
                                          topic:
                                            type: string
                                          username:
                                            type: string
                                        type: object
                                      kafka-io:
                                        properties:
                                          configFile:
                                            type: string
                                          nonReadable:
                                            type: boolean
                                          nonWritable:
                                            type: boolean
                                          topic:
                                            type: string
                                        type: object
                                      mode:
                                        enum:
                                          - one
                                          - all
                                          - fixed
                                          - fixed-percent
                                          - random-max-percent
                                        type: string
                                      network-bandwidth:
                                        properties:
                                          buffer:
                                            format: int32
                                            minimum: 1
                                            type: integer
                                          device:
                                            type: string
                                          hostname:
                                            type: string
                                          ip-address:
                                            type: string
                                          limit:
                                            format: int32
                                            minimum: 1
                                            type: integer
                                          minburst:
                                            format: int32
                                            type: integer
                                          peakrate:
                                            format: int64
                                            type: integer
                                          rate:
                                            type: string
                                        required:
                                          - buffer
                                          - limit
                                          - rate
                                        type: object
                                      network-corrupt:
                                        properties:
                                          correlation:
                                            type: string
                                          device:
                                            type: string
                                          egress-port:
                                            type: string
                                          hostname:
                                            type: string
                                          ip-address:
                                            type: string
                                          ip-protocol:
                                            type: string
                                          percent:
                                            type: string
                                          source-port:
                                            type: string
                                        type: object
                                      network-delay:
                                        properties:
                                          accept-tcp-flags:
                                            type: string
                                          correlation:
                                            type: string
                                          device:
                                            type: string
                                          egress-port:
                                            type: string
                                          hostname:
                                            type: string
                                          ip-address:
                                            type: string
                                          ip-protocol:
                                            type: string
                                          jitter:
                                            type: string
                                          latency:
                                            type: string
                                          source-port:
                                            type: string
                                        type: object
                                      network-dns:
                                        properties:
                                          dns-domain-name:
                                            type: string
                                          dns-ip:
                                            type: string
                                          dns-server:
                                            type: string
                                        type: object
                                      network-down:
                                        properties:
                                          device:
                                            type: string
                                          duration:
                                            type: string
                                        type: object
                                      network-duplicate:
                                        properties:
                                          correlation:
                                            type: string
                                          device:
                                            type: string
                                          egress-port:
                                            type: string
                                          hostname:
                                            type: string
                                          ip-address:
                                            type: string
                                          ip-protocol:
                                            type: string
                                          percent:
                                            type: string
                                          source-port:
                                            type: string
                                        type: object
                                      network-flood:
                                        properties:
                                          duration:
                                            type: string
                                          ip-address:
                                            type: string
                                          parallel:
                                            format: int32
                                            type: integer
                                          port:
                                            type: string
                                          rate:
                                            type: string
                                        required:
                                          - duration
                                          - rate
                                        type: object
                                      network-loss:
                                        properties:
                                          correlation:
                                            type: string
                                          device:
                                            type: string
                                          egress-port:
                                            type: string
                                          hostname:
                                            type: string
                                          ip-address:
                                            type: string
                                          ip-protocol:
                                            type: string
                                          percent:
                                            type: string
                                          source-port:
                                            type: string
                                        type: object
                                      network-partition:
                                        properties:
                                          accept-tcp-flags:
                                            type: string
                                          device:
                                            type: string
                                          direction:
                                            type: string
                                          hostname:
                                            type: string
                                          ip-address:
                                            type: string
                                          ip-protocol:
                                            type: string
                                        type: object
                                      process:
                                        properties:
                                          process:
                                            type: string
                                          recoverCmd:
                                            type: string
                                          signal:
                                            type: integer
                                        type: object
                                      redis-cacheLimit:
                                        properties:
                                          addr:
                                            type: string
                                          cacheSize:
                                            type: string
                                          password:
                                            type: string
                                          percent:
                                            type: string
                                        type: object
                                      redis-expiration:
                                        properties:
                                          addr:
                                            type: string
                                          expiration:
                                            type: string
                                          key:
                                            type: string
                                          option:
                                            type: string
                                          password:
                                            type: string
                                        type: object
                                      redis-penetration:
                                        properties:
                                          addr:
                                            type: string
                                          password:
                                            type: string
                                          requestNum:
                                            type: integer
                                        type: object
                                      redis-restart:
                                        properties:
                                          addr:
                                            type: string
                                          conf:
                                            type: string
                                          flushConfig:
                                            type: boolean
                                          password:
                                            type: string
                                          redisPath:
                                            type: boolean
                                        type: object
                                      redis-stop:
                                        properties:
                                          addr:
                                            type: string
                                          conf:
                                            type: string
                                          flushConfig:
                                            type: boolean
                                          password:
                                            type: string
                                          redisPath:
                                            type: boolean
                                        type: object
                                      remoteCluster:
                                        type: string
                                      selector:
                                        properties:
                                          annotationSelectors:
                                            additionalProperties:
                                              type: string
                                            type: object
                                          expressionSelectors:
                                            items:
                                              properties:
                                                key:
                                                  type: string
                                                operator:
                                                  type: string
                                                values:
                                                  items:
                                                    type: string
                                                  type: array
                                                  x-kubernetes-list-type: atomic
                                              required:
                                                - key
                                                - operator
                                              type: object
                                            type: array
                                          fieldSelectors:
                                            additionalProperties:
                                              type: string
                                            type: object
                                          labelSelectors:
                                            additionalProperties:
                                              type: string
                                            type: object
                                          namespaces:
                                            items:
                                              type: string
                                            type: array
                                          physicalMachines:
                                            additionalProperties:
                                              items:
                                                type: string
                                              type: array
                                            type: object
                                        type: object
                                      stress-cpu:
                                        properties:
                                          load:
                                            type: integer
                                          options:
                                            items:
                                              type: string
                                            type: array
                                          workers:
                                            type: integer
                                        type: object
                                      stress-mem:
                                        properties:
                                          options:
                                            items:
                                              type: string
                                            type: array
                                          size:
                                            type: string
                                        type: object
                                      uid:
                                        type: string
                                      user_defined:
                                        properties:
                                          attackCmd:
                                            type: string
                                          recoverCmd:
                                            type: string
                                        type: object
                                      value:
                                        type: string
                                      vm:
                                        properties:
                                          vm-name:
                                            type: string
                                        type: object
                                    required:
                                      - action
                                      - mode
                                    type: object
                                  podChaos:
                                    properties:
                                      action:
                                        enum:
                                          - pod-kill
                                          - pod-failure
                                          - container-kill
                                        type: string
                                      containerNames:
                                        items:
                                          type: string
                                        type: array
                                      duration:
                                        type: string
                                      gracePeriod:
                                        format: int64
                                        minimum: 0
                                        type: integer
                                      mode:
                                        enum:
                                          - one
                                          - all
                                          - fixed
                                          - fixed-percent
                                          - random-max-percent
                                        type: string
                                      remoteCluster:
                                        type: string
                                      selector:
                                        properties:
                                          annotationSelectors:
                                            additionalProperties:
                                              type: string
                                            type: object
                                          expressionSelectors:
                                            items:
                                              properties:
                                                key:
                                                  type: string
                                                operator:
                                                  type: string
                                                values:
                                                  items:
                                                    type: string
                                                  type: array
                                                  x-kubernetes-list-type: atomic
                                              required:
                                                - key
                                                - operator
                                              type: object
                                            type: array
                                          fieldSelectors:
                                            additionalProperties:
                                              type: string
                                            type: object
                                          labelSelectors:
                                            additionalProperties:
                                              type: string
                                            type: object
                                          namespaces:
                                            items:
                                              type: string
                                            type: array
                                          nodeSelectors:
                                            additionalProperties:
                                              type: string
                                            type: object
                                          nodes:
                                            items:
                                              type: string
                                            type: array
                                          podPhaseSelectors:
                                            items:
                                              type: string
                                            type: array
                                          pods:
                                            additionalProperties:
                                              items:
                                                type: string
                                              type: array
                                            type: object
                                        type: object
                                      value:
                                        type: string
                                    required:
                                      - action
                                      - mode
                                      - selector
                                    type: object
                                  schedule:
                                    type: string
                                  startingDeadlineSeconds:
                                    format: int64
                                    minimum: 0
                                    nullable: true
                                    type: integer
                                  stressChaos:
                                    properties:
                                      containerNames:
                                        items:
                                          type: string
                                        type: array
                                      duration:
                                        type: string
                                      mode:
                                        enum:
                                          - one
                                          - all
                                          - fixed
                                          - fixed-percent
                                          - random-max-percent
                                        type: string
                                      remoteCluster:
                                        type: string
                                      selector:
                                        properties:
                                          annotationSelectors:
                                            additionalProperties:
                                              type: string
                                            type: object
                                          expressionSelectors:
                                            items:
                                              properties:
                                                key:
                                                  type: string
                                                operator:
                                                  type: string
                                                values:
                                                  items:
                                                    type: string
                                                  type: array
                                                  x-kubernetes-list-type: atomic
                                              required:
                                                - key
                                                - operator
                                              type: object
                                            type: array
                                          fieldSelectors:
                                            additionalProperties:
                                              type: string
                                            type: object
                                          labelSelectors:
                                            additionalProperties:
                                              type: string
                                            type: object
                                          namespaces:
                                            items:
                                              type: string
                                            type: array
                                          nodeSelectors:
                                            additionalProperties:
                                              type: string
                                            type: object
                                          nodes:
                                            items:
                                              type: string
                                            type: array
                                          podPhaseSelectors:
                                            items:
                                              type: string
                                            type: array
                                          pods:
                                            additionalProperties:
                                              items:
                                                type: string
                                              type: array
                                            type: object
                                        type: object
                                      stressngStressors:
                                        type: string
                                      stressors:
                                        properties:
                                          cpu:
                                            properties:
                                              load:
                                                maximum: 100
                                                minimum: 0
                                                type: integer
                                              options:
                                                items:
                                                  type: string
                                                type: array
                                              workers:
                                                maximum: 8192
                                                type: integer
                                            required:
                                              - workers
                                            type: object
                                          memory:
                                            properties:
                                              oomScoreAdj:
                                                default: 0
                                                maximum: 1000
                                                minimum: -1000
                                                type: integer
                                              options:
                                                items:
                                                  type: string
                                                type: array
                                              size:
                                                type: string
                                              workers:
                                                maximum: 8192
                                                type: integer
                                            required:
                                              - workers
                                            type: object
                                        type: object
                                      value:
                                        type: string
                                    required:
                                      - mode
                                      - selector
                                    type: object
                                  timeChaos:
                                    properties:
                                      clockIds:
                                        items:
                                          type: string
                                        type: array
                                      containerNames:
                                        items:
                                          type: string
                                        type: array
                                      duration:
                                        type: string
                                      mode:
                                        enum:
                                          - one
                                          - all
                                          - fixed
                                          - fixed-percent
                                          - random-max-percent
                                        type: string
                                      remoteCluster:
                                        type: string
                                      selector:
                                        properties:
                                          annotationSelectors:
                                            additionalProperties:
                                              type: string
                                            type: object
                                          expressionSelectors:
                                            items:
                                              properties:
                                                key:
                                                  type: string
                                                operator:
                                                  type: string
                                                values:
                                                  items:
                                                    type: string
                                                  type: array
                                                  x-kubernetes-list-type: atomic
                                              required:
                                                - key
                                                - operator
                                              type: object
                                            type: array
                                          fieldSelectors:
                                            additionalProperties:
                                              type: string
                                            type: object
                                          labelSelectors:
                                            additionalProperties:
                                              type: string
                                            type: object
                                          namespaces:
                                            items:
                                              type: string
                                            type: array
                                          nodeSelectors:
                                            additionalProperties:
                                              type: string
                                            type: object
                                          nodes:
                                            items:
                                              type: string
                                            type: array
                                          podPhaseSelectors:
                                            items:
                                              type: string
                                            type: array
                                          pods:
                                            additionalProperties:
                                              items:
                                                type: string
                                              type: array
                                            type: object
                                        type: object
                                      timeOffset:
                                        type: string
                                      value:
                                        type: string
                                    required:
                                      - mode
                                      - selector
                                      - timeOffset
                                    type: object
                                  type:
                                    type: string
                                required:
                                  - schedule
                                  - type
                                type: object
                              statusCheck:
                                properties:
                                  duration:
                                    type: string
                                  failureThreshold:
                                    default: 3
                                    minimum: 1
                                    type: integer
                                  http:
                                    properties:
                                      body:
                                        type: string
                                      criteria:
                                        properties:
                                          statusCode:
                                            type: string
                                        required:
                                          - statusCode
                                        type: object
                                      headers:
                                        additionalProperties:
                                          items:
                                            type: string
                                          type: array
                                        type: object
                                      method:
                                        default: GET
                                        enum:
                                          - GET
                                          - POST
                                        type: string
                                      url:
                                        type: string
                                    required:
                                      - criteria
                                      - url
                                    type: object
                                  intervalSeconds:
                                    default: 10
                                    minimum: 1
                                    type: integer
                                  mode:
                                    enum:
                                      - Synchronous
                                      - Continuous
                                    type: string
                                  recordsHistoryLimit:
                                    default: 100
                                    maximum: 1000
                                    minimum: 1
                                    type: integer
                                  successThreshold:
                                    default: 1
                                    minimum: 1
                                    type: integer
                                  timeoutSeconds:
                                    default: 1
                                    minimum: 1
                                    type: integer
                                  type:
                                    default: HTTP
                                    enum:
                                      - HTTP
                                    type: string
                                required:
                                  - type
                                type: object
                              stressChaos:
                                properties:
                                  containerNames:
                                    items:
                                      type: string
                                    type: array
                                  duration:
                                    type: string
                                  mode:
                                    enum:
                                      - one
                                      - all
                                      - fixed
                                      - fixed-percent
                                      - random-max-percent
                                    type: string
                                  remoteCluster:
                                    type: string
                                  selector:
                                    properties:
                                      annotationSelectors:
                                        additionalProperties:
                                          type: string
                                        type: object
                                      expressionSelectors:
                                        items:
                                          properties:
                                            key:
                                              type: string
                                            operator:
                                              type: string
                                            values:
                                              items:
                                                type: string
                                              type: array
                                              x-kubernetes-list-type: atomic
                                          required:
                                            - key
                                            - operator
                                          type: object
                                        type: array
                                      fieldSelectors:
                                        additionalProperties:
                                          type: string
                                        type: object
                                      labelSelectors:
                                        additionalProperties:
                                          type: string
                                        type: object
                                      namespaces:
                                        items:
                                          type: string
                                        type: array
                                      nodeSelectors:
                                        additionalProperties:
                                          type: string
                                        type: object
                                      nodes:
                                        items:
                                          type: string
                                        type: array
                                      podPhaseSelectors:
                                        items:
                                          type: string
                                        type: array
                                      pods:
                                        additionalProperties:
                                          items:
                                            type: string
                                          type: array
                                        type: object
                                    type: object
                                  stressngStressors:
                                    type: string
                                  stressors:
                                    properties:
                                      cpu:
                                        properties:
                                          load:
                                            maximum: 100
                                            minimum: 0
                                            type: integer
                                          options:
                                            items:
                                              type: string
                                            type: array
                                          workers:
                                            maximum: 8192
                                            type: integer
                                        required:
                                          - workers
                                        type: object
                                      memory:
                                        properties:
                                          oomScoreAdj:
                                            default: 0
                                            maximum: 1000
                                            minimum: -1000
                                            type: integer
                                          options:
                                            items:
                                              type: string
                                            type: array
                                          size:
                                            type: string
                                          workers:
                                            maximum: 8192
                                            type: integer
                                        required:
                                          - workers
                                        type: object
                                    type: object
                                  value:
                                    type: string
                                required:
                                  - mode
                                  - selector
                                type: object
                              task:
                                properties:
                                  container:
                                    properties:
                                      args:
                                        items:
                                          type: string
                                        type: array
                                        x-kubernetes-list-type: atomic
                                      command:
                                        items:
                                          type: string
                                        type: array
                                        x-kubernetes-list-type: atomic
                                      env:
                                        items:
                                          properties:
                                            name:
                                              type: string
                                            value:
                                              type: string
                                            valueFrom:
                                              properties:
                                                configMapKeyRef:
                                                  properties:
                                                    key:
                                                      type: string
                                                    name:
                                                      default: ""
                                                      type: string
                                                    optional:
                                                      type: boolean
                                                  required:
                                                    - key
                                                  type: object
                                                  x-kubernetes-map-type: atomic
                                                fieldRef:
                                                  properties:
                                                    apiVersion:
                                                      type: string
                                                    fieldPath:
                                                      type: string
                                                  required:
                                                    - fieldPath
                                                  type: object
                                                  x-kubernetes-map-type: atomic
                                                fileKeyRef:
                                                  properties:
                                                    key:
                                                      type: string
                                                    optional:
                                                      default: false
                                                      type: boolean
                                                    path:
                                                      type: string
                                                    volumeName:
                                                      type: string
                                                  required:
                                                    - key
                                                    - path
                                                    - volumeName
                                                  type: object
                                                  x-kubernetes-map-type: atomic
                                                resourceFieldRef:
                                                  properties:
                                                    containerName:
                                                      type: string
                                                    divisor:
                                                      anyOf:
                                                        - type: integer
                                                        - type: string
                                                      pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                                                      x-kubernetes-int-or-string: true
                                                    resource:
                                                      type: string
                                                  required:
                                                    - resource
                                                  type: object
                                                  x-kubernetes-map-type: atomic
                                                secretKeyRef:
                                                  properties:
                                                    key:
                                                      type: string
                                                    name:
                                                      default: ""
                                                      type: string
                                                    optional:
                                                      type: boolean
                                                  required:
                                                    - key
                                                  type: object
                                                  x-kubernetes-map-type: atomic
                                              type: object
                                          required:
                                            - name
                                          type: object
                                        type: array
                                        x-kubernetes-list-map-keys:
                                          - name
                                        x-kubernetes-list-type: map
                                      envFrom:
                                        items:
                                          properties:
                                            configMapRef:
                                              properties:
                                                name:
                                                  default: ""
                                                  type: string
                                                optional:
                                                  type: boolean
                                              type: object
                                              x-kubernetes-map-type: atomic
                                            prefix:
                                              type: string
                                            secretRef:
                                              properties:
                                                name:
                                                  default: ""
                                                  type: string
                                                optional:
                                                  type: boolean
                                              type: object
                                              x-kubernetes-map-type: atomic
                                          type: object
                                        type: array
                                        x-kubernetes-list-type: atomic
                                      image:
                                        type: string
                                      imagePullPolicy:
                                        type: string
                                      lifecycle:
                                        properties:
                                          postStart:
                                            properties:
                                              exec:
                                                properties:
                                                  command:
                                                    items:
                                                      type: string
                                                    type: array
                                                    x-kubernetes-list-type: atomic
                                                type: object
                                              httpGet:
                                                properties:
                                                  host:
                                                    type: string
                                                  httpHeaders:
                                                    items:
                                                      properties:
                                                        name:
                                                          type: string
                                                        value:
                                                          type: string
                                                      required:
                                                        - name
                                                        - value
                                                      type: object
                                                    type: array
                                                    x-kubernetes-list-type: atomic
                                                  path:
                                                    type: string
                                                  port:
                                                    anyOf:
                                                      - type: integer
                                                      - type: string
                                                    x-kubernetes-int-or-string: true
                                                  scheme:
                                                    type: string
                                                required:
                                                  - port
                                                type: object
                                              sleep:
                                                properties:
                                                  seconds:
                                                    format: int64
                                                    type: integer
                                                required:
                                                  - seconds
                                                type: object
                                              tcpSocket:
                                                properties:
                                                  host:
                                                    type: string
                                                  port:
                                                    anyOf:
                                                      - type: integer
                                                      - type: string
                                                    x-kubernetes-int-or-string: true
                                                required:
                                                  - port
                                                type: object
                                            type: object
                                          preStop:
                                            properties:
                                              exec:
                                                properties:
                                                  command:
                                                    items:
                                                      type: string
                                                    type: array
                                                    x-kubernetes-list-type: atomic
                                                type: object
                                              httpGet:
                                                properties:
                                                  host:
                                                    type: string
                                                  httpHeaders:
                                                    items:
                                                      properties:
                                                        name:
                                                          type: string
                                                        value:
                                                          type: string
                                                      required:
                                                        - name
                                                        - value
                                                      type: object
                                                    type: array
                                                    x-kubernetes-list-type: atomic
                                                  path:
                                                    type: string
                                                  port:
                                                    anyOf:
                                                      - type: integer
                                                      - type: string
                                                    x-kubernetes-int-or-string: true
                                                  scheme:
                                                    type: string
                                                required:
                                                  - port
                                                type: object
                                              sleep:
                                                properties:
                                                  seconds:
                                                    format: int64
                                                    type: integer
                                                required:
                                                  - seconds
                                                type: object
                                              tcpSocket:
                                                properties:
                                                  host:
                                                    type: string
                                                  port:
                                                    anyOf:
                                                      - type: integer
                                                      - type: string
                                                    x-kubernetes-int-or-string: true
                                                required:
                                                  - port
                                                type: object
                                            type: object
                                          stopSignal:
                                            type: string
                                        type: object
                                      livenessProbe:
                                        properties:
                                          exec:
                                            properties:
                                              command:
                                                items:
                                                  type: string
                                                type: array
                                                x-kubernetes-list-type: atomic
                                            type: object
                                          failureThreshold:
                                            format: int32
                                            type: integer
                                          grpc:
                                            properties:
                                              port:
                                                format: int32
                                                type: integer
                                              service:
                                                default: ""
                                                type: string
                                            required:
                                              - port
                                            type: object
                                          httpGet:
                                            properties:
                                              host:
                                                type: string
                                              httpHeaders:
                                                items:
                                                  properties:
                                                    name:
                                                      type: string
                                                    value:
                                                      type: string
                                                  required:
                                                    - name
                                                    - value
                                                  type: object
                                                type: array
                                                x-kubernetes-list-type: atomic
                                              path:
                                                type: string
                                              port:
                                                anyOf:
                                                  - type: integer
                                                  - type: string
                                                x-kubernetes-int-or-string: true
                                              scheme:
                                                type: string
                                            required:
                                              - port
                                            type: object
                                          initialDelaySeconds:
                                            format: int32
                                            type: integer
                                          periodSeconds:
                                            format: int32
                                            type: integer
                                          successThreshold:
                                            format: int32
                                            type: integer
                                          tcpSocket:
                                            properties:
                                              host:
                                                type: string
                                              port:
                                                anyOf:
                                                  - type: integer
                                                  - type: string
                                                x-kubernetes-int-or-string: true
                                            required:
                                              - port
                                            type: object
                                          terminationGracePeriodSeconds:
                                            format: int64
                                            type: integer
                                          timeoutSeconds:
                                            format: int32
                                            type: integer
                                        type: object
                                      name:
                                        type: string
                                      ports:
                                        items:
                                          properties:
                                            containerPort:
                                              format: int32
                                              type: integer
                                            hostIP:
                                              type: string
                                            hostPort:
                                              format: int32
                                              type: integer
                                            name:
                                              type: string
                                            protocol:
                                              default: TCP
                                              type: string
                                          required:
                                            - containerPort
                                          type: object
                                        type: array
                                        x-kubernetes-list-map-keys:
                                          - containerPort
                                          - protocol
                                        x-kubernetes-list-type: map
                                      readinessProbe:
                                        properties:
                                          exec:
                                            properties:
                                              command:
                                                items:
                                                  type: string
                                                type: array
                                                x-kubernetes-list-type: atomic
                                            type: object
                                          failureThreshold:
                                            format: int32
                                            type: integer
                                          grpc:
                                            properties:
                                              port:
                                                format: int32
                                                type: integer
                                              service:
                                                default: ""
                                                type: string
                                            required:
                                              - port
                                            type: object
                                          httpGet:
                                            properties:
                                              host:
                                                type: string
                                              httpHeaders:
                                                items:
                                                  properties:
                                                    name:
                                                      type: string
                                                    value:
                                                      type: string
                                                  required:
                                                    - name
                                                    - value
                                                  type: object
                                                type: array
                                                x-kubernetes-list-type: atomic
                                              path:
                                                type: string
                                              port:
                                                anyOf:
                                                  - type: integer
                                                  - type: string
                                                x-kubernetes-int-or-string: true
                                              scheme:
                                                type: string
                                            required:
                                              - port
                                            type: object
                                          initialDelaySeconds:
                                            format: int32
                                            type: integer
                                          periodSeconds:
                                            format: int32
                                            type: integer
                                          successThreshold:
                                            format: int32
                                            type: integer
                                          tcpSocket:
                                            properties:
                                              host:
                                                type: string
                                              port:
                                                anyOf:
                                                  - type: integer
                                                  - type: string
                                                x-kubernetes-int-or-string: true
                                            required:
                                              - port
                                            type: object
                                          terminationGracePeriodSeconds:
                                            format: int64
                                            type: integer
                                          timeoutSeconds:
                                            format: int32
                                            type: integer
                                        type: object
                                      resizePolicy:
                                        items:
                                          properties:
                                            resourceName:
                                              type: string
                                            restartPolicy:
                                              type: string
                                          required:
                                            - resourceName
                                            - restartPolicy
                                          type: object
                                        type: array
                                        x-kubernetes-list-type: atomic
                                      resources:
                                        properties:
                                          claims:
                                            items:
                                              properties:
                                                name:
                                                  type: string
                                                request:
                                                  type: string
                                              required:
                                                - name
                                              type: object
                                            type: array
                                            x-kubernetes-list-map-keys:
                                              - name
                                            x-kubernetes-list-type: map
                                          limits:
                                            additionalProperties:
                                              anyOf:
                                                - type: integer
                                                - type: string
                                              pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                                              x-kubernetes-int-or-string: true
                                            type: object
                                          requests:
                                            additionalProperties:
                                              anyOf:
                                                - type: integer
                                                - type: string
                                              pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                                              x-kubernetes-int-or-string: true
                                            type: object
                                        type: object
                                      restartPolicy:
                                        type: string
                                      restartPolicyRules:
                                        items:
                                          properties:
                                            action:
                                              type: string
                                            exitCodes:
                                              properties:
                                                operator:
                                                  type: string
                                                values:
                                                  items:
                                                    format: int32
                                                    type: integer
                                                  type: array
                                                  x-kubernetes-list-type: set
                                              required:
                                                - operator
                                              type: object
                                          required:
                                            - action
                                          type: object
                                        type: array
                                        x-kubernetes-list-type: atomic
                                      securityContext:
                                        properties:
                                          allowPrivilegeEscalation:
                                            type: boolean
                                          appArmorProfile:
                                            properties:
                                              localhostProfile:
                                                type: string
                                              type:
                                                type: string
                                            required:
                                              - type
                                            type: object
                                          capabilities:
                                            properties:
                                              add:
                                                items:
                                                  type: string
                                                type: array
                                                x-kubernetes-list-type: atomic
                                              drop:
                                                items:
                                                  type: string
                                                type: array
                                                x-kubernetes-list-type: atomic
                                            type: object
                                          privileged:
                                            type: boolean
                                          procMount:
                                            type: string
                                          readOnlyRootFilesystem:
                                            type: boolean
                                          runAsGroup:
                                            format: int64
                                            type: integer
                                          runAsNonRoot:
                                            type: boolean
                                          runAsUser:
                                            format: int64
                                            type: integer
                                          seLinuxOptions:
                                            properties:
                                              level:
                                                type: string
                                              role:
                                                type: string
                                              type:
                                                type: string
                                              user:
                                                type: string
                                            type: object
                                          seccompProfile:
                                            properties:
                                              localhostProfile:
                                                type: string
                                              type:
                                                type: string
                                            required:
                                              - type
                                            type: object
                                          windowsOptions:
                                            properties:
                                              gmsaCredentialSpec:
                                                type: string
                                              gmsaCredentialSpecName:
                                                type: string
                                              hostProcess:
                                                type: boolean
                                              runAsUserName:
                                                type: string
                                            type: object
                                        type: object
                                      startupProbe:
                                        properties:
                                          exec:
                                            properties:
                                              command:
                                                items:
                                                  type: string
                                                type: array
                                                x-kubernetes-list-type: atomic
                                            type: object
                                          failureThreshold:
                                            format: int32
                                            type: integer
                                          grpc:
                                            properties:
                                              port:
                                                format: int32
                                                type: integer
                                              service:
                                                default: ""
                                                type: string
                                            required:
                                              - port
                                            type: object
                                          httpGet:
                                            properties:
                                              host:
                                                type: string
                                              httpHeaders:
                                                items:
                                                  properties:
                                                    name:
                                                      type: string
                                                    value:
                                                      type: string
                                                  required:
                                                    - name
                                                    - value
                                                  type: object
                                                type: array
                                                x-kubernetes-list-type: atomic
                                              path:
                                                type: string
                                              port:
                                                anyOf:
                                                  - type: integer
                                                  - type: string
                                                x-kubernetes-int-or-string: true
                                              scheme:
                                                type: string
                                            required:
                                              - port
                                            type: object
                                          initialDelaySeconds:
                                            format: int32
                                            type: integer
                                          periodSeconds:
                                            format: int32
                                            type: integer
                                          successThreshold:
                                            format: int32
                                            type: integer
                                          tcpSocket:
                                            properties:
                                              host:
                                                type: string
                                              port:
                                                anyOf:
                                                  - type: integer
                                                  - type: string
                                                x-kubernetes-int-or-string: true
                                            required:
                                              - port
                                            type: object
                                          terminationGracePeriodSeconds:
                                            format: int64
                                            type: integer
                                          timeoutSeconds:
                                            format: int32
                                            type: integer
                                        type: object
                                      stdin:
                                        type: boolean
                                      stdinOnce:
                                        type: boolean
                                      terminationMessagePath:
                                        type: string
                                      terminationMessagePolicy:
                                        type: string
                                      tty:
                                        type: boolean
                                      volumeDevices:
                                        items:
                                          properties:
                                            devicePath:
                                              type: string
                                            name:
                                              type: string
                                          required:
                                            - devicePath
                                            - name
                                          type: object
                                        type: array
                                        x-kubernetes-list-map-keys:
                                          - devicePath
                                        x-kubernetes-list-type: map
                                      volumeMounts:
                                        items:
                                          properties:
                                            mountPath:
                                              type: string
                                            mountPropagation:
                                              type: string
                                            name:
                                              type: string
                                            readOnly:
                                              type: boolean
                                            recursiveReadOnly:
                                              type: string
                                            subPath:
                                              type: string
                                            subPathExpr:
                                              type: string
                                          required:
                                            - mountPath
                                            - name
                                          type: object
                                        type: array
                                        x-kubernetes-list-map-keys:
                                          - mountPath
                                        x-kubernetes-list-type: map
                                      workingDir:
                                        type: string
                                    required:
                                      - name
                                    type: object
                                  labels:
                                    additionalProperties:
                                      type: string
                                    type: object
                                  volumes:
                                    items:
                                      properties:
                                        awsElasticBlockStore:
                                          properties:
                                            fsType:
                                              type: string
                                            partition:
                                              format: int32
                                              type: integer
                                            readOnly:
                                              type: boolean
                                            volumeID:
                                              type: string
                                          required:
                                            - volumeID
                                          type: object
                                        azureDisk:
                                          properties:
                                            cachingMode:
                                              type: string
                                            diskName:
                                              type: string
                                            diskURI:
                                              type: string
                                            fsType:
                                              default: ext4
                                              type: string
                                            kind:
                                              type: string
                                            readOnly:
                                              default: false
                                              type: boolean
                                          required:
                                            - diskName
                                            - diskURI
                                          type: object
                                        azureFile:
                                          properties:
                                            readOnly:
                                              type: boolean
                                            secretName:
                                              type: string
                                            shareName:
                                              type: string
                                          required:
                                            - secretName
                                            - shareName
                                          type: object
                                        cephfs:
                                          properties:
                                            monitors:
                                              items:
                                                type: string
                                              type: array
                                              x-kubernetes-list-type: atomic
                                            path:
                                              type: string
                                            readOnly:
                                              type: boolean
                                            secretFile:
                                              type: string
                                            secretRef:
                                              properties:
                                                name:
                                                  default: ""
                                                  type: string
                                              type: object
                                              x-kubernetes-map-type: atomic
                                            user:
                                              type: string
                                          required:
                                            - monitors
                                          type: object
                                        cinder:
                                          properties:
                                            fsType:
                                              type: string
                                            readOnly:
                                              type: boolean
                                            secretRef:
                                              properties:
                                                name:
                                                  default: ""
                                                  type: string
                                              type: object
                                              x-kubernetes-map-type: atomic
                                            volumeID:
                                              type: string
                                          required:
                                            - volumeID
                                          type: object
                                        configMap:
                                          properties:
                                            defaultMode:
                                              format: int32
                                              type: integer
                                            items:
                                              items:
                                                properties:
                                                  key:
                                                    type: string
                                                  mode:
                                                    format: int32
                                                    type: integer
                                                  path:
                                                    type: string
                                                required:
                                                  - key
                                                  - path
                                                type: object
                                              type: array
                                              x-kubernetes-list-type: atomic
                                            name:
                                              default: ""
                                              type: string
                                            optional:
                                              type: boolean
                                          type: object
                                          x-kubernetes-map-type: atomic
                                        csi:
                                          properties:
                                            driver:
                                              type: string
                                            fsType:
                                              type: string
                                            nodePublishSecretRef:
                                              properties:
                                                name:
                                                  default: ""
                                                  type: string
                                              type: object
                                              x-kubernetes-map-type: atomic
                                            readOnly:
                                              type: boolean
                                            volumeAttributes:
                                              additionalProperties:
                                                type: string
                                              type: object
                                          required:
                                            - driver
                                          type: object
                                        downwardAPI:
                                          properties:
                                            defaultMode:
                                              format: int32
                                              type: integer
                                            items:
                                              items:
                                                properties:
                                                  fieldRef:
                                                    properties:
                                                      apiVersion:
                                                        type: string
                                                      fieldPath:
                                                        type: string
                                                    required:
                                                      - fieldPath
                                                    type: object
                                                    x-kubernetes-map-type: atomic
                                                  mode:
                                                    format: int32
                                                    type: integer
                                                  path:
                                                    type: string
                                                  resourceFieldRef:
                                                    properties:
                                                      containerName:
                                                        type: string
                                                      divisor:
                                                        anyOf:
                                                          - type: integer
                                                          - type: string
                                                        pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                                                        x-kubernetes-int-or-string: true
                                                      resource:
                                                        type: string
                                                    required:
                                                      - resource
                                                    type: object
                                                    x-kubernetes-map-type: atomic
                                                required:
                                                  - path
                                                type: object
                                              type: array
                                              x-kubernetes-list-type: atomic
                                          type: object
                                        emptyDir:
                                          properties:
                                            medium:
                                              type: string
                                            sizeLimit:
                                              anyOf:
                                                - type: integer
                                                - type: string
                                              pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                                              x-kubernetes-int-or-string: true
                                          type: object
                                        ephemeral:
                                          properties:
                                            volumeClaimTemplate:
                                              properties:
                                                metadata:
                                                  type: object
                                                spec:
                                                  properties:
                                                    accessModes:
                                                      items:
                                                        type: string
                                                      type: array
                                                      x-kubernetes-list-type: atomic
                                                    dataSource:
                                                      properties:
                                                        apiGroup:
                                                          type: string
                                                        kind:
                                                          type: string
                                                        name:
                                                          type: string
                                                      required:
                                                        - kind
                                                        - name
                                                      type: object
                                                      x-kubernetes-map-type: atomic
                                                    dataSourceRef:
                                                      properties:
                                                        apiGroup:
                                                          type: string
                                                        kind:
                                                          type: string
                                                        name:
                                                          type: string
                                                        namespace:
                                                          type: string
                                                      required:
                                                        - kind
                                                        - name
                                                      type: object
                                                    resources:
                                                      properties:
                                                        limits:
                                                          additionalProperties:
                                                            anyOf:
                                                              - type: integer
                                                              - type: string
                                                            pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                                                            x-kubernetes-int-or-string: true
                                                          type: object
                                                        requests:
                                                          additionalProperties:
                                                            anyOf:
                                                              - type: integer
                                                              - type: string
                                                            pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                                                            x-kubernetes-int-or-string: true
                                                          type: object
                                                      type: object
                                                    selector:
                                                      properties:
                                                        matchExpressions:
                                                          items:
                                                            properties:
                                                              key:
                                                                type: string
                                                              operator:
                                                                type: string
                                                              values:
                                                                items:
                                                                  type: string
                                                                type: array
                                                                x-kubernetes-list-type: atomic
                                                            required:
                                                              - key
                                                              - operator
                                                            type: object
                                                          type: array
                                                          x-kubernetes-list-type: atomic
                                                        matchLabels:
                                                          additionalProperties:
                                                            type: string
                                                          type: object
                                                      type: object
                                                      x-kubernetes-map-type: atomic
                                                    storageClassName:
                                                      type: string
                                                    volumeAttributesClassName:
                                                      type: string
                                                    volumeMode:
                                                      type: string
                                                    volumeName:
                                                      type: string
                                                  type: object
                                              required:
                                                - spec
                                              type: object
                                          type: object
                                        fc:
                                          properties:
                                            fsType:
                                              type: string
                                            lun:
                                              format: int32
                                              type: integer
                                            readOnly:
                                              type: boolean
                                            targetWWNs:
                                              items:
                                                type: string
                                              type: array
                                              x-kubernetes-list-type: atomic
                                            wwids:
                                              items:
                                                type: string
                                              type: array
                                              x-kubernetes-list-type: atomic
                                          type: object
                                        flexVolume:
                                          properties:
                                            driver:
                                              type: string
                                            fsType:
                                              type: string
                                            options:
                                              additionalProperties:
                                                type: string
                                              type: object
                                            readOnly:
                                              type: boolean
                                            secretRef:
                                              properties:
                                                name:
                                                  default: ""
                                                  type: string
                                              type: object
                                              x-kubernetes-map-type: atomic
                                          required:
                                            - driver
                                          type: object
                                        flocker:
                                          properties:
                                            datasetName:
                                              type: string
                                            datasetUUID:
                                              type: string
                                          type: object
                                        gcePersistentDisk:
                                          properties:
                                            fsType:
                                              type: string
                                            partition:
                                              format: int32
                                              type: integer
                                            pdName:
                                              type: string
                                            readOnly:
                                              type: boolean
                                          required:
                                            - pdName
                                          type: object
                                        gitRepo:
                                          properties:
                                            directory:
                                              type: string
                                            repository:
                                              type: string
                                            revision:
                                              type: string
                                          required:
                                            - repository
                                          type: object
                                        glusterfs:
                                          properties:
                                            endpoints:
                                              type: string
                                            path:
                                              type: string
                                            readOnly:
                                              type: boolean
                                          required:
                                            - endpoints
                                            - path
                                          type: object
                                        hostPath:
                                          properties:
                                            path:
                                              type: string
                                            type:
                                              type: string
                                          required:
                                            - path
                                          type: object
                                        image:
                                          properties:
                                            pullPolicy:
                                              type: string
                                            reference:
                                              type: string
                                          type: object
                                        iscsi:
                                          properties:
                                            chapAuthDiscovery:
                                              type: boolean
                                            chapAuthSession:
                                              type: boolean
                                            fsType:
                                              type: string
                                            initiatorName:
                                              type: string
                                            iqn:
                                              type: string
                                            iscsiInterface:
                                              default: default
                                              type: string
                                            lun:
                                              format: int32
                                              type: integer
                                            portals:
                                              items:
                                                type: string
                                              type: array
                                              x-kubernetes-list-type: atomic
                                            readOnly:
                                              type: boolean
                                            secretRef:
                                              properties:
                                                name:
                                                  default: ""
                                                  type: string
                                              type: object
                                              x-kubernetes-map-type: atomic
                                            targetPortal:
                                              type: string
                                          required:
                                            - iqn
                                            - lun
                                            - targetPortal
                                          type: object
                                        name:
                                          type: string
                                        nfs:
                                          properties:
                                            path:
                                              type: string
                                            readOnly:
                                              type: boolean
                                            server:
                                              type: string
                                          required:
                                            - path
                                            - server
                                          type: object
                                        persistentVolumeClaim:
                                          properties:
                                            claimName:
                                              type: string
                                            readOnly:
                                              type: boolean
                                          required:
                                            - claimName
                                          type: object
                                        photonPersistentDisk:
                                          properties:
                                            fsType:
                                              type: string
                                            pdID:
                                              type: string
                                          required:
                                            - pdID
                                          type: object
                                        portworxVolume:
                                          properties:
                                            fsType:
                                              type: string
                                            readOnly:
                                              type: boolean
                                            volumeID:
                                              type: string
                                          required:
                                            - volumeID
                                          type: object
                                        projected:
                                          properties:
                                            defaultMode:
                                              format: int32
                                              type: integer
                                            sources:
                                              items:
                                                properties:
                                                  clusterTrustBundle:
                                                    properties:
                                                      labelSelector:
                                                        properties:
                                                          matchExpressions:
                                                            items:
                                                              properties:
                                                                key:
                                                                  type: string
                                                                operator:
                                                                  type: string
                                                                values:
                                                                  items:
                                                                    type: string
                                                                  type: array
                                                                  x-kubernetes-list-type: atomic
                                                              required:
                                                                - key
                                                                - operator
                                                              type: object
                                                            type: array
                                                            x-kubernetes-list-type: atomic
                                                          matchLabels:
                                                            additionalProperties:
                                                              type: string
                                                            type: object
                                                        type: object
                                                        x-kubernetes-map-type: atomic
                                                      name:
                                                        type: string
                                                      optional:
                                                        type: boolean
                                                      path:
                                                        type: string
                                                      signerName:
                                                        type: string
                                                    required:
                                                      - path
                                                    type: object
                                                  configMap:
                                                    properties:
                                                      items:
                                                        items:
                                                          properties:
                                                            key:
                                                              type: string
                                                            mode:
                                                              format: int32
                                                              type: integer
                                                            path:
                                                              type: string
                                                          required:
                                                            - key
                                                            - path
                                                          type: object
                                                        type: array
                                                        x-kubernetes-list-type: atomic
                                                      name:
                                                        default: ""
                                                        type: string
                                                      optional:
                                                        type: boolean
                                                    type: object
                                                    x-kubernetes-map-type: atomic
                                                  downwardAPI:
                                                    properties:
                                                      items:
                                                        items:
                                                          properties:
                                                            fieldRef:
                                                              properties:
                                                                apiVersion:
                                                                  type: string
                                                                fieldPath:
                                                                  type: string
                                                              required:
                                                                - fieldPath
                                                              type: object
                                                              x-kubernetes-map-type: atomic
                                                            mode:
                                                              format: int32
                                                              type: integer
                                                            path:
                                                              type: string
                                                            resourceFieldRef:
                                                              properties:
                                                                containerName:
                                                                  type: string
                                                                divisor:
                                                                  anyOf:
                                                                    - type: integer
                                                                    - type: string
                                                                  pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                                                                  x-kubernetes-int-or-string: true
                                                                resource:
                                                                  type: string
                                                              required:
                                                                - resource
                                                              type: object
                                                              x-kubernetes-map-type: atomic
                                                          required:
                                                            - path
                                                          type: object
                                                        type: array
                                                        x-kubernetes-list-type: atomic
                                                    type: object
                                                  podCertificate:
                                                    properties:
                                                      certificateChainPath:
                                                        type: string
                                                      credentialBundlePath:
                                                        type: string
                                                      keyPath:
                                                        type: string
                                                      keyType:
                                                        type: string
                                                      maxExpirationSeconds:
                                                        format: int32
                                                        type: integer
                                                      signerName:
                                                        type: string
                                                      userAnnotations:
                                                        additionalProperties:
                                                          type: string
                                                        type: object
                                                    required:
                                                      - keyType
                                                      - signerName
                                                    type: object
                                                  secret:
                                                    properties:
                                                      items:
                                                        items:
                                                          properties:
                                                            key:
                                                              type: string
                                                            mode:
                                                              format: int32
                                                              type: integer
                                                            path:
                                                              type: string
                                                          required:
                                                            - key
                                                            - path
                                                          type: object
                                                        type: array
                                                        x-kubernetes-list-type: atomic
                                                      name:
                                                        default: ""
                                                        type: string
                                                      optional:
                                                        type: boolean
                                                    type: object
                                                    x-kubernetes-map-type: atomic
                                                  serviceAccountToken:
                                                    properties:
                                                      audience:
                                                        type: string
                                                      expirationSeconds:
                                                        format: int64
                                                        type: integer
                                                      path:
                                                        type: string
                                                    required:
                                                      - path
                                                    type: object
                                                type: object
                                              type: array
                                              x-kubernetes-list-type: atomic
                                          type: object
                                        quobyte:
                                          properties:
                                            group:
                                              type: string
                                            readOnly:
                                              type: boolean
                                            registry:
                                              type: string
                                            tenant:
                                              type: string
                                            user:
                                              type: string
                                            volume:
                                              type: string
                                          required:
                                            - registry
                                            - volume
                                          type: object
                                        rbd:
                                          properties:
                                            fsType:
                                              type: string
                                            image:
                                              type: string
                                            keyring:
                                              default: /etc/ceph/keyring
                                              type: string
                                            monitors:
                                              items:
                                                type: string
                                              type: array
                                              x-kubernetes-list-type: atomic
                                            pool:
                                              default: rbd
                                              type: string
                                            readOnly:
                                              type: boolean
                                            secretRef:
                                              properties:
                                                name:
                                                  default: ""
                                                  type: string
                                              type: object
                                              x-kubernetes-map-type: atomic
                                            user:
                                              default: admin
                                              type: string
                                          required:
                                            - image
                                            - monitors
                                          type: object
                                        scaleIO:
                                          properties:
                                            fsType:
                                              default: xfs
                                              type: string
                                            gateway:
                                              type: string
                                            protectionDomain:
                                              type: string
                                            readOnly:
                                              type: boolean
                                            secretRef:
                                              properties:
                                                name:
                                                  default: ""
                                                  type: string
                                              type: object
                                              x-kubernetes-map-type: atomic
                                            sslEnabled:
                                              type: boolean
                                            storageMode:
                                              default: ThinProvisioned
                                              type: string
                                            storagePool:
                                              type: string
                                            system:
                                              type: string
                                            volumeName:
                                              type: string
                                          required:
                                            - gateway
                                            - secretRef
                                            - system
                                          type: object
                                        secret:
                                          properties:
                                            defaultMode:
                                              format: int32
                                              type: integer
                                            items:
                                              items:
                                                properties:
                                                  key:
                                                    type: string
                                                  mode:
                                                    format: int32
                                                    type: integer
                                                  path:
                                                    type: string
                                                required:
                                                  - key
                                                  - path
                                                type: object
                                              type: array
                                              x-kubernetes-list-type: atomic
                                            optional:
                                              type: boolean
                                            secretName:
                                              type: string
                                          type: object
                                        storageos:
                                          properties:
                                            fsType:
                                              type: string
                                            readOnly:
                                              type: boolean
                                            secretRef:
                                              properties:
                                                name:
                                                  default: ""
                                                  type: string
                                              type: object
                                              x-kubernetes-map-type: atomic
                                            volumeName:
                                              type: string
                                            volumeNamespace:
                                              type: string
                                          type: object
                                        vsphereVolume:
                                          properties:
                                            fsType:
                                              type: string
                                            storagePolicyID:
                                              type: string
                                            storagePolicyName:
                                              type: string
                                            volumePath:
                                              type: string
                                          required:
                                            - volumePath
                                          type: object
                                      required:
                                        - name
                                      type: object
                                    type: array
                                type: object
                              templateType:
                                type: string
                              timeChaos:
                                properties:
                                  clockIds:
                                    items:
                                      type: string
                                    type: array
                                  containerNames:
                                    items:
                                      type: string
                                    type: array
                                  duration:
                                    type: string
                                  mode:
                                    enum:
                                      - one
                                      - all
                                      - fixed
                                      - fixed-percent
                                      - random-max-percent
                                    type: string
                                  remoteCluster:
                                    type: string
                                  selector:
                                    properties:
                                      annotationSelectors:
                                        additionalProperties:
                                          type: string
                                        type: object
                                      expressionSelectors:
                                        items:
                                          properties:
                                            key:
                                              type: string
                                            operator:
                                              type: string
                                            values:
                                              items:
                                                type: string
                                              type: array
                                              x-kubernetes-list-type: atomic
                                          required:
                                            - key
                                            - operator
                                          type: object
                                        type: array
                                      fieldSelectors:
                                        additionalProperties:
                                          type: string
                                        type: object
                                      labelSelectors:
                                        additionalProperties:
                                          type: string
                                        type: object
                                      namespaces:
                                        items:
                                          type: string
                                        type: array
                                      nodeSelectors:
                                        additionalProperties:
                                          type: string
                                        type: object
                                      nodes:
                                        items:
                                          type: string
                                        type: array
                                      podPhaseSelectors:
                                        items:
                                          type: string
                                        type: array
                                      pods:
                                        additionalProperties:
                                          items:
                                            type: string
                                          type: array
                                        type: object
                                    type: object
                                  timeOffset:
                                    type: string
                                  value:
                                    type: string
                                required:
                                  - mode
                                  - selector
                                  - timeOffset
                                type: object
                            required:
                              - name
                              - templateType
                            type: object
                          type: array
                      required:
                        - entry
                        - templates
                      type: object
                  required:
                    - schedule
                    - type
                  type: object
                startTime:
                  format: date-time
                  type: string
                statusCheck:
                  properties:
                    duration:
                      type: string
                    failureThreshold:
                      default: 3
                      minimum: 1
                      type: integer
                    http:
                      properties:
                        body:
                          type: string
                        criteria:
                          properties:
                            statusCode:
                              type: string
                          required:
                            - statusCode
                          type: object
                        headers:
                          additionalProperties:
                            items:
                              type: string
                            type: array
                          type: object
                        method:
                          default: GET
                          enum:
                            - GET
                            - POST
                          type: string
                        url:
                          type: string
                      required:
                        - criteria
                        - url
                      type: object
                    intervalSeconds:
                      default: 10
                      minimum: 1
                      type: integer
                    mode:
                      enum:
                        - Synchronous
                        - Continuous
                      type: string
                    recordsHistoryLimit:
                      default: 100
                      maximum: 1000
                      minimum: 1
                      type: integer
                    successThreshold:
                      default: 1
                      minimum: 1
                      type: integer
                    timeoutSeconds:
                      default: 1
                      minimum: 1
                      type: integer
                    type:
                      default: HTTP
                      enum:
                        - HTTP
                      type: string
                  required:
                    - type
                  type: object
                stressChaos:
                  properties:
                    containerNames:
                      items:
                        type: string
                      type: array
                    duration:
                      type: string
                    mode:
                      enum:
                        - one
                        - all
                        - fixed
                        - fixed-percent
                        - random-max-percent
                      type: string
                    remoteCluster:
                      type: string
                    selector:
                      properties:
                        annotationSelectors:
                          additionalProperties:
                            type: string
                          type: object
                        expressionSelectors:
                          items:
                            properties:
                              key:
                                type: string
                              operator:
                                type: string
                              values:
                                items:
                                  type: string
                                type: array
                                x-kubernetes-list-type: atomic
                            required:
                              - key
                              - operator
                            type: object
                          type: array
                        fieldSelectors:
                          additionalProperties:
                            type: string
                          type: object
                        labelSelectors:
                          additionalProperties:
                            type: string
                          type: object
                        namespaces:
                          items:
                            type: string
                          type: array
                        nodeSelectors:
                          additionalProperties:
                            type: string
                          type: object
                        nodes:
                          items:
                            type: string
                          type: array
                        podPhaseSelectors:
                          items:
                            type: string
                          type: array
                        pods:
                          additionalProperties:
                            items:
                              type: string
                            type: array
                          type: object
                      type: object
                    stressngStressors:
                      type: string
                    stressors:
                      properties:
                        cpu:
                          properties:
                            load:
                              maximum: 100
                              minimum: 0
                              type: integer
                            options:
                              items:
                                type: string
                              type: array
                            workers:
                              maximum: 8192
                              type: integer
                          required:
                            - workers
                          type: object
                        memory:
                          properties:
                            oomScoreAdj:
                              default: 0
                              maximum: 1000
                              minimum: -1000
                              type: integer
                            options:
                              items:
                                type: string
                              type: array
                            size:
                              type: string
                            workers:
                              maximum: 8192
                              type: integer
                          required:
                            - workers
                          type: object
                      type: object
                    value:
                      type: string
                  required:
                    - mode
                    - selector
                  type: object
                task:
                  properties:
                    container:
                      properties:
                        args:
                          items:
                            type: string
                          type: array
                          x-kubernetes-list-type: atomic
                        command:
                          items:
                            type: string
                          type: array
                          x-kubernetes-list-type: atomic
                        env:
                          items:
                            properties:
                              name:
                                type: string
                              value:
                                type: string
                              valueFrom:
                                properties:
                                  configMapKeyRef:
                                    properties:
                                      key:
                                        type: string
                                      name:
                                        default: ""
                                        type: string
                                      optional:
                                        type: boolean
                                    required:
                                      - key
                                    type: object
                                    x-kubernetes-map-type: atomic
                                  fieldRef:
                                    properties:
                                      apiVersion:
                                        type: string
                                      fieldPath:
                                        type: string
                                    required:
                                      - fieldPath
                                    type: object
                                    x-kubernetes-map-type: atomic
                                  fileKeyRef:
                                    properties:
                                      key:
                                        type: string
                                      optional:
                                        default: false
                                        type: boolean
                                      path:
                                        type: string
                                      volumeName:
                                        type: string
                                    required:
                                      - key
                                      - path
                                      - volumeName
                                    type: object
                                    x-kubernetes-map-type: atomic
                                  resourceFieldRef:
                                    properties:
                                      containerName:
                                        type: string
                                      divisor:
                                        anyOf:
                                          - type: integer
                                          - type: string
                                        pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                                        x-kubernetes-int-or-string: true
                                      resource:
                                        type: string
                                    required:
                                      - resource
                                    type: object
                                    x-kubernetes-map-type: atomic
                                  secretKeyRef:
                                    properties:
                                      key:
                                        type: string
                                      name:
                                        default: ""
                                        type: string
                                      optional:
                                        type: boolean
                                    required:
                                      - key
                                    type: object
                                    x-kubernetes-map-type: atomic
                                type: object
                            required:
                              - name
                            type: object
                          type: array
                          x-kubernetes-list-map-keys:
                            - name
                          x-kubernetes-list-type: map
                        envFrom:
                          items:
                            properties:
                              configMapRef:
                                properties:
                                  name:
                                    default: ""
                                    type: string
                                  optional:
                                    type: boolean
                                type: object
                                x-kubernetes-map-type: atomic
                              prefix:
                                type: string
                              secretRef:
                                properties:
                                  name:
                                    default: ""
                                    type: string
                                  optional:
                                    type: boolean
                                type: object
                                x-kubernetes-map-type: atomic
                            type: object
                          type: array
                          x-kubernetes-list-type: atomic
                        image:
                          type: string
                        imagePullPolicy:
                          type: string
                        lifecycle:
                          properties:
                            postStart:
                              properties:
                                exec:
                                  properties:
                                    command:
                                      items:
                                        type: string
                                      type: array
                                      x-kubernetes-list-type: atomic
                                  type: object
                                httpGet:
                                  properties:
                                    host:
                                      type: string
                                    httpHeaders:
                                      items:
                                        properties:
                                          name:
                                            type: string
                                          value:
                                            type: string
                                        required:
                                          - name
                                          - value
                                        type: object
                                      type: array
                                      x-kubernetes-list-type: atomic
                                    path:
                                      type: string
                                    port:
                                      anyOf:
                                        - type: integer
                                        - type: string
                                      x-kubernetes-int-or-string: true
                                    scheme:
                                      type: string
                                  required:
                                    - port
                                  type: object
                                sleep:
                                  properties:
                                    seconds:
                                      format: int64
                                      type: integer
                                  required:
                                    - seconds
                                  type: object
                                tcpSocket:
                                  properties:
                                    host:
                                      type: string
                                    port:
                                      anyOf:
                                        - type: integer
                                        - type: string
                                      x-kubernetes-int-or-string: true
                                  required:
                                    - port
                                  type: object
                              type: object
                            preStop:
                              properties:
                                exec:
                                  properties:
                                    command:
                                      items:
                                        type: string
                                      type: array
                                      x-kubernetes-list-type: atomic
                                  type: object
                                httpGet:
                                  properties:
                                    host:
                                      type: string
                                    httpHeaders:
                                      items:
                                        properties:
                                          name:
                                            type: string
                                          value:
                                            type: string
                                        required:
                                          - name
                                          - value
                                        type: object
                                      type: array
                                      x-kubernetes-list-type: atomic
                                    path:
                                      type: string
                                    port:
                                      anyOf:
                                        - type: integer
                                        - type: string
                                      x-kubernetes-int-or-string: true
                                    scheme:
                                      type: string
                                  required:
                                    - port
                                  type: object
                                sleep:
                                  properties:
                                    seconds:
                                      format: int64
                                      type: integer
                                  required:
                                    - seconds
                                  type: object
                                tcpSocket:
                                  properties:
                                    host:
                                      type: string
                                    port:
                                      anyOf:
                                        - type: integer
                                        - type: string
                                      x-kubernetes-int-or-string: true
                                  required:
                                    - port
                                  type: object
                              type: object
                            stopSignal:
                              type: string
                          type: object
                        livenessProbe:
                          properties:
                            exec:
                              properties:
                                command:
                                  items:
                                    type: string
                                  type: array
                                  x-kubernetes-list-type: atomic
                              type: object
                            failureThreshold:
                              format: int32
                              type: integer
                            grpc:
                              properties:
                                port:
                                  format: int32
                                  type: integer
                                service:
                                  default: ""
                                  type: string
                              required:
                                - port
                              type: object
                            httpGet:
                              properties:
                                host:
                                  type: string
                                httpHeaders:
                                  items:
                                    properties:
                                      name:
                                        type: string
                                      value:
                                        type: string
                                    required:
                                      - name
                                      - value
                                    type: object
                                  type: array
                                  x-kubernetes-list-type: atomic
                                path:
                                  type: string
                                port:
                                  anyOf:
                                    - type: integer
                                    - type: string
                                  x-kubernetes-int-or-string: true
                                scheme:
                                  type: string
                              required:
                                - port
                              type: object
                            initialDelaySeconds:
                              format: int32
                              type: integer
                            periodSeconds:
                              format: int32
                              type: integer
                            successThreshold:
                              format: int32
                              type: integer
                            tcpSocket:
                              properties:
                                host:
                                  type: string
                                port:
                                  anyOf:
                                    - type: integer
                                    - type: string
                                  x-kubernetes-int-or-string: true
                              required:
                                - port
                              type: object
                            terminationGracePeriodSeconds:
                              format: int64
                              type: integer
                            timeoutSeconds:
                              format: int32
                              type: integer
                          type: object
                        name:
                          type: string
                        ports:
                          items:
                            properties:
                              containerPort:
                                format: int32
                                type: integer
                              hostIP:
                                type: string
                              hostPort:
                                format: int32
                                type: integer
                              name:
                                type: string
                              protocol:
                                default: TCP
                                type: string
                            required:
                              - containerPort
                            type: object
                          type: array
                          x-kubernetes-list-map-keys:
                            - containerPort
                            - protocol
                          x-kubernetes-list-type: map
                        readinessProbe:
                          properties:
                            exec:
                              properties:
                                command:
                                  items:
                                    type: string
                                  type: array
                                  x-kubernetes-list-type: atomic
                              type: object
                            failureThreshold:
                              format: int32
                              type: integer
                            grpc:
                              properties:
                                port:
                                  format: int32
                                  type: integer
                                service:
                                  default: ""
                                  type: string
                              required:
                                - port
                              type: object
                            httpGet:
                              properties:
                                host:
                                  type: string
                                httpHeaders:
                                  items:
                                    properties:
                                      name:
                                        type: string
                                      value:
                                        type: string
                                    required:
                                      - name
                                      - value
                                    type: object
                                  type: array
                                  x-kubernetes-list-type: atomic
                                path:
                                  type: string
                                port:
                                  anyOf:
                                    - type: integer
                                    - type: string
                                  x-kubernetes-int-or-string: true
                                scheme:
                                  type: string
                              required:
                                - port
                              type: object
                            initialDelaySeconds:
                              format: int32
                              type: integer
                            periodSeconds:
                              format: int32
                              type: integer
                            successThreshold:
                              format: int32
                              type: integer
                            tcpSocket:
                              properties:
                                host:
                                  type: string
                                port:
                                  anyOf:
                                    - type: integer
                                    - type: string
                                  x-kubernetes-int-or-string: true
                              required:
                                - port
                              type: object
                            terminationGracePeriodSeconds:
                              format: int64
                              type: integer
                            timeoutSeconds:
                              format: int32
                              type: integer
                          type: object
                        resizePolicy:
                          items:
                            properties:
                              resourceName:
                                type: string
                              restartPolicy:
                                type: string
                            required:
                              - resourceName
                              - restartPolicy
                            type: object
                          type: array
                          x-kubernetes-list-type: atomic
                        resources:
                          properties:
                            claims:
                              items:
                                properties:
                                  name:
                                    type: string
                                  request:
                                    type: string
                                required:
                                  - name
                                type: object
                              type: array
                              x-kubernetes-list-map-keys:
                                - name
                              x-kubernetes-list-type: map
                            limits:
                              additionalProperties:
                                anyOf:
                                  - type: integer
                                  - type: string
                                pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                                x-kubernetes-int-or-string: true
                              type: object
                            requests:
                              additionalProperties:
                                anyOf:
                                  - type: integer
                                  - type: string
                                pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                                x-kubernetes-int-or-string: true
                              type: object
                          type: object
                        restartPolicy:
                          type: string
                        restartPolicyRules:
                          items:
                            properties:
                              action:
                                type: string
                              exitCodes:
                                properties:
                                  operator:
                                    type: string
                                  values:
                                    items:
                                      format: int32
                                      type: integer
                                    type: array
                                    x-kubernetes-list-type: set
                                required:
                                  - operator
                                type: object
                            required:
                              - action
                            type: object
                          type: array
                          x-kubernetes-list-type: atomic
                        securityContext:
                          properties:
                            allowPrivilegeEscalation:
                              type: boolean
                            appArmorProfile:
                              properties:
                                localhostProfile:
                                  type: string
                                type:
                                  type: string
                              required:
                                - type
                              type: object
                            capabilities:
                              properties:
                                add:
                                  items:
                                    type: string
                                  type: array
                                  x-kubernetes-list-type: atomic
                                drop:
                                  items:
                                    type: string
                                  type: array
                                  x-kubernetes-list-type: atomic
                              type: object
                            privileged:
                              type: boolean
                            procMount:
                              type: string
                            readOnlyRootFilesystem:
                              type: boolean
                            runAsGroup:
                              format: int64
                              type: integer
                            runAsNonRoot:
                              type: boolean
                            runAsUser:
                              format: int64
                              type: integer
                            seLinuxOptions:
                              properties:
                                level:
                                  type: string
                                role:
                                  type: string
                                type:
                                  type: string
                                user:
                                  type: string
                              type: object
                            seccompProfile:
                              properties:
                                localhostProfile:
                                  type: string
                                type:
                                  type: string
                              required:
                                - type
                              type: object
                            windowsOptions:
                              properties:
                                gmsaCredentialSpec:
                                  type: string
                                gmsaCredentialSpecName:
                                  type: string
                                hostProcess:
                                  type: boolean
                                runAsUserName:
                                  type: string
                              type: object
                          type: object
                        startupProbe:
                          properties:
                            exec:
                              properties:
                                command:
                                  items:
                                    type: string
                                  type: array
                                  x-kubernetes-list-type: atomic
                              type: object
                            failureThreshold:
                              format: int32
                              type: integer
                            grpc:
                              properties:
                                port:
                                  format: int32
                                  type: integer
                                service:
                                  default: ""
                                  type: string
                              required:
                                - port
                              type: object
                            httpGet:
                              properties:
                                host:
                                  type: string
                                httpHeaders:
                                  items:
                                    properties:
                                      name:
                                        type: string
                                      value:
                                        type: string
                                    required:
                                      - name
                                      - value
                                    type: object
                                  type: array
                                  x-kubernetes-list-type: atomic
                                path:
                                  type: string
                                port:
                                  anyOf:
                                    - type: integer
                                    - type: string
                                  x-kubernetes-int-or-string: true
                                scheme:
                                  type: string
                              required:
                                - port
                              type: object
                            initialDelaySeconds:
                              format: int32
                              type: integer
                            periodSeconds:
                              format: int32
                              type: integer
                            successThreshold:
                              format: int32
                              type: integer
                            tcpSocket:
                              properties:
                                host:
                                  type: string
                                port:
                                  anyOf:
                                    - type: integer
                                    - type: string
                                  x-kubernetes-int-or-string: true
                              required:
                                - port
                              type: object
                            terminationGracePeriodSeconds:
                              format: int64
                              type: integer
                            timeoutSeconds:
                              format: int32
                              type: integer
                          type: object
                        stdin:
                          type: boolean
                        stdinOnce:
                          type: boolean
                        terminationMessagePath:
                          type: string
                        terminationMessagePolicy:
                          type: string
                        tty:
                          type: boolean
                        volumeDevices:
                          items:
                            properties:
                              devicePath:
                                type: string
                              name:
                                type: string
                            required:
                              - devicePath
                              - name
                            type: object
                          type: array
                          x-kubernetes-list-map-keys:
                            - devicePath
                          x-kubernetes-list-type: map
                        volumeMounts:
                          items:
                            properties:
                              mountPath:
                                type: string
                              mountPropagation:
                                type: string
                              name:
                                type: string
                              readOnly:
                                type: boolean
                              recursiveReadOnly:
                                type: string
                              subPath:
                                type: string
                              subPathExpr:
                                type: string
                            required:
                              - mountPath
                              - name
                            type: object
                          type: array
                          x-kubernetes-list-map-keys:
                            - mountPath
                          x-kubernetes-list-type: map
                        workingDir:
                          type: string
                      required:
                        - name
                      type: object
                    labels:
                      additionalProperties:
                        type: string
                      type: object
                    volumes:
                      items:
                        properties:
                          awsElasticBlockStore:
                            properties:
                              fsType:
                                type: string
                              partition:
                                format: int32
                                type: integer
                              readOnly:
                                type: boolean
                              volumeID:
                                type: string
                            required:
                              - volumeID
                            type: object
                          azureDisk:
                            properties:
                              cachingMode:
                                type: string
                              diskName:
                                type: string
                              diskURI:
                                type: string
                              fsType:
                                default: ext4
                                type: string
                              kind:
                                type: string
                              readOnly:
                                default: false
                                type: boolean
                            required:
                              - diskName
                              - diskURI
                            type: object
                          azureFile:
                            properties:
                              readOnly:
                                type: boolean
                              secretName:
                                type: string
                              shareName:
                                type: string
                            required:
                              - secretName
                              - shareName
                            type: object
                          cephfs:
                            properties:
                              monitors:
                                items:
                                  type: string
                                type: array
                                x-kubernetes-list-type: atomic
                              path:
                                type: string
                              readOnly:
                                type: boolean
                              secretFile:
                                type: string
                              secretRef:
                                properties:
                                  name:
                                    default: ""
                                    type: string
                                type: object
                                x-kubernetes-map-type: atomic
                              user:
                                type: string
                            required:
                              - monitors
                            type: object
                          cinder:
                            properties:
                              fsType:
                                type: string
                              readOnly:
                                type: boolean
                              secretRef:
                                properties:
                                  name:
                                    default: ""
                                    type: string
                                type: object
                                x-kubernetes-map-type: atomic
                              volumeID:
                                type: string
                            required:
                              - volumeID
                            type: object
                          configMap:
                            properties:
                              defaultMode:
                                format: int32
                                type: integer
                              items:
                                items:
                                  properties:
                                    key:
                                      type: string
                                    mode:
                                      format: int32
                                      type: integer
                                    path:
                                      type: string
                                  required:
                                    - key
                                    - path
                                  type: object
                                type: array
                                x-kubernetes-list-type: atomic
                              name:
                                default: ""
                                type: string
                              optional:
                                type: boolean
                            type: object
                            x-kubernetes-map-type: atomic
                          csi:
                            properties:
                              driver:
                                type: string
                              fsType:
                                type: string
                              nodePublishSecretRef:
                                properties:
                                  name:
                                    default: ""
                                    type: string
                                type: object
                                x-kubernetes-map-type: atomic
                              readOnly:
                                type: boolean
                              volumeAttributes:
                                additionalProperties:
                                  type: string
                                type: object
                            required:
                              - driver
                            type: object
                          downwardAPI:
                            properties:
                              defaultMode:
                                format: int32
                                type: integer
                              items:
                                items:
                                  properties:
                                    fieldRef:
                                      properties:
                                        apiVersion:
                                          type: string
                                        fieldPath:
                                          type: string
                                      required:
                                        - fieldPath
                                      type: object
                                      x-kubernetes-map-type: atomic
                                    mode:
                                      format: int32
                                      type: integer
                                    path:
                                      type: string
                                    resourceFieldRef:
                                      properties:
                                        containerName:
                                          type: string
                                        divisor:
                                          anyOf:
                                            - type: integer
                                            - type: string
                                          pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                                          x-kubernetes-int-or-string: true
                                        resource:
                                          type: string
                                      required:
                                        - resource
                                      type: object
                                      x-kubernetes-map-type: atomic
                                  required:
                                    - path
                                  type: object
                                type: array
                                x-kubernetes-list-type: atomic
                            type: object
                          emptyDir:
                            properties:
                              medium:
                                type: string
                              sizeLimit:
                                anyOf:
                                  - type: integer
                                  - type: string
                                pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                                x-kubernetes-int-or-string: true
                            type: object
                          ephemeral:
                            properties:
                              volumeClaimTemplate:
                                properties:
                                  metadata:
                                    type: object
                                  spec:
                                    properties:
                                      accessModes:
                                        items:
                                          type: string
                                        type: array
                                        x-kubernetes-list-type: atomic
                                      dataSource:
                                        properties:
                                          apiGroup:
                                            type: string
                                          kind:
                                            type: string
                                          name:
                                            type: string
                                        required:
                                          - kind
                                          - name
                                        type: object
                                        x-kubernetes-map-type: atomic
                                      dataSourceRef:
                                        properties:
                                          apiGroup:
                                            type: string
                                          kind:
                                            type: string
                                          name:
                                            type: string
                                          namespace:
                                            type: string
                                        required:
                                          - kind
                                          - name
                                        type: object
                                      resources:
                                        properties:
                                          limits:
                                            additionalProperties:
                                              anyOf:
                                                - type: integer
                                                - type: string
                                              pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                                              x-kubernetes-int-or-string: true
                                            type: object
                                          requests:
                                            additionalProperties:
                                              anyOf:
                                                - type: integer
                                                - type: string
                                              pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                                              x-kubernetes-int-or-string: true
                                            type: object
                                        type: object
                                      selector:
                                        properties:
                                          matchExpressions:
                                            items:
                                              properties:
                                                key:
                                                  type: string
                                                operator:
                                                  type: string
                                                values:
                                                  items:
                                                    type: string
                                                  type: array
                                                  x-kubernetes-list-type: atomic
                                              required:
                                                - key
                                                - operator
                                              type: object
                                            type: array
                                            x-kubernetes-list-type: atomic
                                          matchLabels:
                                            additionalProperties:
                                              type: string
                                            type: object
                                        type: object
                                        x-kubernetes-map-type: atomic
                                      storageClassName:
                                        type: string
                                      volumeAttributesClassName:
                                        type: string
                                      volumeMode:
                                        type: string
                                      volumeName:
                                        type: string
                                    type: object
                                required:
                                  - spec
                                type: object
                            type: object
                          fc:
                            properties:
                              fsType:
                                type: string
                              lun:
                                format: int32
                                type: integer
                              readOnly:
                                type: boolean
                              targetWWNs:
                                items:
                                  type: string
                                type: array
                                x-kubernetes-list-type: atomic
                              wwids:
                                items:
                                  type: string
                                type: array
                                x-kubernetes-list-type: atomic
                            type: object
                          flexVolume:
                            properties:
                              driver:
                                type: string
                              fsType:
                                type: string
                              options:
                                additionalProperties:
                                  type: string
                                type: object
                              readOnly:
                                type: boolean
                              secretRef:
                                properties:
                                  name:
                                    default: ""
                                    type: string
                                type: object
                                x-kubernetes-map-type: atomic
                            required:
                              - driver
                            type: object
                          flocker:
                            properties:
                              datasetName:
                                type: string
                              datasetUUID:
                                type: string
                            type: object
                          gcePersistentDisk:
                            properties:
                              fsType:
                                type: string
                              partition:
                                format: int32
                                type: integer
                              pdName:
                                type: string
                              readOnly:
                                type: boolean
                            required:
                              - pdName
                            type: object
                          gitRepo:
                            properties:
                              directory:
                                type: string
                              repository:
                                type: string
                              revision:
                                type: string
                            required:
                              - repository
                            type: object
                          glusterfs:
                            properties:
                              endpoints:
                                type: string
                              path:
                                type: string
                              readOnly:
                                type: boolean
                            required:
                              - endpoints
                              - path
                            type: object
                          hostPath:
                            properties:
                              path:
                                type: string
                              type:
                                type: string
                            required:
                              - path
                            type: object
                          image:
                            properties:
                              pullPolicy:
                                type: string
                              reference:
                                type: string
                            type: object
                          iscsi:
                            properties:
                              chapAuthDiscovery:
                                type: boolean
                              chapAuthSession:
                                type: boolean
                              fsType:
                                type: string
                              initiatorName:
                                type: string
                              iqn:
                                type: string
                              iscsiInterface:
                                default: default
                                type: string
                              lun:
                                format: int32
                                type: integer
                              portals:
                                items:
                                  type: string
                                type: array
                                x-kubernetes-list-type: atomic
                              readOnly:
                                type: boolean
                              secretRef:
                                properties:
                                  name:
                                    default: ""
                                    type: string
                                type: object
                                x-kubernetes-map-type: atomic
                              targetPortal:
                                type: string
                            required:
                              - iqn
                              - lun
                              - targetPortal
                            type: object
                          name:
                            type: string
                          nfs:
                            properties:
                              path:
                                type: string
                              readOnly:
                                type: boolean
                              server:
                                type: string
                            required:
                              - path
                              - server
                            type: object
                          persistentVolumeClaim:
                            properties:
                              claimName:
                                type: string
                              readOnly:
                                type: boolean
                            required:
                              - claimName
                            type: object
                          photonPersistentDisk:
                            properties:
                              fsType:
                                type: string
                              pdID:
                                type: string
                            required:
                              - pdID
                            type: object
                          portworxVolume:
                            properties:
                              fsType:
                                type: string
                              readOnly:
                                type: boolean
                              volumeID:
                                type: string
                            required:
                              - volumeID
                            type: object
                          projected:
                            properties:
                              defaultMode:
                                format: int32
                                type: integer
                              sources:
                                items:
                                  properties:
                                    clusterTrustBundle:
                                      properties:
                                        labelSelector:
                                          properties:
                                            matchExpressions:
                                              items:
                                                properties:
                                                  key:
                                                    type: string
                                                  operator:
                                                    type: string
                                                  values:
                                                    items:
                                                      type: string
                                                    type: array
                                                    x-kubernetes-list-type: atomic
                                                required:
                                                  - key
                                                  - operator
                                                type: object
                                              type: array
                                              x-kubernetes-list-type: atomic
                                            matchLabels:
                                              additionalProperties:
                                                type: string
                                              type: object
                                          type: object
                                          x-kubernetes-map-type: atomic
                                        name:
                                          type: string
                                        optional:
                                          type: boolean
                                        path:
                                          type: string
                                        signerName:
                                          type: string
                                      required:
                                        - path
                                      type: object
                                    configMap:
                                      properties:
                                        items:
                                          items:
                                            properties:
                                              key:
                                                type: string
                                              mode:
                                                format: int32
                                                type: integer
                                              path:
                                                type: string
                                            required:
                                              - key
                                              - path
                                            type: object
                                          type: array
                                          x-kubernetes-list-type: atomic
                                        name:
                                          default: ""
                                          type: string
                                        optional:
                                          type: boolean
                                      type: object
                                      x-kubernetes-map-type: atomic
                                    downwardAPI:
                                      properties:
                                        items:
                                          items:
                                            properties:
                                              fieldRef:
                                                properties:
                                                  apiVersion:
                                                    type: string
                                                  fieldPath:
                                                    type: string
                                                required:
                                                  - fieldPath
                                                type: object
                                                x-kubernetes-map-type: atomic
                                              mode:
                                                format: int32
                                                type: integer
                                              path:
                                                type: string
                                              resourceFieldRef:
                                                properties:
                                                  containerName:
                                                    type: string
                                                  divisor:
                                                    anyOf:
                                                      - type: integer
                                                      - type: string
                                                    pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                                                    x-kubernetes-int-or-string: true
                                                  resource:
                                                    type: string
                                                required:
                                                  - resource
                                                type: object
                                                x-kubernetes-map-type: atomic
                                            required:
                                              - path
                                            type: object
                                          type: array
                                          x-kubernetes-list-type: atomic
                                      type: object
                                    podCertificate:
                                      properties:
                                        certificateChainPath:
                                          type: string
                                        credentialBundlePath:
                                          type: string
                                        keyPath:
                                          type: string
                                        keyType:
                                          type: string
                                        maxExpirationSeconds:
                                          format: int32
                                          type: integer
                                        signerName:
                                          type: string
                                        userAnnotations:
                                          additionalProperties:
                                            type: string
                                          type: object
                                      required:
                                        - keyType
                                        - signerName
                                      type: object
                                    secret:
                                      properties:
                                        items:
                                          items:
                                            properties:
                                              key:
                                                type: string
                                              mode:
                                                format: int32
                                                type: integer
                                              path:
                                                type: string
                                            required:
                                              - key
                                              - path
                                            type: object
                                          type: array
                                          x-kubernetes-list-type: atomic
                                        name:
                                          default: ""
                                          type: string
                                        optional:
                                          type: boolean
                                      type: object
                                      x-kubernetes-map-type: atomic
                                    serviceAccountToken:
                                      properties:
                                        audience:
                                          type: string
                                        expirationSeconds:
                                          format: int64
                                          type: integer
                                        path:
                                          type: string
                                      required:
                                        - path
                                      type: object
                                  type: object
                                type: array
                                x-kubernetes-list-type: atomic
                            type: object
                          quobyte:
                            properties:
                              group:
                                type: string
                              readOnly:
                                type: boolean
                              registry:
                                type: string
                              tenant:
                                type: string
                              user:
                                type: string
                              volume:
                                type: string
                            required:
                              - registry
                              - volume
                            type: object
                          rbd:
                            properties:
                              fsType:
                                type: string
                              image:
                                type: string
                              keyring:
                                default: /etc/ceph/keyring
                                type: string
                              monitors:
                                items:
                                  type: string
                                type: array
                                x-kubernetes-list-type: atomic
                              pool:
                                default: rbd
                                type: string
                              readOnly:
                                type: boolean
                              secretRef:
                                properties:
                                  name:
                                    default: ""
                                    type: string
                                type: object
                                x-kubernetes-map-type: atomic
                              user:
                                default: admin
                                type: string
                            required:
                              - image
                              - monitors
                            type: object
                          scaleIO:
                            properties:
                              fsType:
                                default: xfs
                                type: string
                              gateway:
                                type: string
                              protectionDomain:
                                type: string
                              readOnly:
                                type: boolean
                              secretRef:
                                properties:
                                  name:
                                    default: ""
                                    type: string
                                type: object
                                x-kubernetes-map-type: atomic
                              sslEnabled:
                                type: boolean
                              storageMode:
                                default: ThinProvisioned
                                type: string
                              storagePool:
                                type: string
                              system:
                                type: string
                              volumeName:
                                type: string
                            required:
                              - gateway
                              - secretRef
                              - system
                            type: object
                          secret:
                            properties:
                              defaultMode:
                                format: int32
                                type: integer
                              items:
                                items:
                                  properties:
                                    key:
                                      type: string
                                    mode:
                                      format: int32
                                      type: integer
                                    path:
                                      type: string
                                  required:
                                    - key
                                    - path
                                  type: object
                                type: array
                                x-kubernetes-list-type: atomic
                              optional:
                                type: boolean
                              secretName:
                                type: string
                            type: object
                          storageos:
                            properties:
                              fsType:
                                type: string
                              readOnly:
                                type: boolean
                              secretRef:
                                properties:
                                  name:
                                    default: ""
                                    type: string
                                type: object
                                x-kubernetes-map-type: atomic
                              volumeName:
                                type: string
                              volumeNamespace:
                                type: string
                            type: object
                          vsphereVolume:
                            properties:
                              fsType:
                                type: string
                              storagePolicyID:
                                type: string
                              storagePolicyName:
                                type: string
                              volumePath:
                                type: string
                            required:
                              - volumePath
                            type: object
                        required:
                          - name
                        type: object
                      type: array
                  type: object
                templateName:
                  type: string
                timeChaos:
                  properties:
                    clockIds:
                      items:
                        type: string
                      type: array
                    containerNames:
                      items:
                        type: string
                      type: array
                    duration:
                      type: string
                    mode:
                      enum:
                        - one
                        - all
                        - fixed
                        - fixed-percent
                        - random-max-percent
                      type: string
                    remoteCluster:
                      type: string
                    selector:
                      properties:
                        annotationSelectors:
                          additionalProperties:
                            type: string
                          type: object
                        expressionSelectors:
                          items:
                            properties:
                              key:
                                type: string
                              operator:
                                type: string
                              values:
                                items:
                                  type: string
                                type: array
                                x-kubernetes-list-type: atomic
                            required:
                              - key
                              - operator
                            type: object
                          type: array
                        fieldSelectors:
                          additionalProperties:
                            type: string
                          type: object
                        labelSelectors:
                          additionalProperties:
                            type: string
                          type: object
                        namespaces:
                          items:
                            type: string
                          type: array
                        nodeSelectors:
                          additionalProperties:
                            type: string
                          type: object
                        nodes:
                          items:
                            type: string
                          type: array
                        podPhaseSelectors:
                          items:
                            type: string
                          type: array
                        pods:
                          additionalProperties:
                            items:
                              type: string
                            type: array
                          type: object
                      type: object
                    timeOffset:
                      type: string
                    value:
                      type: string
                  required:
                    - mode
                    - selector
                    - timeOffset
                  type: object
                type:
                  type: string
                workflowName:
                  type: string
              required:
                - startTime
                - templateName
                - type
                - workflowName
              type: object
            status:
              properties:
                activeChildren:
                  items:
                    properties:
                      name:
                        default: ""
                        type: string
                    type: object
                    x-kubernetes-map-type: atomic
                  type: array
                chaosResource:
                  properties:
                    apiGroup:
                      type: string
                    kind:
                      type: string
                    name:
                      type: string
                  required:
                    - kind
                    - name
                  type: object
                  x-kubernetes-map-type: atomic
                conditionalBranchesStatus:
                  properties:
                    branches:
                      items:
                        properties:
                          evaluationResult:
                            type: string
                          target:
                            type: string
                        required:
                          - evaluationResult
                          - target
                        type: object
                      type: array
                    context:
                      items:
                        type: string
                      type: array
                  type: object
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
                      - reason
                      - status
                      - type
                    type: object
                  type: array
                finishedChildren:
                  items:
                    properties:
                      name:
                        default: ""
                        type: string
                    type: object
                    x-kubernetes-map-type: atomic
                  type: array
              type: object
          required:
            - spec
          type: object
      served: true
      storage: true
      subresources:
        status: {}
