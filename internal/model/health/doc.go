// Package health reports whether a pool of machines is healthy and, if not, why. It serves every
// Cluster API pool and HyperShift's NodePools. The caller decides which machines are up to date.
//
// All providers go through the same steps, such as creating an instance or draining a Node. Assess
// finds the unmet steps, the cause among them, and the holds (waits by design), with these packages:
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
// chain.EvidenceOf lists every abnormal condition, failure message and Event of an object. If an
// overdue step only says that it waits, package cause ranks that evidence, and shows the best piece
// next to the cause. Observe lists all of it, for a pool of any health.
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
// Progressing, Degraded, Healthy. OnDelete, a deferred upgrade and a wait for another pool count as
// Suspended, an edit that the controller has not seen as Progressing, and a missing bootstrap Secret
// without pending work as Degraded.
//
// A condition that is outdated, or says Ready without a provider ID, is not quoted as the cause: the
// object is reported as giving no reason.
//
// # Drains
//
// The advice follows Cluster API's message:
//
//   - "needs 3 healthy pods and has 3": more replicas, or a looser budget.
//   - "needs 3 healthy pods and has 2": repairing the unready pods.
//   - "needs 0 healthy pods and has 2": another selector or a numeric minAvailable, because the budget
//     cannot count its pods.
//   - "more than one PodDisruptionBudget": removing the overlap.
//   - any other "failed to evict Pod": checking admission webhooks.
//   - "deletionTimestamp set", "waiting for completion": looking at that pod.
//
// If the Machine has a longer drain timeout, the pool stays Progressing. After 15 minutes, its page
// names the pod and the time at which the wait ends.
//
// The workload cluster adds this, by what the pool waits for:
//
//   - A drain: the pod that uses up a budget and why it does not run, both of two budgets, a finalizer,
//     or a pod that returns.
//   - A Node: its conditions, a missing or different provider ID, or the system pod that fails. Add
//     events to a dump for pods that cannot be created. A container's output is never shown.
//   - An in-place update: the Node that is not updated, and what holds its drain.
package health
