package pipeline

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// A comparison downloads nothing that --unrelated names. This file finds the changed units among
// those, and repeats the comparison with their remote content. Its functions are no methods, because the
// public API reaches Change.

// ChangedSkippedUnits lists the units of both sides whose skipped content may differ.
func ChangedSkippedUnits(c *Change) []*render.Unit {
	if !c.HasBase() || len(c.head.Graphs) == 0 {
		return nil
	}
	units := target.DeliveredUnits(slices.Concat(c.Units.Head, c.Units.Base))
	return lists.FilterMap(units, func(u *target.Unit) (*render.Unit, bool) {
		return u.Unit, u.SelectedOnEitherSide() && u.SkippedDownload() && c.skippedContentChanges(u)
	})
}

func (c *Change) skippedContentChanges(u *target.Unit) bool {
	switch {
	case c.BaseIsPlain():
		return !isAsStored(u, c.base.Plain)
	case u.OtherSide == nil, !u.DeletionRisk.IsZero():
		return true
	case !slices.Equal(u.Revisions, u.OtherSide.Revisions):
		return true
	}
	return !slices.EqualFunc(u.Gaps, u.OtherSide.Gaps, render.Gap.Equal)
}

// isAsStored reports whether a cluster or dump has the same spec, values and sources for a unit. It
// cannot show that for files in git.
func isAsStored(u *target.Unit, cluster *model.Snapshot) bool {
	if u.Definition == nil || len(u.InputFiles) > 0 {
		return false
	}

	for _, o := range append(objectsReadBy(u), u.Definition.Object) {
		stored, found := cluster.Get(o.GroupKind(), o.Namespace, o.Name)
		if !found && o.Kind == "HelmRepository" {
			continue // it selects neither a version nor values
		}
		if !found || contentWithoutDefaults(stored) != contentWithoutDefaults(o) {
			return false
		}
	}
	return true
}

// fluxDefaults are the fields that the API server adds to the objects of Flux.
var fluxDefaults = map[string]string{"reconcileStrategy": "ChartVersion", "version": "*", "force": "false", "provider": "generic", "timeout": "60s"}

// contentWithoutDefaults returns a digest of an object's spec and data. Helm values count in full.
func contentWithoutDefaults(o *model.Object) string {
	spec := o.Find("spec").Canonical(func(field string, v model.Value) bool {
		text, hasDefault := fluxDefaults[field]
		return hasDefault && v.Text() == text
	})
	return manifest.Hash(spec, manifest.Canonical(o.Find("spec", "values")), fmt.Sprintf("%q", manifest.DecodedData(o)))
}

// CompareWithDownloads repeats a comparison with the remote content of some units. It leaves c as it is.
func CompareWithDownloads(c *Change, units []*render.Unit) (*Change, error) {
	base, err := c.base.withDownloads(units) // its URLs decide which hosts the head may contact
	if err != nil {
		return nil, err
	}
	head, err := c.head.withDownloads(units)
	if err != nil {
		return nil, err
	}

	if c.comparesRevisions {
		files := map[string]ChangedFile{}
		for name, file := range c.Files {
			i := slices.Index(c.head.Graphs, file.head)
			files[name] = ChangedFile{file.name, head.Graphs[i], base.Graphs[i]}
		}
		return (&Revisions{Head: head, Base: base, Files: files, ref: c.baseRef}).Compare(c.Mode)
	}

	if err := cmp.Or(base.Render(isSelected), head.Render(isSelected)); err != nil {
		return nil, err
	}
	second, err := Compare(head, base, c.Mode)
	if err != nil {
		return nil, err
	}
	second.Files = c.Files
	return second, nil
}

// HeadWithDownloads renders only the head again, for a caller that must then read more of a live cluster.
func HeadWithDownloads(c *Change, units []*render.Unit) (*Side, error) {
	head, err := c.head.withDownloads(units)
	if err != nil {
		return nil, err
	}
	return head, head.Render(isSelected)
}

func (s *Side) withDownloads(units []*render.Unit) (*Side, error) {
	second := *s
	second.Graphs = nil
	for _, g := range s.Graphs {
		graph, err := g.WithDownloads(units)
		if err != nil {
			return nil, err
		}
		second.Graphs = append(second.Graphs, graph)
	}
	return &second, nil
}
