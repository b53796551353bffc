apiVersion: packaging.carvel.dev/v1alpha1
kind: PackageInstall
metadata:
  name: pools
  namespace: fleet
spec:
  packageRef:
    refName: pools.example.com
    versionSelection:
      constraints: 1.5.0
