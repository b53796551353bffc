# Check with `kubectl rollout-pin render-version check`. When the output changes,
# raise the version and run `kubectl rollout-pin render-version pin`.
apiVersion: rollout-pin.dev/v1alpha1
kind: RenderPin
metadata:
  name: ch
spec:
  chart:
    path: ch
    kubeVersion: v1.37.0
  versionFrom:
    field:
      file: ch/Chart.yaml
      path: version
  cases:
    - name: default
  ignorePaths:
    - /**/helm.sh~1chart
pinned:
  version: 1.0.0
  fingerprint: sha256:bba3a7ed4b6b3b3a9346a225ab40b8fbb0b955af1b159b12439ac9948eff42d5
  documents:
    default:
      ConfigMap/a: sha256:972d6b11c17c2f7a317dae5f7b62d9de4bc29821e323ba0c5e2fe329bddc2a1d
