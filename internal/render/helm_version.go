package render

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/Masterminds/semver/v3"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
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
	case u.Definition.GroupKind() == manifest.Application, u.Definition.GroupKind() == manifest.ApplicationSet:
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

// seriesOf tells apart installations whose Helm is unknown. It names the kind of Helm, or else returns the range
// of a FluxInstance that spans several kinds, so that any edit of such a range is a possible switch.
func (t tool) seriesOf(o *model.Object) string {
	kindOfHelm := func(v version.Version) string { return fmt.Sprint("Helm ", t.helmOf(v)) }
	if o.GroupKind() != manifest.FluxInstance {
		return kindOfHelm(t.versionOf(o))
	}
	versions := o.Find("spec", "distribution", "version").Text()
	if kinds := lists.Distinct(lists.Map(helmControllersIn(versions), kindOfHelm)); len(kinds) == 1 {
		return kinds[0]
	}
	return versions
}

// helmControllersIn lists the helm-controller of each Flux release, present or future, that a range matches.
// The Flux Operator reads the range with the same library.
func helmControllersIn(versions string) (found []version.Version) {
	constraint, err := semver.NewConstraint(versions)
	if err != nil {
		return nil
	}
	const minors, patches = 40, 20
	for minor := range minors {
		for patch := range patches {
			if constraint.Check(semver.New(2, uint64(minor), uint64(patch), "", "")) {
				found = append(found, helmControllerOfFlux(minor, patch))
			}
		}
	}
	return found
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
	growth := map[string]int{}
	for _, in := range gained {
		growth[in.series]++
	}
	for _, in := range lost {
		growth[in.series]--
	}

	var objects, digests []string
	for _, in := range gained {
		// An upgrade may also rename the installation. The counts tell that from a move of two different ones.
		isReplaced := func(old installation) bool { return old.id == in.id || growth[old.series] < 0 && growth[in.series] > 0 }
		if slices.ContainsFunc(lost, isReplaced) {
			objects = append(objects, in.title)
			digests = append(digests, manifest.Hash(in.id, cmp.Or(in.chartVersion, in.version.String())))
		}
	}
	if len(objects) == 0 {
		return nil
	}
	return &HelmSwitch{Objects: lists.SortedUnique(objects), Digest: manifest.Hash(lists.SortedUnique(digests)...)}
}

// installationsNotIn returns the candidates that others lacks, or may have with another Helm.
func installationsNotIn(others, candidates []installation) []installation {
	return lists.Filter(candidates, func(in installation) bool {
		return !slices.ContainsFunc(others, func(other installation) bool { return other.series == in.series && other.id == in.id })
	})
}
