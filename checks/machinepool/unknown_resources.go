package machinepool

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/flow"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/provider"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// noteMissingPoolResource adds a not-evaluated note for everything that may hide a scaling group:
// unknown resource types, commands and remote modules.
func (in *Input) noteMissingPoolResource(out *model.Sink) {
	for _, n := range in.managedResources() {
		if len(n.Resource().Provisioners) > 0 {
			out.Skip(model.NotEvaluated{
				ID: "command", Because: n.Address() + " runs a command, which may create or replace instances",
				How: "manage the instances as Terraform resources instead of with a provisioner, or check manually what the command does",
			})
		}
		if isUnknownCloudType(n) {
			out.Skip(unknownTypeNote(n))
		}
	}
	noteRemoteModules(in.allInputsFlow(), out)
}

func noteRemoteModules(view *flow.View, out *model.Sink) (noted bool) {
	_, names := view.Remote()
	for _, name := range names {
		out.Skip(model.NotEvaluated{
			ID: "remote-source", Because: name + " is a remote module, which lint does not download",
			How: "copy the remote module into a subdirectory of your module, and call it by a local path",
		})
	}
	return len(names) > 0
}

func unknownTypeNote(n *flow.Node) model.NotEvaluated {
	name, source, constraint := n.Requirement()
	typ := n.Resource().Type
	if !n.Managed() {
		typ = "data source " + typ
	}
	return model.NotEvaluated{
		ID: "unknown-resource", Because: strings.TrimSpace("lint has no built-in description of " + typ + " of provider " + cmp.Or(source, name) + " " + constraint),
		How: "check in the provider's documentation whether changing an argument of " + typ + " replaces instances",
	}
}

// unverifiedTypeNote explains why the built-in facts about a resource type may not apply: the module
// requires an older provider than they describe, or nobody has checked them for its provider.
func unverifiedTypeNote(n *flow.Node) model.NotEvaluated {
	u := unknownTypeNote(n)
	typ := n.Resource().Type
	described := n.File()
	required := n.Release()
	if len(required.Majors) == 0 { // The module requires an older provider.
		u.Because = fmt.Sprintf("lint knows how %s behaves only in version %[3]d and later of the %[2]s provider, "+
			"but this module requires version %[4]s", typ, described.Provider, slices.Min(described.Majors), required.Constraint)
		return u
	}
	_, source, _ := n.Requirement()
	u.Because = strings.TrimSpace("lint's built-in description of " + typ + " has not been verified for provider " + cmp.Or(source, described.Provider) + " " + required.Constraint)
	return u
}

// noteUnknownImages adds a note if lint does not know where the pool's cloud selects a machine image. The
// rules about versions would otherwise pass a fixed image, or a lookup by v1.31.4+rke2r1, in silence.
func noteUnknownImages(pool *flow.Node, out *model.Sink) {
	selectsImage := func(row *provider.Row) bool { return len(row.Images) > 0 }
	if isManagedNodePool(pool) || slices.ContainsFunc(pool.File().Resources, selectsImage) {
		return
	}
	out.Skip(model.NotEvaluated{
		ID: "unknown-resource", Because: "lint does not know how the " + terraformProviderOf(pool) + " provider selects a machine image",
		How: "check that the image or the user data follows var.kubernetes_version, and that no image lookup gets a suffix such as +rke2r1",
	})
}
