package kustomize

import (
	"regexp"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
)

// Edit is a change that a kustomization makes to objects that are defined elsewhere: a patch, a
// replacement, a replica count, or a generator that merges.
//
// If a remote base is not downloaded, its edits are the only evidence of what it holds. A patch with
// `target: {kind: MachineDeployment}` suggests that it has machine pools.
type Edit struct {
	// Target names the objects. A field is empty if it is a pattern or is not given.
	Target kinds.Link
	// OutputNames are the names that the target may have after the build. An empty one stands for any.
	OutputNames []string
	// Text is the patch or the entry. It may hold a secret.
	Text string
	// LeftOut is true if the build failed for lack of the edit's target or source, and ran without it.
	LeftOut bool

	// selector is the target as it is written. It is absent if the edit names its own target.
	selector model.Value
	// digest covers the files that the edit takes values from.
	digest string
	// isReplacement is true if the edit copies a value from another object.
	isReplacement bool
}

// TargetsPools reports whether any patch or replacement of the build is written for pools.
func (p *Plan) TargetsPools() bool {
	for _, entry := range p.editEntries() {
		for _, fragment := range entry.fragments {
			if slices.ContainsFunc(fragment.edits, Edit.SelectsPools) {
				return true
			}
		}
	}
	return false
}

// poolKind matches the kinds of pools, clusters and templates that are recognizable without their API group.
var poolKind = regexp.MustCompile(`Machine(Deployment|Pool|Template)|ControlPlane|KubeadmConfig|(Talos|RKE2|KThrees|K0sWorker|EKS)Config|ClusterClass|HostedCluster|NodePool`)

// poolField matches the path, in a JSON patch or a replacement, of a field that only clusters and pools have.
var poolField = regexp.MustCompile(`\bspec[/.](topology|template[/.]spec[/.](version|bootstrap|infrastructureRef))\b`)

// SelectsPools reports whether the edit is written for a pool, a cluster or one of their templates.
func (e Edit) SelectsPools() bool {
	gk := model.GroupKind{Group: e.Target.Group, Kind: e.Target.Kind}
	switch {
	case kinds.RoleOf(gk) == kinds.Product: // a product such as Rancher turns it into Cluster API objects
		return true
	case gk.Group != "": // an auxiliary kind, such as MachineHealthCheck, does not describe machines
		return kinds.IsMachineAPIGroup(gk.Group) && kinds.RoleOf(gk) != kinds.Auxiliary
	case gk.Kind == model.ClusterKind.Kind: // databases have that kind too
		return strings.Contains(e.Text, "topology")
	case gk.Kind == "" && poolField.MatchString(e.Text):
		return true
	}
	kindPattern := e.selector.Get("kind").Text() // such as ".*MachineTemplate", for which gk.Kind is empty
	return poolKind.MatchString(gk.Kind) || poolKind.MatchString(kindPattern)
}

// SelectsOtherManager reports whether the edit is written for an object of another node manager.
func (e Edit) SelectsOtherManager(set kinds.Set) bool {
	_, found := set.OtherManagerKind(e.Target.Group, e.Target.Kind)
	return found
}

func (e Edit) kindAndName() kinds.Link { return kinds.Link{Kind: e.Target.Kind, Name: e.Target.Name} }

// HasSelector reports whether the edit applies to whatever a selector matches, which may be nothing.
func (e Edit) HasSelector() bool { return e.selector.Exists() }

// MaySelect reports whether the group and kind of the selector, which are patterns, match those given.
func (e Edit) MaySelect(gk model.GroupKind) bool {
	return matchesPattern(e.selector.Get("group").Text(), gk.Group) && matchesPattern(e.selector.Get("kind").Text(), gk.Kind)
}

// matchesPattern is also true for an empty or invalid pattern.
func matchesPattern(pattern, text string) bool {
	matches, err := regexp.MatchString("^(?:"+pattern+")$", text)
	return pattern == "" || err != nil || matches
}

// removal matches what deletes an object, keeps it out of the output, or renames it.
var removal = regexp.MustCompile(`\$patch["']?\s*:\s*["']?delete|local-config|/metadata/name\b`)

// Deletes reports whether the edit may remove its target from the output.
func (e Edit) Deletes() bool { return removal.MatchString(e.Text) }
