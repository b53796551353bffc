// Package arrival tells which pools a change concerns, and whether the change has reached a
// cluster. It compares the changed fields with the live objects, so it needs no status of the
// delivery tool (Flux, Argo CD, Helm or kubectl). A poll is one read of the cluster.
//
// # The first poll
//
// An absent pool may mean the wrong management cluster (mismatch.go).
//
// If an edited object is as an earlier commit has it, the commits since then come with the same
// sync, and their pools join the plan (unapplied.go).
//
// # Behind or ahead
//
// A field has its old value, its new one, or neither (field_state.go). An edit has arrived when all
// have the new one. An added object has arrived once it exists, as webhooks rewrite its fields.
// If it is older than the commit, it needs the new values or another write of the delivery tool.
//
// An object that has neither side as a whole is behind, until a sign shows it to be ahead (overtaking.go):
//
//   - A later commit of the upstream or default branch has its values.
//   - The delivery tool wrote them since the first poll.
//   - managedFields dates the tool's write after the commit. A value of neither side needs
//     clockSkew more.
//
// Package ownership says which field manager is the delivery tool. kubectl patch counts as a
// push only where kubectl also applies the object.
//
// A tool that lags applies earlier commits after the date of the change, so each sign is checked
// against the history (backlog.go). It does not count:
//
//   - if an earlier commit has the values. That is overruled if a later commit restores them and the
//     tool wrote them clockSkew after its date, or at any time after it once the cluster is past
//     the earlier commit.
//   - if an earlier commit is missing or cannot be rendered. That is overruled if the cluster is
//     past it, or the tool wrote the values of a later commit after that one's date.
//
// The cluster is past a commit if a poll showed a newer one, or a newer one is longestLag older
// than the change. An edit that is not committed has no date and no later commits; other modified
// files do not matter. An object with all its old values is never ahead, even if a later commit
// takes the change back.
//
// # After the arrival
//
// An edit that loses its values was superseded by a later push, or rolled back (rollback.go). It is
// a rollback if anybody but an autoscaler restored values that no later commit has. A tool that keeps
// no earlier releases may have applied a commit that the clone lacks, so Flux is asked for its revision
// (revision.go). Values that a person set ahead of the sync, or that are older than the commit, may be
// undone by the tool, and are then awaited again.
//
// A NodePool that must roll for an edit of another object is awaited until it does (rollout_start.go).
// So is a MachinePool that must roll (instance_rollout.go), unless the change only takes back an update that
// never began (reverted_update.go).
package arrival
