# Ours: the Vitess operator's own definition is in no registry. Written from the published reference of its version 2.17,
# with the fields that this platform uses; it refuses all others, and what the reference says must not be.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: vitessclusters.planetscale.com
  annotations:
    rehearsal.omega.dev/written-from: Vitess operator 2.17
spec:
  group: planetscale.com
  scope: Namespaced
  names:
    kind: VitessCluster
    listKind: VitessClusterList
    plural: vitessclusters
    singular: vitesscluster
    shortNames: [vt]
  versions:
    - name: v2
      served: true
      storage: true
      subresources:
        status: {}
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
              required: [cells]
              properties:
                images:
                  type: object
                  properties:
                    vtctld: &text { type: string }
                    vtadmin: *text
                    vtorc: *text
                    vtgate: *text
                    vttablet: *text
                    vtbackup: *text
                    mysqldExporter: *text
                    mysqld:
                      description: One flavor alone.
                      type: object
                      minProperties: 1
                      maxProperties: 1
                      properties:
                        mysql80Compatible: *text
                backup:
                  type: object
                  required: [locations]
                  properties:
                    engine: { type: string, enum: [builtin, xtrabackup, mysqlshell] }
                    locations:
                      type: array
                      minItems: 1
                      maxItems: 16
                      items:
                        type: object
                        properties:
                          name: &dashedName
                            type: string
                            maxLength: 63
                            pattern: ^[A-Za-z0-9]([A-Za-z0-9-_.]*[A-Za-z0-9])?$
                          s3:
                            type: object
                            required: [region, bucket]
                            properties:
                              region: &someText { type: string, minLength: 1 }
                              bucket: *someText
                              endpoint: { type: string }
                              forcePathStyle: { type: boolean }
                              keyPrefix: { type: string, maxLength: 256, pattern: '^[^\r\n]*$' }
                              authSecret: &secretKey
                                type: object
                                required: [name, key]
                                properties: { name: *someText, key: *someText }
                          volume: { type: object, x-kubernetes-preserve-unknown-fields: true }
                        x-kubernetes-validations:
                          - rule: has(self.s3) != has(self.volume)
                            message: exactly one of s3 and volume
                    schedules:
                      type: array
                      maxItems: 64
                      x-kubernetes-list-type: map
                      x-kubernetes-list-map-keys: [name]
                      items:
                        type: object
                        required: [name, resources, strategies]
                        properties:
                          name:
                            type: string
                            minLength: 1
                            pattern: ^[A-Za-z0-9]([A-Za-z0-9-]*[A-Za-z0-9])?$
                          schedule: { type: string, pattern: '^(@\w+|\S+( \S+){4})$' }
                          frequency: { type: string }
                          backupMethod: { type: string, enum: [vtbackup, vtctldclient], default: vtbackup }
                          concurrencyPolicy: { type: string, enum: [Allow, Forbid], default: Forbid }
                          jobTimeoutMinute: { type: integer, format: int32, minimum: 0, default: 10 }
                          startingDeadlineSeconds: &count { type: integer, minimum: 0 }
                          successfulJobsHistoryLimit: *count
                          failedJobsHistoryLimit: *count
                          suspend: { type: boolean }
                          annotations: &texts { type: object, additionalProperties: { type: string } }
                          resources: &resources
                            type: object
                            properties:
                              requests: &quantities
                                type: object
                                additionalProperties:
                                  anyOf: [{ type: integer }, { type: string }]
                                  x-kubernetes-int-or-string: true
                                  pattern: ^[0-9]+(\.[0-9]+)?([numkMGTPE]|[KMGTPE]i)?$
                              limits: *quantities
                          strategies:
                            type: array
                            minItems: 1
                            maxItems: 1024
                            items:
                              type: object
                              required: [name]
                              properties:
                                name: *someText
                                scope: { type: string, enum: [Shard, Keyspace, Cluster] }
                                keyspace: { type: string }
                                shard: { type: string }
                                extraFlags: *texts
                              x-kubernetes-validations:
                                - rule: "has(self.scope) && self.scope == 'Cluster' || has(self.keyspace)"
                                  message: a keyspace, unless the scope is Cluster
                                - rule: "has(self.scope) && self.scope != 'Shard' || has(self.shard)"
                                  message: a shard, unless the scope is Keyspace or Cluster
                        x-kubernetes-validations:
                          - rule: has(self.schedule) != has(self.frequency)
                            message: exactly one of schedule and frequency
                    subcontroller:
                      type: object
                      properties: { serviceAccountName: { type: string } }
                globalLockserver:
                  type: object
                  properties:
                    cellInfoAddress: { type: string }
                    etcd:
                      type: object
                      properties:
                        image: { type: string }
                        createPDB: { type: boolean }
                        resources: *resources
                        dataVolumeClaimTemplate: &volumeClaim
                          type: object
                          required: [accessModes, resources]
                          properties:
                            accessModes:
                              type: array
                              minItems: 1
                              items:
                                type: string
                                enum: [ReadWriteOnce, ReadWriteOncePod]
                            resources: *resources
                            storageClassName: { type: string }
                        annotations: *texts
                        extraLabels: *texts
                        affinity: &anything { type: object, x-kubernetes-preserve-unknown-fields: true }
                vitessDashboard:
                  type: object
                  properties:
                    cells: { type: array, items: { type: string } }
                    replicas: &replicas { type: integer, format: int32, minimum: 0 }
                    resources: *resources
                    annotations: *texts
                    extraFlags: &flags
                      description: Without the dashes before a flag's name.
                      type: object
                      maxProperties: 256
                      additionalProperties: { type: string }
                cells:
                  type: array
                  maxItems: 64
                  x-kubernetes-list-type: map
                  x-kubernetes-list-map-keys: [name]
                  items:
                    type: object
                    required: [name]
                    properties:
                      name: &cellName
                        type: string
                        minLength: 1
                        maxLength: 63
                        pattern: ^[A-Za-z0-9]([_.A-Za-z0-9]*[A-Za-z0-9])?$
                      zone: { type: string }
                      gateway:
                        type: object
                        properties:
                          replicas: *replicas
                          resources: *resources
                          authentication:
                            type: object
                            properties:
                              static:
                                type: object
                                properties: { secret: *secretKey }
                          secureTransport:
                            type: object
                            properties:
                              required: { type: boolean }
                              tls:
                                type: object
                                required: [certSecret, keySecret]
                                properties:
                                  { certSecret: *secretKey, keySecret: *secretKey, clientCACertSecret: *secretKey }
                            x-kubernetes-validations:
                              - rule: "!has(self.required) || !self.required || has(self.tls)"
                                message: required transport security needs a certificate
                          extraFlags: *flags
                          annotations: *texts
                          extraLabels: *texts
                          extraVolumes: &volumes
                            type: array
                            items:
                              type: object
                              required: [name]
                              properties: { name: *someText }
                              x-kubernetes-preserve-unknown-fields: true
                          extraVolumeMounts: &volumeMounts
                            type: array
                            items:
                              type: object
                              required: [name, mountPath]
                              properties:
                                name: *someText
                                mountPath: *someText
                                subPath: { type: string }
                                readOnly: { type: boolean }
                          topologySpreadConstraints: &spread
                            type: array
                            items:
                              type: object
                              required: [maxSkew, topologyKey, whenUnsatisfiable]
                              properties:
                                maxSkew: { type: integer, minimum: 1 }
                                topologyKey: *someText
                                whenUnsatisfiable: { type: string, enum: [DoNotSchedule, ScheduleAnyway] }
                              x-kubernetes-preserve-unknown-fields: true
                          affinity: *anything
                          lifecycle: *anything
                          terminationGracePeriodSeconds: *count
                keyspaces:
                  type: array
                  maxItems: 1024
                  x-kubernetes-list-type: map
                  x-kubernetes-list-map-keys: [name]
                  items:
                    type: object
                    required: [name, partitionings]
                    properties:
                      name: *dashedName
                      databaseName: { type: string }
                      sidecarDbName: { type: string }
                      durabilityPolicy:
                        description: Of those that Vitess itself knows.
                        type: string
                        enum: [none, semi_sync, cross_cell]
                      turndownPolicy: { type: string, enum: [RequireIdle, Immediate] }
                      annotations: *texts
                      vitessOrchestrator:
                        type: object
                        properties:
                          { resources: *resources, extraFlags: *flags, annotations: *texts, extraLabels: *texts }
                      partitionings:
                        description: A second one while rows move to it.
                        type: array
                        minItems: 1
                        maxItems: 2
                        items:
                          type: object
                          required: [equal]
                          properties:
                            equal:
                              type: object
                              required: [parts, shardTemplate]
                              properties:
                                parts: { type: integer, format: int32, minimum: 1, maximum: 65536 }
                                hexWidth: { type: integer, format: int32, minimum: 0, maximum: 65536, default: 0 }
                                shardTemplate:
                                  type: object
                                  required: [databaseInitScriptSecret]
                                  properties:
                                    databaseInitScriptSecret: *secretKey
                                    annotations: *texts
                                    replication:
                                      type: object
                                      properties:
                                        initializeMaster: { type: boolean }
                                        initializeBackup: { type: boolean }
                                        recoverRestartedMaster: { type: boolean }
                                    tabletPools:
                                      type: array
                                      maxItems: 128
                                      x-kubernetes-list-type: map
                                      x-kubernetes-list-map-keys: [type, cell, name]
                                      items:
                                        type: object
                                        required: [cell, type, replicas, dataVolumeClaimTemplate, vttablet, mysqld]
                                        properties:
                                          cell: *cellName
                                          type: { type: string, enum: [replica, rdonly, externalrdonly] }
                                          name: { type: string, default: "", maxLength: 0 }
                                          replicas: *replicas
                                          backupLocationName: { type: string }
                                          dataVolumeClaimTemplate: *volumeClaim
                                          vttablet:
                                            type: object
                                            required: [resources]
                                            properties:
                                              resources: *resources
                                              extraFlags: *flags
                                              vtbackupExtraFlags: *flags
                                              lifecycle: *anything
                                              terminationGracePeriodSeconds: *count
                                          mysqld:
                                            type: object
                                            required: [resources]
                                            properties: { resources: *resources, configOverrides: { type: string } }
                                          mysqldExporter:
                                            type: object
                                            properties: { resources: *resources, extraFlags: *flags }
                                          annotations: *texts
                                          extraLabels: *texts
                                          extraVolumes: *volumes
                                          extraVolumeMounts: *volumeMounts
                                          topologySpreadConstraints: *spread
                                          affinity: *anything
                updateStrategy:
                  type: object
                  properties:
                    type: { type: string, enum: [External, Immediate] }
                    external:
                      type: object
                      properties:
                        allowResourceChanges: { type: array, items: { type: string, enum: [storage, cpu, memory] } }
            status:
              type: object
              properties:
                observedGeneration: { type: integer, format: int64 }
                gatewayServiceName: { type: string }
                globalLockserver:
                  type: object
                  properties:
                    etcd:
                      type: object
                      properties:
                        observedGeneration: { type: integer, format: int64 }
                        available: &condition { type: string, enum: ["True", "False", Unknown] }
                        clientServiceName: { type: string }
                vitessDashboard:
                  type: object
                  properties: { available: *condition, serviceName: { type: string } }
                cells:
                  type: object
                  additionalProperties:
                    type: object
                    properties: { gatewayAvailable: *condition, pendingChanges: { type: string } }
                keyspaces:
                  type: object
                  additionalProperties:
                    type: object
                    properties:
                      desiredShards: *count
                      shards: *count
                      readyShards: *count
                      updatedShards: *count
                      desiredTablets: *count
                      tablets: *count
                      readyTablets: *count
                      updatedTablets: *count
                      pendingChanges: { type: string }
                      cells: { type: array, items: { type: string } }
