// Package drain forecasts whether Nodes can be drained, from the objects of their cluster. It
// contacts nothing. It places pods by their hard constraints, and does not add up CPU and memory.
// A budget is a PodDisruptionBudget, and an obstacle is one reason why a drain does not finish.
//
// A Plan is the drains of one pool. Forecast selects the pods that each plan evicts, and finds the
// obstacles of single pods. It then asks three questions about each budget:
//
//  1. Does it refuse an eviction now? See evictionRefusal.
//  2. Would it refuse one later, because an evicted pod finds no Node? See simulation.
//  3. If so, does that happen in every order of Nodes? See finalState.
//
// A budget that allows no disruption does not block Pending or finished pods. It also lets unready
// pods go under AlwaysAllow, or while it has the healthy pods that it needs.
//
// # Placement
//
// Suppose that three replicas run in one pool, and their budget needs two of them. The change
// removes a label that they select. The first eviction succeeds, but that pod fits on no new Node, and so
// the budget refuses the second.
//
// To find such a stall, the rollout is simulated for one budget at a time, with its pods and those that their
// constraints name. All pools proceed at their maxSurge and maxUnavailable. The hard constraints are selectors,
// required affinity and anti-affinity, taints, volume affinity and DoNotSchedule spread.
//
// The order in which Nodes are drained is unknown, so 3 to 16 orders are tried. A stall in one of them is a
// warning. It is an error only if no order can finish, because the final Nodes cannot hold enough pods.
//
// A simulation takes time in proportion to the number of Nodes. It is skipped if alwaysFindsNode can prove
// that the pods fit.
//
// # New Nodes
//
// A new Node of an existing pool is a copy of an old one, with the zone, labels and taints of the change. A
// Node of a new pool has the labels that its manifests set, and lacks those that only other pools' manifests set.
// Any other label is unknown, and causes no finding.
//
// Labels and taints are read from the pool, from an EKS, AKS or ROSA pool, or from the bootstrap configuration
// of kubeadm, EKS, RKE2 or k3s. Well-known startup taints do not count, nor do those that existing Nodes have lost.
//
// Some Nodes may or may not appear. If one of them would help, an error becomes a warning:
//
//   - Karpenter, the autoscaler of an existing pool, or a pool outside the input may add a Node.
//   - A bare-metal host, as with Metal3, may come back with the same name and disks. That is ruled out if
//     its Node is named after its Machine.
//
// # Obstacles
//
// A drain is blocked if:
//
//   - a budget needs all of its pods. Percentages round up.
//   - two budgets select a running pod, even if both allow disruptions.
//   - a budget has maxUnavailable or a percentage, and its pods have no controller.
//   - too many of a budget's pods cannot start again, because they have no controller or fit on no Node.
//   - Cluster API is told to wait for a pod to complete, and the pod never does.
//
// It is at risk if:
//
//   - unready or Pending pods, on any pool, use up a budget.
//   - a budget has an outdated status, or the reason SyncFailed, as for a Job's pod under maxUnavailable.
//   - in some order of Nodes, a budget waits for an evicted pod that fits nowhere.
//   - a terminating pod keeps a finalizer, or was 10 minutes past its grace period at the Nodes' last
//     heartbeat.
//   - a Node is Ready=False, and may finish no deletions.
//   - a pod tolerates the cordon, and can return to the emptied Node.
//   - a budget allows no disruption, but belongs to an operator that may relax it. operators.yaml lists those.
package drain
