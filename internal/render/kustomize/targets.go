package kustomize

import (
	"regexp"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

// poolKind matches the kinds that need no group to be told from those of add-ons.
var poolKind = regexp.MustCompile(`Machine(Deployment|Pool|Template)|ControlPlane|KubeadmConfig|ClusterClass|HostedCluster|NodePool`)

// TargetsPools reports whether a patch or a replacement selects pools, which an omitted part may hold.
func (p *Plan) TargetsPools() bool {
	for _, l := range p.layers {
		for _, field := range []string{"patches", "patchesJson6902"} {
			for _, patch := range l.field(field).Items() {
				if selectsPools(patch.Find("target"), patch) {
					return true
				}
			}
		}

		for _, replacement := range l.field("replacements").Items() {
			for _, target := range replacement.Find("targets").Items() {
				if selectsPools(target.Find("select"), target) {
					return true
				}
			}
		}
	}
	return false
}

func selectsPools(selector, edit model.Value) bool {
	gk := model.GroupKind{Group: selector.Find("group").Text(), Kind: selector.Find("kind").Text()}
	switch {
	case gk.Group != "":
		return kinds.IsMachineAPIGroup(gk.Group) && kinds.RoleOf(gk) != kinds.Auxiliary
	case gk.Kind == manifest.Cluster.Kind: // databases have that kind too
		return strings.Contains(manifest.Canonical(edit), "topology")
	}
	return poolKind.MatchString(gk.Kind)
}
