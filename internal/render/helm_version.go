package render

import (
	"fmt"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/version"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Helm is the major version of Helm with which a unit is delivered.
type Helm int

// The versions.
const (
	UnknownHelm Helm = iota
	Helm3
	Helm4
)

// Helm returns the Helm version that delivers a unit, if all installations of its Flux or Argo CD in
// the revision agree. It is as costly as ArgoCDVersion.
func (u *Unit) Helm() Helm {
	shown := lists.Distinct(lists.Map(u.installations(), func(in installation) Helm { return in.helm }))
	if len(shown) != 1 {
		return UnknownHelm
	}
	return shown[0]
}

func (u *Unit) installations() []installation {
	switch {
	case u.Definition == nil:
		return nil
	case u.Definition.GroupKind() == manifest.Application:
		return argoCD.installations(u)
	case u.Definition.GroupKind() == manifest.HelmRelease:
		return helmController.installations(u)
	}
	return nil
}

func (t tool) helmOf(v version.Version) Helm {
	switch {
	case v.IsZero():
		return UnknownHelm
	case version.Older(v, t.firstWithoutHelm3, version.CoreOnly):
		return Helm3
	case version.Older(v, t.firstWithOurHelm4, version.CoreOnly):
		return UnknownHelm // This early Helm 4 treats null defaults differently from ours.
	}
	return Helm4
}

// HelmSwitch describes the installations of Flux or Argo CD that a change gives another Helm.
type HelmSwitch struct {
	// Objects has entries such as "Deployment helm-controller in flux-system/gotk-components.yaml".
	Objects []string
	// Digest covers those objects and their new versions. Approvals store it.
	Digest string
}

// FindHelmSwitch compares the installations that may deliver a unit, and returns nil if none gets another Helm.
// It is as costly as ArgoCDVersion.
func FindHelmSwitch(base, head *Unit) *HelmSwitch {
	before, after := base.installations(), head.installations()
	if len(before) == 0 || len(after) == 0 {
		return nil
	}
	key := helmSwitchKey{base.node.Graph, base.Kind, head.Kind}
	return OncePerGraph(head.node.Graph, key, func() *HelmSwitch { return helmSwitchBetween(before, after) })
}

type helmSwitchKey struct {
	base               *Graph
	baseKind, headKind string
}

func helmSwitchBetween(before, after []installation) *HelmSwitch {
	lost, gained := installationsNotIn(after, before), installationsNotIn(before, after)
	growth := map[Helm]int{}
	for _, in := range gained {
		growth[in.helm]++
	}
	for _, in := range lost {
		growth[in.helm]--
	}

	var objects, digests []string
	for _, in := range gained {
		// An upgrade may also rename the installation. The counts tell that from a move of two different ones.
		isReplaced := func(old installation) bool { return old.id == in.id || growth[old.helm] < 0 && growth[in.helm] > 0 }
		if slices.ContainsFunc(lost, isReplaced) {
			o := in.object
			objects = append(objects, fmt.Sprintf("%s %s in %s", o.Kind, o.Name, o.At(o.Value).File))
			digests = append(digests, manifest.Hash(in.id, in.version.String()))
		}
	}
	if len(objects) == 0 {
		return nil
	}
	return &HelmSwitch{Objects: lists.SortedUnique(objects), Digest: manifest.Hash(lists.SortedUnique(digests)...)}
}

// installationsNotIn returns the candidates that others lacks, or has with another Helm.
func installationsNotIn(others, candidates []installation) []installation {
	return lists.Filter(candidates, func(in installation) bool {
		return !slices.ContainsFunc(others, func(other installation) bool { return other.helm == in.helm && other.id == in.id })
	})
}
