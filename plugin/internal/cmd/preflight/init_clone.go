package preflight

import (
	"context"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/types"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/display"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/mask"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/fetch"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/git"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/hooks"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/hooks/install"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/workdir"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source"
)

// completeFromClone fills in the parts of the printed steps that only the user's clone can tell.
func (o *preflightInitOptions) completeFromClone(ctx context.Context) {
	if argo := o.hook.ArgoCD; argo != nil {
		argo.HookSource = sourceOfClone(ctx, argo.Sources)
		return
	}
	o.hook.Flux.Descendants = descendantsToGate(o.renderedClone(ctx), o.hook.Target)
}

// sourceOfClone returns the URL under which an Application reads this clone's repository, or nothing. It has a
// revision if the Application follows one branch, because an approval must arrive with its change. A tag or a
// commit would lack the new hook.
func sourceOfClone(ctx context.Context, sources []install.GitSource) install.GitSource {
	clone := git.Repository{Dir: "."}
	for _, remote := range clone.Remotes(ctx) {
		remoteURL, _ := git.Run(ctx, clone.Dir, "config", "--get", "remote."+remote+".url") // Without a URL, nothing matches.
		own := lists.Distinct(lists.Filter(sources, func(s install.GitSource) bool {
			hasSecret := fetch.WithoutLogin(s.URL) != s.URL || fetch.HasTokenInPath(s.URL) || mask.Text(s.URL) != s.URL
			return fetch.Host(s.URL) != "" && fetch.NormalizeURL(s.URL) == fetch.NormalizeURL(remoteURL) && !hasSecret
		}))
		if len(own) == 0 {
			continue
		}
		branch := strings.TrimPrefix(own[0].Revision, "refs/heads/")
		isBranch := clone.Commit(ctx, "refs/remotes/"+remote+"/"+branch) != "" || clone.Commit(ctx, "refs/heads/"+branch) != ""
		if len(own) == 1 && isBranch {
			return own[0]
		}
		return install.GitSource{URL: own[0].URL}
	}
	return install.GitSource{}
}

// renderedClone renders the working directory once, without downloads. It returns nil if that is not in a git
// repository or cannot be rendered, of which the search for the target has warned or will warn.
func (o *preflightInitOptions) renderedClone(ctx context.Context) []*render.Unit {
	if _, found := workdir.RepositoryRoot(); o.cloneUnits != nil || !found {
		return o.cloneUnits
	}
	options, in := source.Options{
		Filenames: []string{"."}, Recursive: true, Tolerant: true, Variables: source.NewVariables(), Kinds: kinds.DescribesMachines,
	}.Pipeline()
	if side, err := pipeline.Load(ctx, options, in); err == nil {
		o.cloneUnits = side.Units()
	}
	return o.cloneUnits
}

// mayNeedDownloads reports whether rendering the repository may need a remote chart or source. It is false if the
// repository has Flux objects, and all of them render from its own files.
func mayNeedDownloads(units []*render.Unit) bool {
	hasDefinitions := slices.ContainsFunc(units, func(u *render.Unit) bool { return u.Definition != nil })
	return !hasDefinitions || slices.ContainsFunc(units, func(u *render.Unit) bool {
		return u.Pending || slices.ContainsFunc(u.Gaps, func(gap render.Gap) bool { return gap.Cause == render.Unavailable })
	})
}

// descendantsToGate lists the Kustomizations below the target that can change machines, themselves or through a
// HelmRelease, and would not wait for the preflight.
func descendantsToGate(units []*render.Unit, target types.NamespacedName) []types.NamespacedName {
	isKustomization := func(u *render.Unit) bool {
		return u.Definition != nil && u.Definition.GroupKind() == manifest.Kustomization
	}
	isTarget := func(u *render.Unit) bool {
		return isKustomization(u) && u.Name == target.Name && (u.Namespace == target.Namespace || u.Namespace == "")
	}

	var checked *model.Object
	var withMachines []*model.Object
	for _, u := range units {
		if !slices.ContainsFunc(u.Objects, func(o *render.Object) bool { return kinds.DescribesMachines(o.GroupKind()) }) {
			continue
		}
		applier := nearest(u, isKustomization)
		if root := nearest(applier, isTarget); root != nil && root != applier {
			checked = root.Definition.Object
			withMachines = append(withMachines, applier.Definition.Object)
		}
	}
	if checked == nil {
		return nil
	}

	all := lists.Map(lists.Filter(units, isKustomization), func(u *render.Unit) *model.Object { return u.Definition.Object })
	return lists.Distinct(lists.Map(hooks.NotWaiting(withMachines, checked, all), func(o *model.Object) types.NamespacedName {
		return types.NamespacedName{Namespace: display.Clean(o.Namespace), Name: display.Clean(o.Name)}
	}))
}

// nearest returns the first of a unit and its ancestors that matches, or nil.
func nearest(u *render.Unit, matches func(*render.Unit) bool) *render.Unit {
	for u != nil && !matches(u) {
		u = u.Parent
	}
	return u
}
