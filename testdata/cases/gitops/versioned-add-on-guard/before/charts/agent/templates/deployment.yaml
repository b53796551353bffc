# A chart counts as an add-on only if it has a workload.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: agent
