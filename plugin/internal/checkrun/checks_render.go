package checkrun

import (
	"context"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/helm"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/coverage"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/rendercheck"
)

// checkRender runs `--checks render`. Some tools update machines only when the version of their configuration
// changes, so an edit without a version bump never reaches them. Users declare that version in two ways:
//
//   - An object has the annotation rollout-pin.dev/render-version, which covers that object.
//   - A RenderPin file names the version of a chart or generator, and stores a fingerprint of its output.
func (r reader) checkRender(ctx context.Context, all *contents) (groupResult, error) {
	objects := all.objects
	var unread model.Result
	// If the base is the live cluster, read the previous version of each object from it.
	if all.baseIsLive {
		stored, err := r.Cluster.Stored(ctx, all.manifests(), render.DefaultVersionKey)
		if err != nil {
			return groupResult{}, err
		}
		objects = pairByName(objects, stored.Objects)
		unread = notesForUnreadObjects(all.manifests(), stored.Refused)
	}

	out, err := checkVersions(objects)
	if err != nil {
		return groupResult{}, err
	}
	out.Merge(unread)

	charts, err := r.newRenderer(ctx, nil)
	if err != nil {
		return groupResult{}, err
	}
	for _, f := range all.folders {
		found, err := r.checkPins(ctx, f, charts)
		if err != nil {
			return groupResult{}, err
		}
		out.Add(found)
	}
	for _, part := range all.unreadParts {
		out.Merge(rendercheck.NotCompared(nil, "render versions are not checked in "+part.what, part.how))
	}

	examined := coverage.Result{
		Examined: out.Subjects + len(out.Findings), // a finding may be about a removed pin
		Gaps:     coverage.NewGaps(coverage.Subject, out.NotEvaluated...),
	}
	return groupResult{Result: model.Result{Findings: out.Findings}, coverage: examined, headSuppressions: out.headSuppressions, baseSuppressions: out.baseSuppressions}, nil
}

// checkPins checks the RenderPins of a folder before (base) and after (head) the change. Their charts
// may download dependencies. The hosts that the base uses become trusted, so the head may use them too.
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
			out.Merge(rendercheck.NotCompared(o.Ref(), "the API server denies access to this "+o.Kind+", so its render version is not compared", grant))
		} else {
			unversioned = append(unversioned, o.Kind)
		}
	}
	if len(unversioned) > 0 {
		names := lists.JoinAtMost(lists.SortedUnique(unversioned), maxNamesInMessage)
		out.Merge(rendercheck.NotCompared(nil, "the API server denies access to objects of "+names+", so the removal of a render version there would go unnoticed", grant))
	}
	return out
}
