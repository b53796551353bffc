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
// README.md describes the obstacles, and what is assumed about new Nodes.
package drain
