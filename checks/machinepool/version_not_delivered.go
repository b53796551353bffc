package machinepool

import (
	"regexp"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/contract"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/flow"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

func poolVersionNotDelivered() Rule {
	return Rule{
		Meta: model.Meta{
			ID: "pool/version-not-delivered", Severity: model.Warning,
			Title: "New instances do not get the Kubernetes version",
			Why: "The kubelet comes from the image, or from user data that installs it. If the version reaches neither, an upgrade replaces " +
				"every instance and still never completes. The rule is silent if another input chooses the image, since users can change both together.",
			Fix:    "Look up the image by the version, or install that version from the user data.",
			Source: "CAPTF MachinePool role, Lifecycle",
			Fails:  model.Example{Args: lintArgs, Files: awsPool("data.aws_ami.node.id", `"ami-0123456789abcdef0"`)},
		},
		Check: eachPoolResource(checkVersionDelivered),
	}
}

// readsTags matches the ways in which an instance reads its own tags.
var readsTags = regexp.MustCompile(`instance_metadata_tags\W+enabled|describe-tags|meta-data/tags|compute/tags`)

func checkVersionDelivered(in *Input, pool *flow.Node, out *model.Sink) {
	if isManagedNodePool(pool) || in.versionReplacesInstances(in.versionChangeView(pool), pool) != flow.Yes {
		return
	}
	launches, complete := pool.Launches()
	if !complete {
		return
	}
	image := fixedImage(append(launches, pool))
	if image == nil || in.mayPassVersion() {
		return
	}

	f := newFinding(image.Attribute.NameRange, pool.Address(),
		"var.%s replaces the instances of %s, but reaches neither their image nor their user data: the kubelets do not follow it", contract.Version, pool.Address())
	out.Report(withAdvice(f, "look up the image by the version, or install that version from the user data"))
}

// fixedImage returns an image setting of the resources, or nil if any of them depends on an input.
func fixedImage(resources []*flow.Node) *flow.Setting {
	var image *flow.Setting
	for _, n := range resources {
		for _, argument := range n.Row().Images {
			for _, s := range n.Settings(argument) {
				if !s.Taint.None() {
					return nil
				}
				if image == nil && !s.Unset {
					image = &s
				}
			}
		}
	}
	return image
}

// mayPassVersion reports whether the version goes anywhere that an instance could read.
func (in *Input) mayPassVersion() bool {
	view := in.allInputsFlow()
	if in.mayReachIndirectly(view, contract.Version) != flow.No {
		return true
	}

	for _, n := range in.managedResources() {
		// Skip scalers, which depend on the version only through the name of their group.
		if isScaler := n.Known() && n.Row().Target != ""; isScaler || !n.Known() {
			continue
		}
		if isUtilityType(n.Resource().Type) {
			continue
		}
		for _, argument := range n.Arguments() {
			if mayDependOn(view, n.Written(argument), contract.Version) && !isNameTagOrTemplateReference(n, argument) {
				return true
			}
		}
	}
	return in.anyFileMatches(readsTags)
}

func isNameTagOrTemplateReference(n *flow.Node, argument string) bool {
	paths := []string{"name", "name_prefix", "display_name", "description", "base_instance_name", "computer_name_prefix", "tag_specifications"}
	paths = append(paths, n.Row().Tags...)
	for _, l := range n.Row().Launches {
		paths = append(paths, l.Arguments...)
	}
	return slices.ContainsFunc(paths, func(path string) bool {
		first, _, _ := strings.Cut(path, ".")
		return first == argument
	})
}
