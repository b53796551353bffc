package checkrun

import (
	"bytes"
	"context"
	"maps"
	"slices"

	versions "github.com/rollout-pin/kubectl-rollout-pin/checks/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/realpath"
)

// contentSource is a Source that supports --checks.
type contentSource interface {
	// contents reads the source again, with a reader that keeps every kind. first is the result of
	// the earlier read for the rollout check, and is used if the input cannot be read twice.
	contents(ctx context.Context, r reader, first *comparison) (*contents, error)
}

// contents is the input of `--checks render,lint,explain`. The rollout check reads only the kinds that affect
// machines, but these groups need all objects, and also files that are no manifests.
type contents struct {
	objects []objectChange
	// baseIsLive is true if the base (the state before the change) is the cluster, which is not read yet.
	baseIsLive bool
	// plainBase is the base, if that is a dump or plain manifests.
	plainBase *model.Snapshot
	// folders are searched for Terraform modules and RenderPin files.
	folders     []folder
	unreadParts []unreadPart
}

// unreadPart is a part of the change that --checks cannot examine, and how to fix that.
type unreadPart struct{ what, how string }

func (c *contents) manifests() []*model.Object {
	return lists.Map(c.objects, func(o objectChange) *model.Object { return o.head.Object })
}

func (Revisions) contents(ctx context.Context, r reader, _ *comparison) (*contents, error) {
	again, err := r.readChange(ctx)
	if err != nil {
		return nil, err
	}
	all := r.contentsOf(again)
	all.folders, err = r.repositories(ctx)
	return all, err
}

func (s Files) contents(ctx context.Context, r reader, first *comparison) (*contents, error) {
	all, err := r.objectContents(ctx, first)
	if err != nil {
		return nil, err
	}
	if bases := lists.Filter(s.Base, realpath.IsDir); len(bases) > 0 {
		all.folders = r.pairWithBaseFolders(bases)
	}
	if len(all.folders) == 0 {
		all.folders, err = r.repositories(ctx)
	}
	return all, err
}

func (r reader) objectContents(ctx context.Context, first *comparison) (*contents, error) {
	if !r.canReadAgain() {
		all := r.contentsOf(first.change)
		all.unreadParts = []unreadPart{{"the objects of a named pipe, except ConfigMaps and machine-related ones", "pass files or standard input"}}
		return all, nil
	}

	again, err := r.readChange(ctx)
	if err != nil {
		return nil, err
	}
	return r.contentsOf(again), nil
}

// contents reads only the proposed manifests. Each group asks the cluster for what it needs.
func (Cluster) contents(ctx context.Context, r reader, first *comparison) (*contents, error) {
	all, err := Files{}.contents(ctx, r, first)
	if err != nil {
		return nil, err
	}
	all.baseIsLive = true
	return all, nil
}

// contents renders the revision that Flux or Argo CD is about to apply. Its plan cannot render single units
// again, so every add-on is traced.
func (s *Sync) contents(ctx context.Context, r reader, _ *comparison) (*contents, error) {
	rendering, err := r.newRenderer(ctx, r.Cluster)
	if err != nil {
		return nil, err
	}
	plan, err := s.next.Plan(rendering.options, r.trustURL)
	if err != nil {
		return nil, err
	}

	all := &contents{baseIsLive: true}
	for _, o := range plan.Objects() {
		all.objects = append(all.objects, objectChange{head: o})
	}
	if s.next.Files == nil {
		all.unreadParts = []unreadPart{{"the files of the repository, which Argo CD does not give to a hook", "run check --checks in CI too"}}
	} else {
		all.folders = []folder{r.artifactFolder(s.next.Files)}
	}
	return all, nil
}

// contentsOf pairs each proposed object with its previous version. A change has one Scope for each
// management cluster, and plain manifests or a dump have exactly one.
//
// Every object has the values that kustomize reads, as for the render-version command, whichever tool applies it.
func (r reader) contentsOf(change *pipeline.Change) *contents {
	all := &contents{objects: pairInUnits(change.Units.Entries), unreadParts: brokenFiles(change)}
	if len(change.Units.Entries) == 0 { // plain manifests have no units
		for _, o := range change.Scopes[0].Desired.All() {
			all.objects = append(all.objects, objectChange{head: &render.Object{Object: manifest.AsKustomizeReads(o)}})
		}
	}
	if change.BaseIsPlain() {
		all.plainBase = change.Scopes[0].Base
		all.objects = pairByName(all.objects, lists.Map(all.plainBase.All(), manifest.AsKustomizeReads))
	}
	all.objects = lists.Filter(all.objects, func(o objectChange) bool { return r.Selects(o.head.Object) })
	return all
}

// brokenFiles lists the changed files that no longer parse, if they had an object that --checks
// examines or now mention a render version. The rollout check may have ignored them.
func brokenFiles(change *pipeline.Change) []unreadPart {
	var out []unreadPart
	for _, name := range slices.Sorted(maps.Keys(change.Files)) {
		file := change.Files[name]
		if !file.Selected() || file.Ignored() {
			continue
		}
		before, after := file.Manifests()
		if after == nil || after.Err == nil {
			continue
		}

		_, text := file.Texts()
		wasChecked := before != nil && slices.ContainsFunc(before.Objects, hasVersionOrModule)
		namesVersion := !after.Template && bytes.Contains(text, []byte(versions.DefaultVersionKey)) // a template need not parse
		if wasChecked || namesVersion {
			out = append(out, unreadPart{name + ", which does not parse", "fix the file, or exclude it with --ignore if it affects no machines"})
		}
	}
	return out
}
