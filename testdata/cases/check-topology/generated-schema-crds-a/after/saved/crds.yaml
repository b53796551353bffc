apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: kubeadmcontrolplanes.controlplane.cluster.x-k8s.io}
spec:
  group: controlplane.cluster.x-k8s.io
  names: {kind: KubeadmControlPlane, plural: kubeadmcontrolplanes}
  scope: Namespaced
  versions:
  - name: v1beta1
    served: true
    storage: true
    schema:
      openAPIV3Schema:
        type: object
        properties:
          spec:
            type: object
            x-kubernetes-preserve-unknown-fields: true
            properties:
              kubeadmConfigSpec:
                type: object
                x-kubernetes-preserve-unknown-fields: true
                properties:
                  files:
                    type: array
                    items:
                      type: object
                      required: [path]
                      properties:
                        path: {type: string, minLength: 1}
                        content: {type: string, minLength: 1}
  - {name: v1beta2, served: false, storage: false, schema: {openAPIV3Schema: {type: object}}}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: kubeadmconfigtemplates.bootstrap.cluster.x-k8s.io}
spec:
  group: bootstrap.cluster.x-k8s.io
  names: {kind: KubeadmConfigTemplate, plural: kubeadmconfigtemplates}
  scope: Namespaced
  versions:
  - name: v1beta1
    served: true
    storage: true
    schema:
      openAPIV3Schema:
        type: object
        properties:
          spec:
            type: object
            x-kubernetes-preserve-unknown-fields: true
            properties:
              template:
                type: object
                x-kubernetes-preserve-unknown-fields: true
                properties:
                  spec:
                    type: object
                    x-kubernetes-preserve-unknown-fields: true
                    properties:
                      files:
                        type: array
                        items:
                          type: object
                          required: [path]
                          properties:
                            path: {type: string, minLength: 1}
                            content: {type: string, minLength: 1}
  - {name: v1beta2, served: false, storage: false, schema: {openAPIV3Schema: {type: object}}}
