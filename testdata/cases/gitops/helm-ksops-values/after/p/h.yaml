apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {name: h, namespace: prod}
spec: {interval: 1m, chart: {spec: {chart: ./ch, sourceRef: {kind: GitRepository, name: flux-system, namespace: flux-system}}}, valuesFrom: [{kind: Secret, name: v}]}
