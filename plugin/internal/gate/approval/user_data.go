package approval

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// editedUserData returns the Secrets whose edit may give a pool new user data, or the objects that make them, such as
// SealedSecrets. The rules list such an object among the inputs of a MachinePool only if its user data is edited.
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
func userDataSupplements(pool rollout.Rollout) []Supplement {
	return lists.FilterMap(editedUserData(pool), func(ref model.Reference) (Supplement, bool) {
		// An approval records only what its report showed. That of a deleted pool shows no edit of user data.
		isShown := slices.ContainsFunc(pool.Because, func(c rollout.Cause) bool { return c.UserData == ref })
		name := "the user data in " + ref.Kind + " " + ref.Namespace + "/" + ref.Name
		return Supplement{Name: name, Digest: "edited", Changed: true}, isShown
	})
}
