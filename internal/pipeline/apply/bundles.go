package apply

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
)

// leavesBundle says why an object may be deleted although it is still delivered. Each Fleet bundle
// is a Helm release, which deletes what it no longer has, and is uninstalled when it is renamed.
func leavesBundle(was target.Member, head []target.Member) string {
	bundle := was.Unit.Bundle
	stays := slices.ContainsFunc(head, func(m target.Member) bool { return m.Unit.Bundle == bundle })
	if bundle == "" || stays || helmKeeps(was.Object.Object) {
		return ""
	}
	return "it leaves the Rancher Fleet bundle " + bundle + ", whose Helm release may delete it"
}
