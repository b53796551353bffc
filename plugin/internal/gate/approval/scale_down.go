package approval

import (
	"fmt"
	"strconv"
)

// The digests of manifests omit sizes, so that scaling a pool does not end the approval of its rollout.
// With the setting gateScaleDown, a scale-down needs an approval too. Its entry therefore records the size:
//
//	- subject: KubeadmControlPlane/prod/shop
//	  action: scale-down
//	  digest: 5b1e...
//	  scaleDownTo: 3

// withScaleDown adds the pool's lower size, if it has one, to a new approval. The size also goes into
// Digest, because `approve POOL@DIGEST` stores nothing else.
func (s Subject) withScaleDown(e Entry) Entry {
	if s.scaleDown == nil {
		return e
	}
	if size, readable := s.lowerSize(); readable {
		e.ScaleDownTo = &size
		e.Digest = hash(e.Digest, strconv.Itoa(size))
		return e
	}
	source := s.unreadableSizeSource()
	e.Sources = append(e.Sources, source)
	e.Digest = hash(e.Digest, source.Digest)
	return e
}

// lowerSize returns the size to which the pool shrinks, if it does and the size can be read.
func (s Subject) lowerSize() (size int, readable bool) {
	if s.scaleDown == nil || s.scaleDown.To == nil {
		return 0, false
	}
	return *s.scaleDown.To, true
}

// unreadableSizeSource is stored in place of scaleDownTo if the size cannot be read, as when it is encrypted.
func (s Subject) unreadableSizeSource() Source {
	return Source{Object: "hidden size", Digest: hash(s.scaleDown.HiddenDigest)}
}

// sizeMismatch returns a message if the approval names another size than the change does, or else "".
func (s Subject) sizeMismatch(stored Entry) string {
	size, readable := s.lowerSize()
	if !readable || stored.ScaleDownTo == nil || *stored.ScaleDownTo == size {
		return ""
	}
	return fmt.Sprintf("the approval is for a scale-down to %d, not to %d", *stored.ScaleDownTo, size)
}

// isScaleDownRecordedIn reports whether the approval has what withScaleDown stores for a shrinking pool.
func (s Subject) isScaleDownRecordedIn(stored Entry) bool {
	if size, readable := s.lowerSize(); readable {
		return stored.ScaleDownTo != nil && *stored.ScaleDownTo == size
	}
	return stored.hasSource(s.unreadableSizeSource())
}

// IsObsolete reports whether a stored approval is for another state of the pool, and can be removed from git.
func IsObsolete(stored Entry, current Subject) bool {
	// Once a scale-down is merged, later changes no longer shrink the pool, so its action is the default,
	// Replace. But the cluster may still wait for the approval's time window. Ignore that difference, so
	// that the approval stays until the pool's manifests are edited.
	if stored.Action == ScaleDown && current.Action == Replace {
		current.Action = ScaleDown
	}
	const insideCluster = false
	return current.Mismatch(stored, insideCluster) != ""
}
