package kustomization

import (
	"cmp"
	"errors"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/fetch"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/kustomize"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/revision"
)

// supplier adds to a kustomize build a part that the sandboxed kustomize may not read itself (an
// Omission), such as a remote base. It downloads or renders the part.
type supplier func(*kustomize.Plan) error

// supplierOf plans a chart in helmCharts, or a remote resource or component. It returns nil for other parts.
func supplierOf(r *render.Recipe, s *render.Source, o kustomize.Omission, options Options) supplier {
	g := r.Graph
	switch {
	case o.Chart != nil && !options.ByFlux:
		return planHelmChart(r, s, o)
	case o.Base != nil:
		g.NoteURL(o.Base.URL)
		r.WillDownload(o.Name, func() { _, _ = g.DownloadCommit(o.Base.URL, o.Base.Ref) })
	case o.URL != "":
		g.NoteURL(o.URL)
		r.WillDownload(o.Name, func() { _, _, _ = downloadFile(g, o.URL) })
	default:
		return nil
	}

	// With --unrelated the user says that a part has no machines. That is accepted unless there is
	// evidence of pools.
	mayPatchPools := o.Component && r.Content.Has(manifest.Clusters|manifest.Machines)
	isClaimedUnrelated := g.IsUnrelated(o.Name) && !mayPatchPools && !r.FilesShowPools()
	isSkipped := isClaimedUnrelated && r.SkipsDownload(o.Name)
	return func(plan *kustomize.Plan) error {
		if isSkipped && !hasPoolsOffline(g, o, 0) {
			return errUnrelated
		}

		err := supplyRemote(g, plan, o, 0)
		if err != nil && isClaimedUnrelated && !hasPoolsOffline(g, o, 0) {
			return errUnrelated
		}
		if remote, missing := errors.AsType[*render.RemoteError](err); missing && hasPoolsOffline(g, o, 0) {
			remote.Err = render.UnbuiltPoolsError{Err: remote.Err}
		}
		return err
	}
}

// hasPoolsOffline reports whether a local copy or the cache shows pools in a remote base or file.
func hasPoolsOffline(g *render.Graph, o kustomize.Omission, depth int) bool {
	const pools = manifest.Clusters | manifest.Machines
	if o.URL != "" {
		if text, err := g.OfflineText(o.URL); err == nil {
			return g.Parse("remote.yaml", text, 0).Content.Has(pools)
		}
	}
	if o.Base == nil || depth > maxRemoteDepth {
		return false
	}

	t, err := g.OfflineCommit(o.Base.URL, o.Base.Ref)
	if err != nil {
		return false
	}
	plan := loadBase(g, t, o.Base)
	for _, nested := range plan.Omitted {
		if hasPoolsOffline(g, nested, depth+1) {
			return true
		}
	}
	return plan.Content.Has(pools) || plan.TargetsPools()
}

func loadBase(g *render.Graph, t *revision.Tree, base *kustomize.RemoteBase) *kustomize.Plan {
	return kustomize.Load(t, g.Store(), (&render.Source{Root: "."}).Path(base.Dir), model.Value{})
}

// planRemotePatches plans the patches that a kustomization names by their URLs.
func planRemotePatches(r *render.Recipe, plan *kustomize.Plan) {
	g := r.Graph
	for _, patch := range plan.RemotePatches {
		g.NoteURL(patch.URL)
		r.WillDownload(patch.URL, func() { _, _, _ = downloadFile(g, patch.URL) })
	}
	r.AddStep(func(*render.Output) { supplyPatches(g, plan) })
}

func supplyPatches(g *render.Graph, plan *kustomize.Plan) {
	plan.SupplyPatches(func(url string) ([]byte, error) {
		text, _, err := downloadFile(g, url)
		if err != nil {
			return nil, &render.RemoteError{What: kustomize.NotFetched(url).String(), Name: url, Err: err}
		}
		return text, nil
	})
}

// planGeneratorFiles plans the ConfigMap files that a kustomization names by URL. One that is not
// available keeps its placeholder, so that what uses its key becomes unknown.
func planGeneratorFiles(r *render.Recipe, s *render.Source, plan *kustomize.Plan) {
	g := r.Graph
	for _, f := range plan.GeneratorFiles {
		g.NoteURL(f.URL)
		if r.SkipsDownload(f.URL) {
			continue
		}
		r.WillDownload(f.URL, func() { _, _ = g.DownloadText(f.URL) })
		r.AddStep(func(out *render.Output) {
			if err := supplyGeneratorFile(g, plan, f); err != nil && !errors.Is(err, fetch.ErrDisabled) {
				gap := render.UnavailableGap(&render.RemoteError{What: kustomize.NotFetched(f.URL).String(), Name: f.URL, Err: err})
				gap.Cause, gap.Extent = render.MattersIfChanged, render.OnlyListed
				gap.Position, gap.Digests.Inputs = f.Position, manifest.Hash(f.URL)
				out.Merge(&render.Output{Gaps: []render.Gap{gap}}, s)
			}
		})
	}
}

func supplyGeneratorFile(g *render.Graph, plan *kustomize.Plan, f kustomize.GeneratorFile) error {
	text, err := g.DownloadText(f.URL)
	if err == nil {
		plan.SupplyGeneratorFile(f, text)
	}
	return err
}

// maxRemoteDepth bounds remote bases that name further ones.
const maxRemoteDepth = 4

// supplyRemote gives a plan an entry of its resources or components.
func supplyRemote(g *render.Graph, plan *kustomize.Plan, o kustomize.Omission, depth int) error {
	if !o.Component {
		text, err := downloadResource(g, o, depth)
		if err == nil {
			plan.Supply(o, text)
		}
		return err
	}
	t, err := g.DownloadCommit(o.Base.URL, o.Base.Ref)
	if err != nil {
		return remoteBaseError(o, err)
	}
	component, err := planRemoteFolder(g, t, o, depth)
	if err == nil {
		plan.Mount(o, component)
	}
	return err
}

// downloadResource gets an entry of resources that is a git folder or a file. Some URLs may be either.
func downloadResource(g *render.Graph, o kustomize.Omission, depth int) ([]byte, error) {
	if o.Base == nil {
		return downloadManifests(g, o)
	}
	t, err := g.DownloadCommit(o.Base.URL, o.Base.Ref)
	if err == nil {
		return buildRemoteBase(g, t, o, depth)
	}
	if o.URL != "" && o.Base.Ref == "" {
		if text, notAFile := downloadManifests(g, o); notAFile == nil {
			return text, nil
		}
	}
	return nil, remoteBaseError(o, err)
}

func downloadManifests(g *render.Graph, o kustomize.Omission) ([]byte, error) {
	text, f, err := downloadFile(g, o.URL)
	if err == nil && f.Stats.Documents == 0 {
		err = errors.New("it contains no Kubernetes objects")
	}
	if err != nil {
		return nil, &render.RemoteError{What: o.Reason.String(), Name: o.Name, Err: err}
	}
	return text, nil
}

func remoteBaseError(o kustomize.Omission, cause error) error {
	url, what := fetch.NormalizeURL(o.Base.URL), "base"
	if o.Component {
		what = "component"
	}
	return &render.RemoteError{What: "its " + what + " " + url + " is remote", Name: url, Err: cause}
}

func buildRemoteBase(g *render.Graph, t *revision.Tree, base kustomize.Omission, depth int) ([]byte, error) {
	plan, err := planRemoteFolder(g, t, base, depth)
	if err != nil {
		return nil, err
	}
	text, fault := plan.YAML()
	if fault != nil {
		return nil, remoteBaseError(base, fault)
	}
	return text, nil
}

// planRemoteFolder plans a folder of another repository, and supplies its own remote parts.
func planRemoteFolder(g *render.Graph, t *revision.Tree, base kustomize.Omission, depth int) (*kustomize.Plan, error) {
	plan := loadBase(g, t, base.Base)
	supplyPatches(g, plan)
	for _, f := range plan.GeneratorFiles {
		_ = supplyGeneratorFile(g, plan, f) // on failure it keeps its placeholder
	}
	var failed error
	for _, o := range plan.Omitted {
		isRemote := o.Base != nil || o.URL != ""
		if !isRemote || depth == maxRemoteDepth {
			return nil, remoteBaseError(base, errors.New(o.Reason.String()))
		}
		// The others are tried too, so that one run names every refused host.
		failed = cmp.Or(failed, supplyRemote(g, plan, o, depth+1))
	}
	if failed == nil && plan.Err != nil {
		failed = remoteBaseError(base, plan.Err)
	}
	return plan, failed
}

// downloadFile gets YAML for kustomize, which must not see text past the limits of our parser.
func downloadFile(g *render.Graph, url string) ([]byte, *manifest.File, error) {
	text, err := g.DownloadText(url)
	if err != nil {
		return nil, nil, err
	}
	f := g.Parse("remote.yaml", text, 0)
	if f.Err != nil {
		return nil, nil, errors.New(f.Err.Problem)
	}
	return text, f, nil
}
