package approval

// OwnerState says what a change does to the cluster and the Namespace of a pool. An approval depends on it:
//
//	Commit 1  removes a pool from an Application. The report says that it keeps running, and is approved.
//	Commit 2  removes the Namespace, which does delete the machines. That needs another approval.
type OwnerState int

const (
	// OwnerIrrelevant is for a pool that Flux prunes, or that only rolls, for example.
	OwnerIrrelevant OwnerState = iota
	// OwnerStays is for a pool that Argo CD is expected to leave running.
	OwnerStays
	// OwnerDeleted is for a pool that may be recreated, or deleted with its cluster, Namespace or CRD.
	OwnerDeleted
	// OwnerStaysDuringRollout is for a pool that loses its Nodes although Argo CD deletes nothing.
	OwnerStaysDuringRollout
)

// ownerName is stored as the name of a source outside Entry.Digest, and must never change.
const ownerName = "its owner stays"

func (state OwnerState) sources() []Source {
	switch state {
	case OwnerStays:
		return []Source{{Object: ownerName, Digest: hash(ownerName)}}
	case OwnerStaysDuringRollout:
		return []Source{{Object: ownerName, Digest: hash(ownerName, string(Replace))}}
	}
	return nil
}

// mismatch says why an entry does not cover this state, or returns "".
func (state OwnerState) mismatch(stored Entry) string {
	if _, reliesOnOwner := stored.sourceNamed(ownerName); reliesOnOwner && state == OwnerDeleted {
		return "the recorded approval is for a pool that keeps running, but the change may also delete its cluster, Namespace or CRD, or recreate the pool"
	}
	if state == OwnerStaysDuringRollout && stored.hasSource(OwnerStays.sources()[0]) {
		return "the recorded approval is for a pool that keeps running, but the change replaces its Nodes"
	}
	return ""
}
