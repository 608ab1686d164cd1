# From github.com/chaos-mesh/chaos-mesh 0.9.1-0.20260902003049-47411975a8cb, under the Apache License 2.0. Changed: it has no descriptions. `npm run definitions` writes it.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    controller-gen.kubebuilder.io/version: v0.18.0
  name: physicalmachines.chaos-mesh.org
spec:
  group: chaos-mesh.org
  names:
    kind: PhysicalMachine
    listKind: PhysicalMachineList
    plural: physicalmachines
    singular: physicalmachine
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
                address:
                  type: string
              required:
                - address
              type: object
          required:
            - spec
          type: object
      served: true
      storage: true
