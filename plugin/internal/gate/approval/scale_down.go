package approval

import (
	"fmt"
	"slices"
	"strconv"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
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

const hiddenSizeName = "hidden size"

// unreadableSizeSource is stored in place of scaleDownTo if the size cannot be read, as when it is encrypted.
func (s Subject) unreadableSizeSource() Source {
	return Source{Object: hiddenSizeName, Digest: hash(s.scaleDown.HiddenDigest)}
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

// sizesOf returns the numbers that a scale-down of a pool may have set. The definition may be nil.
func sizesOf(r rollout.Rollout, definition *model.Object) []int {
	var sizes []int
	if r.Most > 0 {
		sizes = append(sizes, r.Most)
	}
	if definition == nil {
		return sizes
	}
	spec := definition.Get("spec")
	if isTopologyEntry(r) {
		spec = r.TopologyEntry(definition)
	}
	if replicas, isSet := spec.Get("replicas").Int(); isSet {
		sizes = append(sizes, replicas)
	}
	return sizes
}

// hasSizeOf reports whether an entry approves a scale-down, and the pool is not known to have another size.
func (s Subject) hasSizeOf(e Entry) bool {
	if s.scaleDown != nil {
		return false // The change sets a new size.
	}
	if e.ScaleDownTo == nil {
		_, hasHiddenSize := e.sourceNamed(hiddenSizeName)
		return hasHiddenSize
	}
	sizes := s.sizes()
	return len(sizes) == 0 || slices.Contains(sizes, *e.ScaleDownTo)
}

// parts splits a subject that both shrinks and rolls, because separate commits may have approved each.
func (s Subject) parts() (rolling, shrinking Subject, hasBoth bool) {
	rolling, shrinking = s, s
	rolling.scaleDown = nil
	shrinking.Action, shrinking.upgrade = ScaleDown, ""
	return rolling, shrinking, s.scaleDown != nil && s.Action != ScaleDown
}

// Complements reports whether a stored entry must stay beside a new one for the subject: one is for a
// scale-down and the other for a rollout, and the stored one still describes the pool.
func (s Subject) Complements(stored Entry) bool {
	if stored.Action == ScaleDown {
		return s.hasManifestsOf(stored) && s.hasSizeOf(stored)
	}
	return s.Action == ScaleDown && s.hasManifestsOf(stored)
}

// IsObsolete reports whether a stored approval is for another state of the pool, and can be removed from git.
func IsObsolete(stored Entry, current Subject) bool {
	// Once a change is merged, later ones no longer need its action. But the cluster may still wait for the
	// approval's time window.
	const insideCluster = false
	return !current.Complements(stored) && current.Mismatch(stored, insideCluster) != ""
}
