// Package health reports whether a pool of machines is healthy and, if not, why. It serves every
// Cluster API pool and HyperShift's NodePools. The caller decides which machines are up to date.
//
// All providers go through the same steps, such as creating an instance or draining a Node. Assess
// finds the steps that are unfinished (unmet), and picks the one that causes the others. It tells them from
// intended waits, such as a pause. These packages do the work:
//
//	tree    reads the pool's objects, once
//	chain   builds cause chains: what an object and its children report
//	limits  has the table of how long each step may take
//	steps   finds the unmet steps, and which of them are overdue
//	cause   picks the health, the cause and the other failures
//	pods    adds what the pods and budgets of a workload cluster show
//	text    writes the summary, the advice and what happens next
//
// # Evidence
//
// A condition often says only that it waits, while the real error is in an Event or another condition.
// So the abnormal conditions, failure messages and Events are ranked, and the most informative one is
// shown next to the cause. Observe lists all of them, for a pool of any health.
//
// Events normally only add detail. They change the health if they show that three machines in a row
// were marked unhealthy, and no machine joined in between.
//
// The cause can also be something that the pool depends on: its Cluster or HostedCluster, their
// infrastructure and control plane, a controller's Deployment, or a pool that is upgraded first. Such a
// failure is not the cause if a machine has joined since it began.
//
// # Precedence
//
// A pool has the first health that applies, in this order: Unknown, Stuck, Deleting, Suspended,
// Progressing, Degraded, Healthy. The less obvious cases are:
//
//	Suspended    the strategy OnDelete, a deferred upgrade, or a wait for another pool
//	Progressing  an edit that the controller has not seen
//	Degraded     a missing bootstrap Secret, while the pool has no pending work
//
// A condition that is outdated, or says Ready without a provider ID, is not quoted as the cause: the
// object is reported as giving no reason.
//
// # Drains
//
// If a drain is blocked, the advice depends on the message that Cluster API reports:
//
//   - "needs 3 healthy pods and has 3": more replicas, or a looser budget.
//   - "needs 3 healthy pods and has 2": repairing the unready pods.
//   - "needs 0 healthy pods and has 2": another selector or a numeric minAvailable, because the budget
//     cannot count its pods.
//   - "more than one PodDisruptionBudget": removing the overlap.
//   - any other "failed to evict Pod": checking admission webhooks.
//   - "deletionTimestamp set", "waiting for completion": looking at that pod.
//
// While a Machine's drain timeout has yet to expire, the pool stays Progressing. After 15 minutes, the
// report names the blocking pod and the time at which the wait ends.
//
// # Workload clusters
//
// If the workload cluster can be read too, the report says more about what the pool waits for:
//
//   - A drain: the pod that uses up a budget and why it does not run, two budgets that overlap, a
//     finalizer, or a pod that returns to the Node.
//   - A Node: its conditions, a missing or different provider ID, or the system pod that fails. Add
//     events to a dump for pods that cannot be created. A container's output is never shown.
//   - An in-place update: the Node that is not updated, and what holds its drain.
package health
