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

// supplyRemote downloads a remote entry of resources or components, which was omitted from plan because
// kustomize must not open a connection. A base is built by itself, and supplied as manifests. A component
// patches the resources beside it, so its files are mounted into the build instead.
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

// maxRemoteDepth bounds remote bases that name further ones.
const maxRemoteDepth = 4

// downloadResource gets an entry of resources that is a git folder (o.Base) or a file (o.URL). Both are
// set for a URL without the suffix of a file, which is tried as a git folder first.
func downloadResource(g *render.Graph, o kustomize.Omission, depth int) ([]byte, error) {
	if o.Base == nil {
		return downloadManifests(g, o)
	}
	t, err := g.DownloadCommit(o.Base.URL, o.Base.Ref)
	if err == nil {
		return buildRemoteBase(g, t, o, depth)
	}
	if o.URL != "" && o.Base.Ref == "" { // It may be a file.
		if text, fileErr := downloadManifests(g, o); fileErr == nil {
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
		return nil, &render.RemoteError{What: o.Reason.String(), Name: o.Name, URL: o.URL, Err: err}
	}
	return text, nil
}

func remoteBaseError(o kustomize.Omission, cause error) error {
	url, what := fetch.NormalizeURL(o.Base.URL), "base"
	if o.Component {
		what = "component"
	}
	return &render.RemoteError{What: "its " + what + " " + url + " is remote", Name: url, URL: o.Base.URL, Err: cause}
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

func loadBase(g *render.Graph, t *revision.Tree, base *kustomize.RemoteBase) *kustomize.Plan {
	repository := render.Source{Root: "."}
	dir := repository.Path(base.Dir) // never above the root
	var noReplacementKustomization model.Value
	return kustomize.Load(t, g.Store(), dir, noReplacementKustomization)
}

// downloadFile gets YAML for kustomize. Our parser reads it first, to refuse a file that exceeds its limits.
func downloadFile(g *render.Graph, url string) ([]byte, *manifest.File, error) {
	text, err := g.DownloadText(url)
	if err != nil {
		return nil, nil, err
	}
	f := g.Parse("remote.yaml", text, manifest.WithoutPositions)
	if f.Err != nil {
		return nil, nil, errors.New(f.Err.Problem)
	}
	return text, f, nil
}
