apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {name: h, namespace: prod}
spec: {interval: 1m, chart: {spec: {chart: x, version: 1.0.0, sourceRef: {kind: HelmRepository, name: r, namespace: flux-system}}}, valuesFrom: [{kind: ConfigMap, name: v}]}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: v, namespace: prod}
data: {values.yaml: "a: 1", other: a}
