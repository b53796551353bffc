package checkrun

import (
	"context"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	rendering "github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/helm"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/coverage"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/rendercheck"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/suppression"
)

// renderChecks is the result of the render check, with the suppressions after (head) and before (base)
// the change.
type renderChecks struct {
	rendercheck.Result
	head, base suppression.RunInputs
}

// checkRender checks that rendered output changes only with a version bump. It covers the objects with
// a render version on either side, and the RenderPins (stored fingerprints of output).
func (r reader) checkRender(ctx context.Context, all *contents, entry *coverage.Entry) (extraChecks, error) {
	objects := all.objects
	var unread model.Result
	if all.live {
		stored, err := r.Cluster.Stored(ctx, all.manifests(), render.DefaultVersionKey)
		if err != nil {
			return extraChecks{}, err
		}
		objects = pairByName(objects, stored.Objects)
		unread = notesForUnreadObjects(all.manifests(), stored.Refused)
	}

	out, err := checkVersions(objects)
	if err != nil {
		return extraChecks{}, err
	}
	out.Merge(unread)

	charts, err := r.newRenderer(ctx, nil)
	if err != nil {
		return extraChecks{}, err
	}
	for _, f := range all.folders {
		found, err := r.checkPins(ctx, f, charts)
		if err != nil {
			return extraChecks{}, err
		}
		out.Add(found)
	}
	for _, part := range all.unreadParts {
		out.Merge(rendercheck.NotCompared(nil, "render versions are not checked in "+part.what, part.how))
	}

	entry.Examined(out.Subjects + len(out.Findings)) // a finding may be about a removed pin
	entry.Missed(out.NotEvaluated...)
	return extraChecks{Result: model.Result{Findings: out.Findings}, head: out.head, base: out.base}, nil
}

// checkPins checks the RenderPins of a folder. Chart dependencies are downloaded as for any other
// chart.
func (r reader) checkPins(ctx context.Context, f folder, charts renderer) (rendercheck.Result, error) {
	download := func(ctx context.Context, d helm.Dependency) ([]byte, error) {
		return charts.downloads.Chart(ctx, d.Repository, d.Name, d.Version)
	}
	f.head.reader.Dependencies = download
	f.base.reader.Dependencies = func(ctx context.Context, d helm.Dependency) ([]byte, error) {
		r.trustURL(d.Repository)
		return download(ctx, d)
	}

	head := rendercheck.Checkout{Pins: f.pins(f.head), Place: f.head.pin}
	var base rendercheck.Checkout
	if f.base.tree != nil {
		base = rendercheck.Checkout{Pins: f.pins(f.base), Place: f.base.pin}
	}
	return rendercheck.Pins(ctx, head, base)
}

// CheckVersions runs the render check on plain objects, such as the items of the KRM function.
func CheckVersions(head, base []*model.Object) (rendercheck.Result, error) {
	objects := lists.Map(head, func(o *model.Object) objectChange { return objectChange{head: &rendering.Object{Object: o}} })
	found, err := checkVersions(pairByName(objects, base))
	return found.Result, err
}

func checkVersions(objects []objectChange) (renderChecks, error) {
	var out renderChecks
	heads := model.NewBuilder()
	bases := model.NewBuilder()
	for _, o := range objects {
		base := o.base
		if base == nil {
			base = rendercheck.Renamed(o.head, o.removed)
		}

		hadVersion := base != nil && rendercheck.HasVersion(base.Value)
		if !hadVersion && !rendercheck.HasVersion(o.head.Value) {
			continue
		}
		out.Subjects++
		if base == nil {
			continue
		}

		found, err := rendercheck.Object(o.head, base)
		if err != nil {
			return out, err
		}
		out.Merge(found)

		// Findings use the new name, so the previous version gets that name too, for looking up
		// suppressions.
		before := *base.Object
		before.Name = o.head.Name
		heads.Add(o.head.Object)
		bases.Add(&before)
	}

	out.head.Snapshots = []*model.Snapshot{heads.Snapshot()}
	out.base.Snapshots = []*model.Snapshot{bases.Snapshot()}
	return out, nil
}

// notesForUnreadObjects returns "not evaluated" notes for Secrets and refused objects, whose live
// version is unknown.
func notesForUnreadObjects(manifests, refused []*model.Object) model.Result {
	const grant = "grant the verb get on the kind, or run check --base-ref with --checks render in CI"

	var out model.Result
	for _, o := range manifests {
		if o.GroupKind() == manifest.Secret && rendercheck.HasVersion(o.Value) {
			out.Merge(rendercheck.NotCompared(o.Ref(), "the render version of a Secret is not compared with the cluster", "run check --base-ref with --checks render in CI"))
		}
	}

	var unversioned []string
	for _, o := range refused {
		if rendercheck.HasVersion(o.Value) {
			out.Merge(rendercheck.NotCompared(o.Ref(), "the cluster refuses to show this "+o.Kind+", so its render version is not compared", grant))
		} else {
			unversioned = append(unversioned, o.Kind)
		}
	}
	if len(unversioned) > 0 {
		names := lists.JoinAtMost(lists.SortedUnique(unversioned), fewNames)
		out.Merge(rendercheck.NotCompared(nil, "the cluster refuses to show objects of "+names+", so the removal of a render version there would go unnoticed", grant))
	}
	return out
}
