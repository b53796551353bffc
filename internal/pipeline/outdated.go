package pipeline

import (
	"cmp"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/apply"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Controllers do not apply a commit atomically: a unit can sync the new files before its own
// definition is updated or removed. This file renders that state.

// findDropped sets Dropped in the units of the base.
func (c *Change) findDropped() error {
	for _, was := range c.Units.Base {
		if !c.maySyncOutdated(was) {
			continue
		}
		outdated, err := c.renderOutdated(was)
		if err != nil {
			return err
		}
		if outdated == nil || restsOnChartVersion(was, outdated) {
			continue
		}
		was.Dropped = map[model.Reference]bool{}
		for _, o := range was.Objects {
			was.Dropped[o.Reference()] = true
		}
		for _, o := range outdated.Objects {
			delete(was.Dropped, o.Reference())
		}
	}
	return nil
}

// maySyncOutdated reports whether the definition and the files of a unit change together.
func (c *Change) maySyncOutdated(was *target.Unit) bool {
	switch {
	case was.Definition == nil, was.Dormant, was.Pending, len(was.Objects) == 0:
		return false
	case !was.Definition.Find("spec").Exists():
		return false
	case was.Peer != nil && sameSpec(was, was.Peer):
		return false
	case !apply.SyncsOutdated(was):
		return false
	case !c.revisions:
		return true
	case was.Kind == manifest.ApplicationSet.Kind: // its generators may read the names of folders
		return len(c.Files) > 0
	}
	return slices.ContainsFunc(was.Inputs, c.fileChanged)
}

// sameSpec leaves out the fields to which the API server gives defaults.
func sameSpec(was, now *target.Unit) bool {
	old, changed := was.Definition.Find("spec"), now.Definition.Find("spec")
	var defaulted []string
	if was.Observed && !changed.Find("force").Exists() {
		defaulted = []string{"force"}
	}
	return manifest.Canonical(old, defaulted...) == manifest.Canonical(changed, defaulted...)
}

// restsOnChartVersion reports whether a HelmRelease ignores the edits of its chart, because the
// version stays.
func restsOnChartVersion(was *target.Unit, outdated *render.Unit) bool {
	chart := was.Definition.Find("spec", "chart", "spec")
	if !chart.Exists() || chart.Find("reconcileStrategy").Text() == "Revision" {
		return false
	}
	return was.ChartVersion == outdated.ChartVersion
}

// renderOutdated renders the files of the head with a definition of the base. It returns nil if
// that does not build, or reads nothing of the head.
func (c *Change) renderOutdated(was *target.Unit) (*render.Unit, error) {
	if len(c.head.Graphs) == 0 && was.Peer != nil {
		return was.Peer.Unit, nil // a preflight has only the output of the new definition
	}
	key := was.Key() + was.Home + was.Digest
	if u, known := c.outdated[key]; known {
		return u, nil
	}
	u, err := c.head.renderWith(was)
	if c.outdated == nil {
		c.outdated = map[string]*render.Unit{}
	}
	c.outdated[key] = u
	return u, err
}

func (s *Side) renderWith(was *target.Unit) (*render.Unit, error) {
	isIt := func(u *render.Unit) bool { return u.ID == was.ID }
	for _, g := range s.Graphs {
		in := g.Input
		in.Paths, in.Kustomization, in.Releases = nil, "", nil
		in.Other = cmp.Or(in.Other, in.Tree) // a missing file then breaks the build
		in.Objects = append(objectsReadBy(was), was.Definition.Object)
		trial, err := g.Renderer.Graph(s.ctx, in)
		if err != nil {
			return nil, err
		}
		side := &Side{Graphs: []*render.Graph{trial}}
		if err := side.renderKnown(func(u *render.Unit) bool { return isIt(u) && len(u.Inputs) > 0 }); err != nil {
			return nil, err
		}
		for _, u := range side.Units() {
			if isIt(u) && builds(u) {
				return u, nil
			}
		}
	}
	return nil, nil
}

// objectsReadBy lists the sources, ConfigMaps and Secrets of a unit.
func objectsReadBy(was *target.Unit) []*model.Object {
	u := was
	if was.Observed && was.Peer != nil {
		u = was.Peer
	}
	var out []*model.Object
	for _, provider := range lists.Distinct(u.Providers) {
		for _, o := range provider.Objects {
			if slices.Contains(u.Reads, o.Reference()) || o.GroupKind() == manifest.ArtifactGenerator {
				out = append(out, o.Object)
			}
		}
	}
	return out
}

// builds reports whether the controller would get an output to prune by.
func builds(u *render.Unit) bool {
	switch {
	case u.Rendered():
		return true
	case u.Pending, len(u.Objects) == 0:
		return false
	}
	return !slices.ContainsFunc(u.Gaps, func(gap render.Gap) bool { return gap.Cause.FailsForReal() })
}
