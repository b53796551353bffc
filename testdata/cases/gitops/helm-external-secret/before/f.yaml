apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {name: h, namespace: prod}
spec: {interval: 1m, chart: {spec: {chart: ./ch, sourceRef: {kind: GitRepository, name: flux-system, namespace: flux-system}}}, valuesFrom: [{kind: Secret, name: v}]}
---
apiVersion: external-secrets.io/v1
kind: ExternalSecret
metadata: {name: e, namespace: prod}
spec: {target: {name: v, template: {data: {values.yaml: "v: v1.32.1"}}}}
