package approval

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// EditedUserData returns the Secrets whose edit may give a pool new user data, or the objects that make them, such as
// SealedSecrets. The rules list such an object among the inputs of a MachinePool only if its user data is edited.
func EditedUserData(pool rollout.Rollout) []model.Reference {
	if pool.Kind != "MachinePool" {
		return nil
	}
	return lists.Filter(pool.Inputs, func(input model.Reference) bool {
		return slices.Contains(kinds.SecretAndConfigMapKinds, input.GroupKind)
	})
}

// userDataSupplements names the Secrets whose edit rolls a pool, so that an approval of its unchanged manifests does
// not cover that. It records nothing of their values, since even a digest could reveal one. Approvals store the name,
// so it must not change.
func (s *manifestCollector) userDataSupplements(pool rollout.Rollout) []Supplement {
	return lists.FilterMap(EditedUserData(pool), func(ref model.Reference) (Supplement, bool) {
		name := "the user data in " + ref.Kind + " " + ref.Namespace + "/" + ref.Name
		return Supplement{Name: name, Digest: "edited", Changed: true}, s.mayHoldCause(ref, pool.Because)
	})
}

// mayHoldCause reports whether one of the causes may be a field of an object. An approval records only what its report
// showed, and the verdict of a deleted pool, for example, does not show an edit of its user data. Only the top-level
// field is compared, because a report may have masked the keys below it.
func (s *manifestCollector) mayHoldCause(ref model.Reference, causes []rollout.Cause) bool {
	o := getObject(s.desired, ref)
	hasOneDefinition := o != nil && len(s.desired.Copies()[ref]) == 0
	return slices.ContainsFunc(causes, func(c rollout.Cause) bool {
		keys := manifest.SplitPath(c.Path)
		return len(keys) > 0 && keys[0] != "metadata" && (!hasOneDefinition || o.Find(keys[0]).Exists())
	})
}
