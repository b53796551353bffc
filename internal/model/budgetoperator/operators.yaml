# Operators that keep a budget at zero and release it themselves. operators.go documents the keys.
- name: CloudNativePG
  source: cloudnative-pg/cloudnative-pg internal/controller/replicas.go
  budgets:
  - selector: cnpg.io/instanceRole=primary
  - selector: cnpg.io/cluster,role=primary
  until: switches over to a replica
  fix: check that the CloudNativePG operator is running, and that a replica of the database is in sync
  standby:
    groupBy: cnpg.io/cluster
    pods: "!cnpg.io/poolerName,!cnpg.io/jobRole"
    fix: "run a second instance, or set enablePDB: false on the database's Cluster if it may be down and its volume outlasts the Node"

- name: Longhorn
  source: longhorn/longhorn-manager controller/instance_manager_controller.go
  budgets:
  - selector: longhorn.io/component=instance-manager
  budgetNames: ["instance-manager-*"]
  oneCause: true
  until: finds that the Node has no attached volume and does not hold the last healthy replica of any volume
  fix: check in Longhorn that every volume has a healthy replica on another Node, and that no volume was attached by hand

- name: Zalando's Postgres operator
  source: zalando/postgres-operator pkg/controller/node.go, pkg/cluster/pod.go
  budgets:
  - selector: spilo-role in (master,primary)
  until: moves the database's master off the cordoned Node
  fix: check that a replica can take over, that the database's maintenance window is open, and that a drained Node loses the label that the operator's setting node_readiness_label names

- name: Strimzi
  source: strimzi/drain-cleaner ValidatingWebhook.java
  budgets:
  - labels: strimzi.io/kind=Kafka
  - selector: strimzi.io/kind=Kafka
  until: restarts the pod at the request of the Strimzi Drain Cleaner
  fix: check that the Drain Cleaner's webhook is registered and that all Kafka partitions are in sync
  helper:
    name: Drain Cleaner
    pods:
    - app=strimzi-drain-cleaner
    - app.kubernetes.io/name=strimzi-drain-cleaner # its Helm chart
    fix: "install Strimzi's Drain Cleaner, or allow maxUnavailable: 1 in the podDisruptionBudget template of the Kafka"

- name: Rook
  source: rook/rook pkg/operator/ceph/disruption/clusterdisruption/osd.go, pkg/operator/ceph/cluster/mon/drain.go
  budgets:
  - {owner: CephCluster, name: "rook-ceph-osd*"}
  - name: rook-ceph-mon-pdb
  budgetNames: ["rook-ceph-osd*", rook-ceph-mon-pdb]
  oneCause: true
  rebalances: true
  until: sees that Ceph has recovered
  fix: wait until `ceph status` shows all monitors and OSDs up and all placement groups clean

- name: KubeVirt
  source: kubevirt/kubevirt pod-eviction-admitter.go
  budgets:
  - name: "kubevirt-disruption-budget-*"
  budgetNames: ["kubevirt-disruption-budget-*"]
  pods: kubevirt.io=virt-launcher
  oneCause: true
  until: has migrated the virtual machine
  fix: "check that every virtual machine with evictionStrategy: LiveMigrate has the condition LiveMigratable"

- name: ECK
  source: elastic/cloud-on-k8s pkg/controller/elasticsearch/pdb
  budgets:
  - owner: Elasticsearch
  budgetNames: ["*-es-default"]
  until: sees that the health of Elasticsearch is green
  fix: make sure that the health of Elasticsearch is green before each drain
  roles:
    budget: {name: "*-es-default"}
    pods:
      master: elasticsearch.k8s.elastic.co/node-master=true
      data: elasticsearch.k8s.elastic.co/node-data=true
      ingest: elasticsearch.k8s.elastic.co/node-ingest=true
    fix: run more nodes with that role, or set spec.podDisruptionBudget of the Elasticsearch
