package evaluate

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Flux reads no ConfigMap or Secret from another namespace, so teams let a controller copy them:
//
//	ConfigMap platform/images   is in git, and the change edits its machineImage
//	ConfigMap edge/images-copy  is not in git, and the HelmRelease of a pool takes its values from it
//
// Nothing in git has to tie the two together. So the edit counts if nothing visible reads the original, and
// if its keys suggest machines or its name is that of the missing object.

// missingValues is a ConfigMap or Secret that git lacks, and from which a unit with pools takes values.
type missingValues struct {
	model.Reference
	reader *target.Unit
}

func findMissingValues(units []*target.Unit) []missingValues {
	return lists.FlatMap(units, func(u *target.Unit) []missingValues {
		missing := u.MissingValueSources()
		if len(missing) == 0 || !u.InBothRevisions() || u.Excluded || u.NotApplied || !u.LeadsToPools() {
			return nil
		}
		return lists.Map(missing, func(ref model.Reference) missingValues { return missingValues{ref, u} })
	})
}

// findPossibleCopy returns the values of a pool that may be a copy of an edited ConfigMap or Secret.
func (r *relations) findPossibleCopy(c *objectChange) (_ missingValues, found bool) {
	if c.action != updated || !c.isKnownChangeOfData(r.baseIsPlain) {
		return missingValues{}, false
	}
	original := manifest.SecretOf(c.object())
	candidates := lists.Filter(r.missingValues(), func(v missingValues) bool { return v.GroupKind == original.GroupKind })
	if len(candidates) == 0 {
		return missingValues{}, false
	}
	if !render.EditsMachineValues(candidates[0].reader.Graph().Parse, c.old, c.new) {
		candidates = lists.Filter(candidates, func(v missingValues) bool { return v.Name == original.Name })
	}
	if len(candidates) == 0 {
		return missingValues{}, false
	}

	readers, o := r.readers(), c.object()
	i := slices.IndexFunc(candidates, func(v missingValues) bool { return readers.sharesCluster(v.reader, o) })
	if i < 0 || readers.isReadAsValues(o) || readers.isReadByWorkload(o) {
		return missingValues{}, false
	}
	return candidates[i], true
}
