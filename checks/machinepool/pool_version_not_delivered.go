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
			Title: "A Kubernetes upgrade replaces the instances, but the new instances run the old version",
			Why: "The Cluster API Terraform provider (CAPTF) passes the MachinePool's Kubernetes version in var.kubernetes_version. An instance " +
				"gets its kubelet from the machine image, or from user data that installs it. If neither depends on var.kubernetes_version, an " +
				"upgrade replaces every instance and still never completes. The same happens if ignore_changes lists that argument, unless the " +
				"upgrade also replaces its resource. The rule reports nothing if another variable selects the image, " +
				"because you can then set that variable to a matching image whenever you change the version. If the module is only " +
				"for RKE2 or K3s, the finding is an info, because their bootstrap data installs the version unless the cluster is air-gapped.",
			Fix:    "Select the machine image by var.kubernetes_version, or make the user data install that version of the kubelet.",
			Source: "CAPTF MachinePool role, Lifecycle",
			Fails:  model.Example{Args: lintArgs, Files: awsPool("data.aws_ami.node.id", `"ami-0123456789abcdef0"`)},
		},
		Check: eachPoolResource(checkVersionDelivered),
	}
}

// readsTags matches the ways in which an instance reads its own tags.
var readsTags = regexp.MustCompile(`instance_metadata_tags\W+enabled|describe-tags|meta-data/tags|compute/tags`)

func checkVersionDelivered(in *Input, pool *flow.Node, out *model.Sink) {
	noteUnknownImages(pool, out)
	if isManagedNodePool(pool) || in.versionReplacesInstances(in.versionChangeView(pool), pool) != flow.Yes {
		return
	}
	templates, complete := launchTemplatesOf(pool)
	if !complete {
		return // A template outside the module may select the image.
	}
	if ignored, found := in.ignoredImage(pool, templates); found && !in.userDataMayHaveVersion(pool) {
		out.Report(in.ignoredVersionFinding(pool, ignored))
		return
	}

	image := fixedImage(append(templates, pool))
	if image == nil || in.mayPassVersion() {
		return
	}
	if ignored := in.argumentsWithVersion(); len(ignored) > 0 { // None of them passes it on.
		out.Report(in.ignoredVersionFinding(pool, ignored[0]))
		return
	}

	if in.isOnlyForRKE2OrK3s() {
		f := newFinding(image.Attribute.NameRange, pool.Address(),
			"the image of %s does not depend on var.%s. That works with RKE2 and K3s, whose bootstrap data installs the version, "+
				"unless the cluster is air-gapped", pool.Address(), contract.Version)
		out.Report(withSeverity(withAdvice(f, "if the module must support air-gapped clusters, look up the image by var.kubernetes_version"), model.Info))
		return
	}

	f := newFinding(image.Attribute.NameRange, pool.Address(),
		"a change to var.%s replaces the instances of %s, but neither their image nor their user data depends on that variable. "+
			"The new instances therefore run the old kubelet version", contract.Version, pool.Address())
	out.Report(withAdvice(f, "look up the image by var.kubernetes_version, or make the user data install that version of the kubelet"))
}

var (
	// configuresRKE2OrK3s matches the folders and services of these distributions.
	configuresRKE2OrK3s = regexp.MustCompile(`/etc/rancher/|/var/lib/rancher/(rke2|k3s)|\b(rke2|k3s)-agent\b`)
	// configuresKubeadm matches the ways to configure a kubelet that kubeadm starts.
	configuresKubeadm = regexp.MustCompile(`KUBELET_(EXTRA|KUBEADM)_ARGS|/etc/(default|sysconfig)/kubelet|kubelet\.service\.d|/run/kubeadm|kubeadm-flags`)
	// commentOrDescription matches a line that only talks about the module.
	commentOrDescription = regexp.MustCompile(`(?m)^[ \t]*(#|//|(description|error_message)[ \t]*=).*`)
)

// isOnlyForRKE2OrK3s reports whether the module accepts only the versions of these distributions, or
// configures one of them and not kubeadm.
func (in *Input) isOnlyForRKE2OrK3s() bool {
	if suffix := in.scenarios().release.suffix; strings.HasPrefix(suffix, "+rke2") || strings.HasPrefix(suffix, "+k3s") {
		return true
	}

	found := false
	for name, content := range in.files() {
		if strings.HasSuffix(name, ".md") {
			continue
		}
		code := commentOrDescription.ReplaceAll(content, nil)
		if configuresKubeadm.Match(code) {
			return false
		}
		found = found || configuresRKE2OrK3s.Match(code)
	}
	return found
}

// fixedImage returns an image setting of the resources, or nil if any of them depends on an input.
func fixedImage(resources []*flow.Node) *flow.Setting {
	var image *flow.Setting
	for _, n := range resources {
		for _, argument := range typeFacts(n).Images {
			for _, s := range n.Settings(argument) {
				if !s.Taint.None() { // It depends on a variable.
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
	if in.reachesUnanalyzedCode(view, contract.Version) != flow.No {
		return true
	}
	isApplied := func(a argumentRef) bool { return !a.ignoresChangeOf(view, contract.Version) }
	return slices.ContainsFunc(in.argumentsWithVersion(), isApplied) || in.anyFileMatches(readsTags)
}

// argumentsWithVersion returns the arguments that an instance could read, and whose expressions may
// depend on the version.
func (in *Input) argumentsWithVersion() []argumentRef {
	view := in.allInputsFlow()
	var out []argumentRef
	for _, n := range in.managedResources() {
		// Skip scalers, which depend on the version only through the name of their group.
		if !isKnownType(n) || typeFacts(n).Target != "" { // A known type with a target is a scaler.
			continue
		}
		if isUtilityType(n.Resource().Type) {
			continue
		}
		for _, argument := range n.Arguments() {
			if mayDependOn(view, n.Written(argument), contract.Version) && !isNameTagOrTemplateReference(n, argument) {
				out = append(out, argumentRef{n, argument})
			}
		}
	}
	return out
}

// isNameTagOrTemplateReference reports whether an argument only identifies something. Modules put the
// version there to force a replacement, which does not change what an instance runs.
func isNameTagOrTemplateReference(n *flow.Node, argument string) bool {
	paths := []string{"name", "name_prefix", "display_name", "description", "base_instance_name", "computer_name_prefix", "tag_specifications"}
	paths = append(paths, typeFacts(n).Tags...)
	for _, l := range typeFacts(n).Launches {
		paths = append(paths, l.Arguments...)
	}
	return slices.ContainsFunc(paths, func(path string) bool {
		first, _, _ := strings.Cut(path, ".")
		return first == argument
	})
}
