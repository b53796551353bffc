package approval

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/modulevars"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// editedUserData returns the Secrets whose edit may give a pool new user data, or the objects that make them, such as
// SealedSecrets. The rules list such an object among the inputs of a MachinePool only if its user data is edited.
// They do the same for a ConfigMap or Secret with variables of the pool's Terraform module.
func editedUserData(pool rollout.Rollout) []model.Reference {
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
	return lists.FilterMap(editedUserData(pool), func(ref model.Reference) (Supplement, bool) {
		content := "the user data in "
		if s.holdsVariables(ref) {
			content = "the variables in "
		}
		return Supplement{Name: content + ref.Kind + " " + ref.Namespace + "/" + ref.Name, Digest: "edited", Changed: true}, showsEditOf(pool, ref)
	})
}

// includeEditedVariables ties an approval to the new values in the ConfigMaps from which a Terraform module takes variables.
func (s *manifestCollector) includeEditedVariables(pool rollout.Rollout) {
	for _, ref := range editedUserData(pool) {
		if ref.GroupKind != manifest.ConfigMap || !s.holdsVariables(ref) || !showsEditOf(pool, ref) {
			continue
		}
		s.include(ref, func(e *excerpt) {
			e.addFieldsExcept("data", e.object.Get("data"))
			e.addFieldsExcept("binaryData", e.object.Get("binaryData"))
			// A preflight must still accept the approval if this edit was synced before those of the pool.
			e.outsideEntryDigest = true
		})
	}
}

func (s *manifestCollector) holdsVariables(ref model.Reference) bool {
	return slices.ContainsFunc([]*model.Object{s.base.Find(ref), s.desired.Find(ref)}, func(o *model.Object) bool {
		return o != nil && modulevars.HasLabel(o)
	})
}

// showsEditOf is needed because an approval records only what its report showed. That of a deleted pool shows no such edit.
func showsEditOf(pool rollout.Rollout, ref model.Reference) bool {
	return slices.ContainsFunc(pool.Because, func(c rollout.Cause) bool { return c.UserData == ref })
}
