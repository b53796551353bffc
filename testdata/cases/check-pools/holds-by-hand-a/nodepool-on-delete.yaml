apiVersion: hypershift.openshift.io/v1beta1
kind: NodePool
metadata:
  creationTimestamp: '2026-09-01T08:00:00Z'
  generation: 1
  managedFields:
  - apiVersion: hypershift.openshift.io/v1beta1
    fieldsType: FieldsV1
    fieldsV1:
      f:spec:
        .: {}
        f:clusterName: {}
        f:management:
          .: {}
          f:autoRepair: {}
          f:replace: {}
          f:upgradeType: {}
        f:platform:
          .: {}
          f:type: {}
        f:release:
          .: {}
          f:image: {}
        f:replicas: {}
    manager: helm
    operation: Update
    time: '2026-09-01T08:00:00Z'
  - apiVersion: hypershift.openshift.io/v1beta1
    fieldsType: FieldsV1
    fieldsV1:
      f:spec:
        f:management:
          f:replace:
            f:strategy: {}
    manager: kubectl-edit
    operation: Update
    time: '2026-09-01T08:00:00Z'
  name: workers
  namespace: clusters
  resourceVersion: '1'
  uid: uNodePoolworkers
spec:
  clusterName: demo
  management:
    autoRepair: false
    replace: {strategy: OnDelete}
    upgradeType: Replace
  platform: {type: KubeVirt}
  release: {image: 'quay.io/openshift-release-dev/ocp-release:4.18.5-x86_64'}
  replicas: 2
