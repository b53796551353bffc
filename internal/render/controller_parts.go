package render

import (
	"regexp"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/fetch"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// A kustomization may install Cluster API from a URL that ends in cluster-api-components.yaml. Without a
// download, that entry is a Gap: a part that is not rendered. It makes no machines, so the user may exempt
// it with --unrelated. But removing the entry prunes the CRDs, which deletes all machines.
//
// This file recognizes such a part by its URL or chart name, and likewise an installation of Flux or
// Argo CD, whose objects can take pools with them.

// controllerNames are the repositories, charts and release files of machine controllers.
var controllerNames = []string{
	`cluster-api(-core|-operator|-k3s|-crds)?`,
	`cluster-api-((bootstrap|control-?plane|infrastructure)-)?provider-[a-z0-9-]+`,
	`capi(-core|-operator|-providers?)?`,
	`(core|bootstrap|control-plane|infrastructure|cluster-api)-components(-[a-z]+)?\.yaml`,
	`hypershift(-operator)?`,
	`k0smotron`,
	`(rancher-)?turtles`,
}

var (
	// controllerName matches one of those as a whole element of a path.
	controllerName = regexp.MustCompile(`(^|[/:])(` + strings.Join(controllerNames, "|") + `)(\.git)?($|[/?])`)
	// versionInURL matches the parts of a URL that select a version.
	versionInURL = regexp.MustCompile(`\?.*|v?\d+\.\d+[\w.+-]*?(/|\.yaml$|$)|\b[0-9a-f]{7,40}/|\b(latest|main|master|release-|refs/(heads|tags))/?`)
)

// namesOf lists the URLs and charts that a gap stands for.
func (u *Unit) namesOf(gap Gap) []string {
	if gap.Kind == NotDownloaded {
		return u.node.Names
	}
	return []string{gap.Name}
}

// ControllersIn names the known machine controllers that a gap installs. The names hold no version.
func (u *Unit) ControllersIn(gap Gap) []string {
	return lists.FilterMap(u.namesOf(gap), func(name string) (string, bool) {
		return versionInURL.ReplaceAllString(fetch.NormalizeURL(name), ""), controllerName.MatchString(name)
	})
}

// LosesController reports whether a gap of u, a unit of the base, installs a machine controller that no gap of the
// same unit in the head does. head is nil if the unit is removed.
func (u *Unit) LosesController(gap Gap, head *Unit) bool {
	var kept []string
	if head != nil {
		kept = lists.FlatMap(head.Gaps, func(other Gap) []string { return head.ControllersIn(other) })
	}
	return slices.ContainsFunc(u.ControllersIn(gap), func(name string) bool { return !slices.Contains(kept, name) })
}

// fluxInstaller matches the manifests and charts that install all of Flux.
const fluxInstaller = `fluxcd/flux2(\.git)?/+(releases|manifests)/|fluxcd/flux2$|fluxcd/flux-manifests|/flux-operator/releases/|^flux(2|-operator|-instance)$`

// gitOpsInstallers match the URLs and charts that install the CRDs of an API group.
var gitOpsInstallers = []struct {
	group string
	name  *regexp.Regexp
}{
	{manifest.Kustomization.Group, regexp.MustCompile(fluxInstaller + `|fluxcd/kustomize-controller\b`)},
	{manifest.HelmRelease.Group, regexp.MustCompile(fluxInstaller + `|fluxcd/helm-controller\b`)},
	{manifest.Application.Group, regexp.MustCompile(`argoproj/argo-cd(\.git)?($|/(.*/)?manifests/)|^argo-?cd$`)},
}

// LostGitOpsGroups lists the API groups of Flux and Argo CD that a gap of u, a unit of the base,
// installs, and that the same unit in the head does not. head is nil if the unit is removed.
func (u *Unit) LostGitOpsGroups(gap Gap, head *Unit) []string {
	var lost []string
	for _, installer := range gitOpsInstallers {
		if !slices.ContainsFunc(u.namesOf(gap), installer.name.MatchString) {
			continue
		}
		if head == nil || !head.installsGroup(installer.group, installer.name) {
			lost = append(lost, installer.group)
		}
	}
	return lost
}

func (u *Unit) installsGroup(group string, installer *regexp.Regexp) bool {
	isCRD := func(o *Object) bool { return o.GroupKind() == model.CRDKind && strings.HasSuffix(o.Name, "."+group) }
	names := append(lists.FlatMap(u.Gaps, u.namesOf), u.Chart)
	return slices.ContainsFunc(u.Objects, isCRD) || slices.ContainsFunc(names, installer.MatchString)
}
