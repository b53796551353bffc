---
apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {name: np, namespace: f}
spec: {chart: {spec: {chart: np, sourceRef: {kind: HelmRepository, name: r}}}, values: {config: [mc]}}
