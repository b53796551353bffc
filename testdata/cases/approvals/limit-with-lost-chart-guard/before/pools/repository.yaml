apiVersion: source.toolkit.fluxcd.io/v1
kind: HelmRepository
metadata: {name: charts, namespace: fleet}
spec: {url: "https://charts.example.com"}
