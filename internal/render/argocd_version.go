package render

import (
	"path"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/version"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// argoCDParts are the names of the objects that show the version of Argo CD. Helm may put the name
// of its release before them.
var argoCDParts = []string{"argocd-application-controller", "argocd-server", "argocd-repo-server", "argocd-cm", "argocd-cmd-params-cm"}

var workloadKinds = []model.GroupKind{{Group: "apps", Kind: "StatefulSet"}, {Group: "apps", Kind: "Deployment"}}

type argoCDVersionKey struct{}

// ArgoCDVersion is the oldest version of Argo CD that an image or a version label in the revision
// of the unit shows. It is zero if none does. It renders workloads, so ask only when it matters.
func (u *Unit) ArgoCDVersion() version.Version {
	if u.node == nil {
		return version.Version{}
	}
	g := u.node.Graph
	return OncePerGraph(g, argoCDVersionKey{}, func() version.Version {
		var oldest version.Version
		whole, err := g.asInFullRun()
		if err != nil {
			return oldest // without a version, no option counts as a protection
		}
		for _, o := range slices.Concat(lists.Concat(whole.active(), (*node).objects), g.argoCDCandidates()) {
			v := argoCDVersionOf(o.Object)
			if !v.IsZero() && (oldest.IsZero() || version.Older(v, oldest, version.CoreOnly)) {
				oldest = v
			}
		}
		return oldest
	})
}

// asInFullRun returns the graph with all that --changed-only leaves pending. That is a second graph
// with the same renders, since this one is in the middle of a comparison.
func (g *Graph) asInFullRun() (*Graph, error) {
	skipped := func(u *Unit) bool { return u.Postponed() || u.Pending && u.InFullRun() }
	if g.Other == nil || !slices.ContainsFunc(g.Units(), skipped) {
		return g, nil
	}
	whole, err := g.Graph(g.ctx, g.Input)
	if err != nil {
		return nil, err
	}
	if err := whole.OpenSources(); err != nil {
		return nil, err
	}
	for {
		units := lists.Filter(whole.Units(), skipped)
		if len(units) == 0 {
			return whole, nil
		}
		if err := whole.Complete(units); err != nil {
			return nil, err
		}
	}
}

// argoCDCandidates finds what a full run leaves out: workloads, and the ConfigMaps of units that are not selected.
func (g *Graph) argoCDCandidates() (objects []*Object) {
	if c := g.catalog(manifest.ConfigMap); c != nil {
		objects = append(objects, lists.Concat(c.active(), (*node).objects)...)
	}
	for _, kind := range workloadKinds {
		if len(g.ManifestsWith(kind.Kind, "argocd")) == 0 {
			continue
		}
		if c := g.catalog(kind); c != nil {
			objects = append(objects, lists.Concat(c.active(), (*node).objects)...)
		}
	}
	return objects
}

// argoCDVersionOf prefers the image, which a kustomization can change without the label.
func argoCDVersionOf(o *model.Object) version.Version {
	if o.Group() != "apps" && o.GroupKind() != manifest.ConfigMap || !isArgoCDPart(o) {
		return version.Version{}
	}
	for _, container := range o.Find("spec", "template", "spec", "containers").Items() {
		image, _, _ := strings.Cut(container.Find("image").Text(), "@")
		name, tag, _ := strings.Cut(path.Base(image), ":")
		if v := version.Read(tag); name == "argocd" && !v.IsZero() {
			return v
		}
	}
	label, _ := o.Label("app.kubernetes.io/version")
	return version.Read(label)
}

func isArgoCDPart(o *model.Object) bool {
	label, _ := o.Label("app.kubernetes.io/name")
	for _, part := range argoCDParts {
		if label == part || strings.HasSuffix(o.Name, part) {
			return true
		}
	}
	return false
}
