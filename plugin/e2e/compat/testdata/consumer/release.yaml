apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {name: pool}
spec:
  chartRef: {kind: OCIRepository, name: pool}
