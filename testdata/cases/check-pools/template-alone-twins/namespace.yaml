apiVersion: bootstrap.cluster.x-k8s.io/v1beta2
kind: KubeadmConfigTemplate
metadata: {name: web, namespace: other}
spec:
  template:
    spec:
      preKubeadmCommands: [sysctl --system]
