package approval

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
)

// Releases up to v0.19.0 asked for no approval when a pool went from 30 machines to 3. If the pool also rolled,
// their report showed the smaller size, but the entry did not record it. Such an entry stays valid. A new entry for
// the rollout alone must not cover a later typing error, so it has this source, outside Entry.Digest.
//
// For a pool that rolls, three sorts of entry can therefore be stored:
//
//	The entry has     It was written                        Large scale-downs that it covers
//	scaleDownTo: 3    for a change that also scales down    only that to 3
//	this source       for the rollout alone                 none; but see EntryFromDigest
//	neither           by v0.19.0 or earlier, or while       all that have no other risk
//	                  the pool was small
var noLargeScaleDown = Source{Object: "no large scale-down", Digest: hash("no large scale-down")}

// isLargePool reports whether a scale-down of a pool could be large. Its definition in the base may be nil.
func isLargePool(r rollout.Rollout, inBase *model.Object) bool {
	r.Most = 0 // An autoscaled pool has other risks, which all releases record.
	sizes := sizesOf(r, inBase)
	if r.Machines != nil {
		sizes = append(sizes, *r.Machines)
	}
	// A step down to one machine is the largest that can be merely large. A scale-down to zero is another risk.
	return slices.ContainsFunc(sizes, func(size int) bool { return poolspec.IsLargeScaleDown(size, 1) })
}

// sizeSources returns noLargeScaleDown for the rollout of a large pool, unless the entry records a size.
func (s Subject) sizeSources() []Source {
	if !s.isLargePool || s.scaleDown != nil || len(s.excerpts()) == 0 {
		return nil
	}
	return []Source{noLargeScaleDown}
}

// EntryFromDigest returns the entry for `approve POOL@DIGEST`. That command does not know the size of a worker pool,
// so each gets noLargeScaleDown. If the preflight showed a large scale-down, the digest covers it.
func EntryFromDigest(subject, digest, reason string) Entry {
	e := Entry{Subject: subject, Digest: digest, Reason: reason}
	kind, _, _ := strings.Cut(subject, "/")
	if slices.Contains([]string{"MachineDeployment", "MachinePool", "MachineSet", "NodePool"}, kind) {
		e.Sources = []Source{noLargeScaleDown}
	}
	return e
}

// mayHaveShownScaleDown reports whether the pool rolls and has a large scale-down, and an entry says nothing
// about sizes. The entry then need only match the rollout.
func (s Subject) mayHaveShownScaleDown(stored Entry) bool {
	rollsAndShrinks := s.scaleDown != nil && s.scaleDown.OnlyLarge && s.Action != ScaleDown
	return rollsAndShrinks && stored.Action != ScaleDown && stored.ScaleDownTo == nil && !stored.hasSource(noLargeScaleDown)
}
