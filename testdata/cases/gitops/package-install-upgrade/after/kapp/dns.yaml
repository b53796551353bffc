apiVersion: packaging.carvel.dev/v1alpha1
kind: PackageInstall
metadata:
  name: dns
  namespace: fleet
spec:
  packageRef:
    refName: dns.example.com
    versionSelection:
      constraints: 1.5.0
  cluster:
    kubeconfigSecretRef:
      name: edge-kubeconfig
