apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: workergroups.platform.example.com
  labels: {app: "{{ .Chart.Name }}"}
spec:
  group: platform.example.com
  scope: Namespaced
  names: {kind: WorkerGroup, plural: workergroups}
  versions:
  - name: v1
    served: true
    storage: true
    schema:
      openAPIV3Schema:
        type: object
        properties:
          spec:
            type: object
            properties:
              image: {type: string, default: {{ .Values.image | quote }} }
              size: {type: string, default: {{ .Values.size | quote }} }
