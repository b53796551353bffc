package machinepool

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/contract"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/flow"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/provider"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// This file has the part of pool/version-not-delivered that is about ignore_changes. Here the
// configuration has the new image, but Terraform never sends it:
//
//	resource "aws_launch_template" "node" {
//	  image_id = data.aws_ami.of_version.id
//	  lifecycle { ignore_changes = [image_id] }
//	}

// argumentRef is one argument of a resource, by its dotted path.
type argumentRef struct {
	resource *flow.Node
	path     string
}

// ignoresChangeOf reports whether the argument reads an input, but ignore_changes keeps its old value.
func (a argumentRef) ignoresChangeOf(view *flow.View, input string) bool {
	n := a.resource
	if n.Resource().Lifecycle.IgnoreAttribute == nil || n.WriteOnly(a.path) || mayBeRecreatedBy(view, n, input) {
		return false
	}
	return mayDependOn(view, n.Written(a.path), input) && !mayDependOn(view, n.Argument(a.path), input)
}

// ignoredSource finds an argument of another resource, from which this one gets an old value of an input:
//
//	image_id = aws_ami_copy.encrypted.id # That resource has ignore_changes = [source_ami_id].
func (a argumentRef) ignoredSource(view *flow.View, input string) (argumentRef, bool) {
	if mayDependOn(view, a.resource.Written(a.path), input) {
		return argumentRef{}, false
	}
	for _, n := range a.resource.BehindArgument(a.path) {
		if n.Exists() == flow.No || mayDependOn(view, n.Argument("*"), input) {
			continue
		}
		for _, path := range n.Arguments() {
			onlyDescribes := slices.Contains([]string{"name", "description", "tags", "labels"}, path)
			if source := (argumentRef{n, path}); !onlyDescribes && source.ignoresChangeOf(view, input) {
				return source, true
			}
		}
	}
	return argumentRef{}, false
}

// mayBeRecreatedBy reports whether new instances may come from a new resource after an input changes.
// Terraform creates a resource from its current configuration, whatever ignore_changes lists.
func mayBeRecreatedBy(view *flow.View, n *flow.Node, input string) bool {
	return n.Kind() == provider.Machine || mayDependOn(view, n.Replacement(), input) || countMayDependOn(view, n, input)
}

// ignoredImage finds the argument in ignore_changes that keeps an upgrade from changing the image. That
// is the image, its source, or the group's reference to a launch template that the upgrade replaces.
func (in *Input) ignoredImage(pool *flow.Node, templates []*flow.Node) (argumentRef, bool) {
	for _, n := range append(slices.Clone(templates), pool) {
		for _, path := range typeFacts(n).Images {
			image := argumentRef{n, path}
			if in.keepsImageInUpgrade(image) {
				return image, true
			}
			if source, found := image.ignoredSource(in.allInputsFlow(), contract.Version); found {
				return source, true
			}
		}
	}
	for _, launch := range typeFacts(pool).Launches {
		for _, path := range launch.Arguments {
			if reference := (argumentRef{pool, path}); reference.ignoresChangeOf(in.allInputsFlow(), contract.Version) {
				return reference, true
			}
		}
	}
	return argumentRef{}, false
}

// keepsImageInUpgrade reports whether ignore_changes covers what selects an image: the version, or else
// the variables that a user would set along with the version.
func (in *Input) keepsImageInUpgrade(image argumentRef) bool {
	view := in.allInputsFlow()
	if mayDependOn(view, image.resource.Written(image.path), contract.Version) {
		return image.ignoresChangeOf(view, contract.Version)
	}
	if mayBeRecreatedBy(view, image.resource, contract.Version) {
		return false
	}
	return slices.ContainsFunc(in.Module.Variables, func(v *module.Variable) bool { return image.ignoresChangeOf(view, v.Name) })
}

// userDataMayHaveVersion reports whether a new instance could install the version, whatever its image has.
func (in *Input) userDataMayHaveVersion(pool *flow.Node) bool {
	view := in.flowOf(contract.Version)
	group := view.Node(pool.Address())
	return view.Delivers(group, contract.Version).Certainty != flow.No || view.Fetches(group, contract.Version).Certainty != flow.No
}

func (in *Input) ignoredVersionFinding(pool *flow.Node, ignored argumentRef) model.Finding {
	severity, consequence := model.Warning, "The new instances therefore run the old kubelet version"
	if in.isOnlyForRKE2OrK3s() {
		severity, consequence = model.Info, "That works with RKE2 and K3s, whose bootstrap data installs the version, unless the cluster is air-gapped"
	}

	address := ignored.resource.Address()
	f := newFinding(ignored.resource.Resource().Lifecycle.IgnoreAttribute.NameRange, pool.Address(),
		"a change to var.%s replaces the instances of %s, but ignore_changes keeps the old value of %s.%s. %s",
		contract.Version, pool.Address(), address, ignored.path, consequence)
	advice := "take " + ignored.path + " out of ignore_changes of " + address + ", or make an upgrade replace that resource: " +
		"list a terraform_data resource with triggers_replace = var.kubernetes_version in its replace_triggered_by"
	return withSeverity(withAdvice(f, advice), severity)
}
