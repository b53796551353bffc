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
// A budget whose pods provably find a Node is not simulated: see alwaysFindsNode. Each other budget costs
// time in proportion to the Nodes. That holds for pod affinity, zone anti-affinity, local volumes, and a
// spread with zonal volumes or few Nodes in a domain.
//
// # Obstacles
//
// A drain is blocked if:
//
//   - a budget needs all of its pods. Percentages round up.
//   - two budgets select a running pod, even if both allow disruptions.
//   - a budget has maxUnavailable or a percentage, and its pods have no controller.
//   - more pods cannot come back than a budget spares, for lack of a controller or a Node.
//   - wait-completed applies to a pod that never completes.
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
//   - an operator of operators.yaml keeps a budget at zero, and may still release it.
package drain
