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
// README.md describes the precedence of health values, advice on drains, and workload clusters.
package health
