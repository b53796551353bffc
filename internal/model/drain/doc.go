// Package drain forecasts whether Nodes can be drained, from the objects of their cluster. It
// contacts nothing. It places pods by their hard constraints, and does not add up CPU and memory.
//
// A budget at zero does not hold Pending or finished pods. It also lets unready pods go under
// AlwaysAllow, or while it has the healthy pods that it needs.
//
// # Placement
//
// The pods of each budget move together, with those that their constraints name, while all pools
// proceed at their maxSurge and maxUnavailable. Only hard constraints count: selectors, required
// affinity and anti-affinity, taints, volume affinity and DoNotSchedule spread. A stall in one of 3 to
// 16 orders of Nodes is a warning. It is an error only if the final Nodes cannot hold the pods that the
// budget needs, so that no order can finish.
//
// A new Node is modelled by its origin:
//
//   - a replacement, or one more in a pool: an old Node with a new name, and the zone, labels and
//     taints of the change.
//   - in a new pool: what its manifests show. It lacks a label that only the manifests of other pools
//     set; any other label is unknown, and causes no finding.
//   - from Karpenter, the autoscaler of an existing pool, or a pool outside the input: possible, which turns an
//     error into a warning.
//   - a host of Metal3, Agent, Tinkerbell, BYOH, MAAS or Sidero: likewise possible again with its name
//     and disks, unless the Node is named after its Machine.
//
// Labels and taints come from the pool, an EKS, AKS or ROSA pool, or the bootstrap configuration of
// kubeadm, EKS, RKE2 or k3s. Well-known startup taints do not count, nor do those that today's Nodes
// have lost.
//
// Spread, pod affinity, zone anti-affinity and local volumes cost time in proportion to budgets times
// Nodes.
//
// # Operators that release their own budgets
//
//   - CloudNativePG releases it by a switchover after the cordon. The drain is blocked if there is one
//     instance, or no ready replica on a schedulable Node.
//   - Longhorn releases it after the cordon. The user must check attached volumes, and last healthy
//     replicas.
//   - Zalando Postgres releases it by moving even a lone master. The user must check
//     node_readiness_label, a switchover candidate, the maintenance window.
//   - Strimzi releases it by restarting the pod. The drain is blocked if there is no Drain Cleaner.
//   - Rook releases it when Ceph has recovered; it can also replace lost OSDs and monitors. The user
//     must check Ceph's health.
//   - KubeVirt releases it by a migration; its webhook holds pods even without a budget. The user must
//     check that the virtual machines can migrate.
//   - ECK releases it when Elasticsearch is green. The drain is blocked if the default budget has
//     several nodes, but one master, data or ingest node. The user must check the health of
//     Elasticsearch.
package drain
