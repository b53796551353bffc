apiVersion: cluster.x-k8s.io/v1beta2
kind: MachineDeployment
metadata:
  resourceVersion: "7"
  uid: 5d1c6d0e-0000-4000-8000-000000000001
  creationTimestamp: "2026-01-01T00:00:00Z"
  name: edge-web
  namespace: fleet
spec:
  clusterName: edge
  replicas: 6
  selector: {}
  template:
    spec:
      clusterName: edge
      version: v1.33.1
      bootstrap:
        dataSecretName: bootstrap
      infrastructureRef:
        apiGroup: infrastructure.cluster.x-k8s.io
        kind: AWSMachineTemplate
        name: edge-web-1
---
apiVersion: kro.run/v1alpha1
kind: WorkloadCluster
metadata:
  resourceVersion: "7"
  uid: 5d1c6d0e-0000-4000-8000-000000000001
  creationTimestamp: "2026-01-01T00:00:00Z"
  name: edge
  namespace: fleet
spec:
  size: small
---
apiVersion: v1
kind: ConfigMap
metadata:
  resourceVersion: "7"
  uid: 5d1c6d0e-0000-4000-8000-000000000001
  creationTimestamp: "2026-01-01T00:00:00Z"
  name: seed
  namespace: fleet
binaryData:
  seed.yaml: YXBpVmVyc2lvbjogY2x1c3Rlci54LWs4cy5pby92MWJldGEyCmtpbmQ6IE1hY2hpbmVEZXBsb3ltZW50Cm1ldGFkYXRhOgogIG5hbWU6IGxhYi13ZWIKICBuYW1lc3BhY2U6IGZsZWV0CnNwZWM6CiAgY2x1c3Rlck5hbWU6IGVkZ2UKICByZXBsaWNhczogNgogIHNlbGVjdG9yOiB7fQogIHRlbXBsYXRlOgogICAgc3BlYzoKICAgICAgY2x1c3Rlck5hbWU6IGVkZ2UKICAgICAgdmVyc2lvbjogdjEuMzMuMQogICAgICBib290c3RyYXA6CiAgICAgICAgZGF0YVNlY3JldE5hbWU6IGJvb3RzdHJhcAogICAgICBpbmZyYXN0cnVjdHVyZVJlZjoKICAgICAgICBhcGlHcm91cDogaW5mcmFzdHJ1Y3R1cmUuY2x1c3Rlci54LWs4cy5pbwogICAgICAgIGtpbmQ6IEFXU01hY2hpbmVUZW1wbGF0ZQogICAgICAgIG5hbWU6IGVkZ2Utd2ViLTEK
---
apiVersion: packaging.carvel.dev/v1alpha1
kind: PackageInstall
metadata:
  resourceVersion: "7"
  uid: 5d1c6d0e-0000-4000-8000-000000000001
  creationTimestamp: "2026-01-01T00:00:00Z"
  name: pools
  namespace: fleet
spec:
  packageRef:
    refName: pools.example.com
    versionSelection:
      constraints: 1.4.0
---
apiVersion: kappctrl.k14s.io/v1alpha1
kind: App
metadata:
  resourceVersion: "7"
  uid: 5d1c6d0e-0000-4000-8000-000000000001
  creationTimestamp: "2026-01-01T00:00:00Z"
  name: certs
  namespace: fleet
spec:
  serviceAccountName: deploy
  fetch:
  - git:
      url: https://git.example.com/platform/certs.git
      ref: v1.4.0
  template:
  - ytt: {}
  deploy:
  - kapp: {}
---
apiVersion: kro.run/v1alpha1
kind: ResourceGraphDefinition
metadata:
  resourceVersion: "7"
  uid: 5d1c6d0e-0000-4000-8000-000000000001
  creationTimestamp: "2026-01-01T00:00:00Z"
  name: workload-cluster
spec:
  schema:
    apiVersion: v1alpha1
    kind: WorkloadCluster
    group: kro.run
    spec:
      size: string
  resources:
  - id: release
    template:
      apiVersion: helm.toolkit.fluxcd.io/v2
      kind: HelmRelease
      metadata:
        name: edge
        namespace: fleet
      spec:
        interval: 10m
        chart:
          spec:
            chart: ./charts/pools
            reconcileStrategy: Revision
            sourceRef:
              kind: GitRepository
              name: flux-system
              namespace: flux-system
        values:
          size: ${schema.spec.size}
---
apiVersion: kyverno.io/v1
kind: ClusterPolicy
metadata:
  resourceVersion: "7"
  uid: 5d1c6d0e-0000-4000-8000-000000000001
  creationTimestamp: "2026-01-01T00:00:00Z"
  name: pool-version
spec:
  rules:
  - name: version
    match:
      any:
      - resources:
          kinds: [MachineDeployment]
    skipBackgroundRequests: true
    mutate:
      patchStrategicMerge:
        spec:
          template:
            spec:
              failureDomain: zone-a
