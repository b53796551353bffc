// Package wait is the `wait` command, which a pipeline runs after a merge to learn whether the rollout
// succeeds.
//
// It polls the cluster (poller.go), and takes each pool's health from package explainrun. Right after a
// merge, a pool is Healthy only because the change has not reached it yet. So its health counts only
// after two steps (status.go):
//
//  1. Package synced reports whether the commit of --revision is applied (revision.go), or package
//     arrival whether the change of --filename is in the cluster (change.go).
//  2. Package propagation reports whether the controllers have passed the change on to the pool.
//
// progress.go decides when to stop.
//
// README.md lists the special cases and the fixed waiting times.
package wait
