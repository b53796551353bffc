package render

import (
	"bytes"
	"fmt"
	"path"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/version"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Some results depend on the user's version of Argo CD or Flux, for example on whether it has Helm 3 or
// Helm 4. Many repositories install that tool too, so this file reads the version from its manifests.

// argoCDComponents are the names of the objects that show the version of Argo CD. Helm may put the name
// of its release before them.
var argoCDComponents = []string{"argocd-application-controller", "argocd-server", "argocd-repo-server", "argocd-cm", "argocd-cmd-params-cm"}

var workloadKinds = []model.GroupKind{{Group: "apps", Kind: "StatefulSet"}, model.DeploymentKind}

// InstallsFluxChart recognizes Flux's community chart by its name, because no file in git has its Deployments.
// A release for a workload cluster does not count.
func InstallsFluxChart(info *UnitInfo) bool {
	return info.Remote && slices.Contains(info.Names, "flux2") && info.node.destination == ""
}

func (n *node) installsFluxChart() bool { return InstallsFluxChart(n.UnitInfo) }

// tool is a delivery tool whose version the input may show.
type tool struct {
	// keyword occurs in every manifest of the tool's workloads.
	keyword string
	// versionOf is zero for an object that shows none.
	versionOf func(*model.Object) version.Version
	// charts are the names of the published charts that install the tool.
	charts []string
	// installerKinds install the tool even if they show no version.
	installerKinds []model.GroupKind
	// firstWithoutHelm3 is the tool's first version with Helm 4. firstWithOurHelm4 is the first whose
	// Helm 4 drops null defaults, as the Helm library in this program does.
	firstWithoutHelm3, firstWithOurHelm4 version.Version
}

var (
	argoCD = tool{
		keyword: "argocd", versionOf: argoCDVersionOf, charts: []string{"argo-cd"},
		firstWithoutHelm3: version.ParseOrZero("v3.5.0"), firstWithOurHelm4: version.ParseOrZero("v3.5.0"),
	}
	helmController = tool{
		keyword: "helm-controller", versionOf: helmControllerVersionOf, installerKinds: []model.GroupKind{manifest.FluxInstance}, charts: []string{"flux2", "flux-instance"},
		firstWithoutHelm3: version.ParseOrZero("v1.5.0"), firstWithOurHelm4: version.ParseOrZero("v1.5.5"),
	}
)

// ArgoCDVersion is the oldest version of Argo CD that an image or a version label in the revision
// of the unit shows. It is zero if none does. It renders workloads, so ask only when it matters.
func (u *Unit) ArgoCDVersion() version.Version {
	var oldest version.Version
	for _, in := range argoCD.installations(u) {
		if oldest.IsZero() || version.Older(in.version, oldest, version.CoreOnly) {
			oldest = in.version
		}
	}
	return oldest
}

// toolImage matches the image of Argo CD or helm-controller in a workload, a kustomization or Helm values.
var toolImage = regexp.MustCompile(`\b(image|name|newName|repository)"?: *["']?(\S*/(argocd|helm-controller)\b|(argocd|helm-controller):)`)

// NamesToolImage reports whether a file may set the image of Argo CD or helm-controller.
func NamesToolImage(text []byte) bool {
	hasKeyword := bytes.Contains(text, []byte(argoCD.keyword)) || bytes.Contains(text, []byte(helmController.keyword))
	return hasKeyword && toolImage.Match(text)
}

// MaySetToolImage reports whether a unit may install Argo CD or helm-controller, and the change edits one of
// its parameters. For example, a kustomize replacement may take the image's tag from versions.env.
func MaySetToolImage(base, head *Unit) bool {
	return base.node != nil && head.node != nil && parametersDiffer(base.node, head.node) && MayInstallTool(head)
}

// MayInstallTool reports whether the chart or the files of a unit name Argo CD or Flux. It is only for units
// of the head, because a partial clone may lack old files, such as large pictures.
func MayInstallTool(head *Unit) bool {
	if head.node == nil {
		return false
	}
	g := head.node.Graph
	hasChart := len(argoCD.installationsByChart(head.node))+len(helmController.installationsByChart(head.node)) > 0
	return hasChart || slices.ContainsFunc(head.node.inputFiles, func(name string) bool {
		return OncePerGraph(g, namesToolKey(name), func() bool {
			text, _ := g.Tree.ReadFile(name) // A file that cannot be read installs nothing.
			if file := g.Manifests(name); file != nil && file.Content.Has(manifest.Definitions) {
				text = impersonatedAccount.ReplaceAll(text, nil)
			}
			isNamed := func(workload string) bool { return bytes.Contains(text, []byte(workload)) }
			return NamesToolImage(text) || isNamed(helmController.keyword) || slices.ContainsFunc(argoCDComponents, isNamed)
		})
	})
}

type namesToolKey string

// impersonatedAccount matches `serviceAccountName: helm-controller`, with which a HelmRelease only borrows
// the controller's permissions.
var impersonatedAccount = regexp.MustCompile(`serviceAccountName"?: *["']?[\w.-]+`)

// parametersDiffer compares the inputs of a unit that can alter the objects of its other files. Ordinary
// manifests do not count, since flux-system often applies both Flux and every Cluster.
func parametersDiffer(base, head *node) bool {
	if base.isDefined() && head.isDefined() && !manifest.Equal(base.definition.Object, head.definition.Object) {
		return true
	}
	findSameObjects := func(a, b lookup) bool { return slices.EqualFunc(a.found, b.found, haveSameContent) }
	if !slices.EqualFunc(base.lookups, head.lookups, findSameObjects) {
		return true
	}
	return slices.ContainsFunc(slices.Concat(base.inputFiles, head.inputFiles), func(name string) bool {
		if base.Graph.Tree.ID(name) == head.Graph.Tree.ID(name) {
			return false
		}
		file := head.Graph.Manifests(name)
		if file == nil {
			file = base.Graph.Manifests(name) // A deleted file is judged by its old content.
		}
		return file == nil || file.Err != nil || file.Stats.Documents == 0 || len(file.Other) > 0 || file.Content.Has(manifest.ConfigMapsAndSecrets)
	})
}

// ShowsToolVersion reports whether an object shows the version of Argo CD or helm-controller.
func ShowsToolVersion(o *model.Object) bool {
	return argoCD.isInstalledBy(o) || helmController.isInstalledBy(o)
}

func (t tool) isInstalledBy(o *model.Object) bool {
	return !t.versionOf(o).IsZero() || slices.Contains(t.installerKinds, o.GroupKind())
}

type toolVersionsKey string

// installation is an object that shows the version of a tool, or a chart of the tool that was not rendered.
type installation struct {
	// id is the same in both revisions if the same unit delivers the object.
	id string
	// title names the object or chart, with its file.
	title string
	// version is zero for a chart, and for a FluxInstance whose range spans minor versions.
	version version.Version
	// chartVersion is empty for an object.
	chartVersion string
	helm         Helm
	// series is the same for two installations only if they certainly have the same kind of Helm.
	series string
}

// installations lists those in the revision of a unit.
func (t tool) installations(u *Unit) []installation {
	if u.node == nil {
		return nil
	}

	g := u.node.Graph
	return OncePerGraph(g, toolVersionsKey(t.keyword), func() (found []installation) {
		fullGraph, err := g.fullyRendered()
		if err != nil {
			return nil // callers take an unknown version as the stricter case
		}

		for _, n := range slices.Concat(fullGraph.activeNodes(), g.catalogNodes(t)) {
			for _, o := range n.objects() {
				if t.isInstalledBy(o.Object) {
					v := t.versionOf(o.Object)
					id := manifest.Hash(n.rootFile(), n.id.Kind, n.id.Namespace, n.id.Name, o.Kind, o.Namespace, o.Name)
					title := fmt.Sprintf("%s %s in %s", o.Kind, o.Name, o.At(o.Value).File)
					found = append(found, installation{id: id, title: title, version: v, helm: t.helmOf(v), series: t.seriesOf(o.Object)})
				}
			}
		}
		if len(found) == 0 {
			return lists.FlatMap(fullGraph.activeNodes(), t.installationsByChart)
		}
		return found
	})
}

// installationsByChart lists a unit's published charts of the tool. Their Helm is unknown, because a patch
// or the chart's defaults can choose another image. A release for a workload cluster does not count.
func (t tool) installationsByChart(n *node) []installation {
	if !n.isPlanned() || n.destination != "" {
		return nil
	}
	return lists.FilterMap(n.PublishedCharts, func(c PublishedChart) (installation, bool) {
		if !slices.Contains(t.charts, c.Name) {
			return installation{}, false
		}
		return installation{
			id:           manifest.Hash(n.rootFile(), n.id.Kind, n.id.Namespace, n.id.Name, c.Name),
			title:        "the chart " + c.Name + " of " + n.id.Kind + " " + n.id.Name,
			chartVersion: c.Version,
			series:       t.seriesOfRelease(c),
		}, true
	})
}

// fullyRendered returns a graph in which the units that --changed-only skips are rendered too. It
// builds a second graph with the same cache, since g is in the middle of a comparison.
func (g *Graph) fullyRendered() (*Graph, error) {
	skipped := func(u *Unit) bool {
		awaitsDownload := u.Postponed()
		awaitsRendering := u.Pending && u.InFullRun()
		return awaitsDownload || awaitsRendering
	}
	if !g.isComparison() || !slices.ContainsFunc(g.Units(), skipped) {
		return g, nil
	}
	fullGraph, err := g.Graph(g.ctx, g.Input)
	if err != nil {
		return nil, err
	}
	if err := fullGraph.OpenSources(); err != nil {
		return nil, err
	}
	// Rendering a Kustomization can reveal further units, so repeat until none is left.
	for {
		units := lists.Filter(fullGraph.Units(), skipped)
		if len(units) == 0 {
			return fullGraph, nil
		}
		if err := fullGraph.Complete(units); err != nil {
			return nil, err
		}
	}
}

// catalogNodes returns more units that may show a tool's version. The graph drops Deployments and
// StatefulSets, and the ConfigMaps of units that the user did not select. So they come from catalogs, which
// are further renderings of the revision that each keep one kind.
func (g *Graph) catalogNodes(t tool) (nodes []*node) {
	if c := g.catalogOf(manifest.ConfigMap); c != nil {
		nodes = append(nodes, c.activeNodes()...)
	}
	hasFluxChart := slices.ContainsFunc(g.activeNodes(), (*node).installsFluxChart)
	for _, kind := range workloadKinds {
		mayBeInChart := hasFluxChart && kind == model.DeploymentKind
		if !mayBeInChart && len(g.ManifestsWith(kind.Kind, t.keyword)) == 0 {
			continue
		}
		if c := g.catalogOf(kind); c != nil {
			nodes = append(nodes, c.activeNodes()...)
		}
	}
	return nodes
}

// argoCDVersionOf prefers the image, which a kustomization can change without the label.
func argoCDVersionOf(o *model.Object) version.Version {
	isWorkloadOrConfigMap := o.Group() == "apps" || o.GroupKind() == manifest.ConfigMap
	if !isWorkloadOrConfigMap || !isArgoCDComponent(o) {
		return version.Version{}
	}
	if v := imageVersion(o, "argocd"); !v.IsZero() {
		return v
	}
	label, _ := o.Label(wellknown.AppVersionLabel)
	return version.ParseOrZero(label)
}

func isArgoCDComponent(o *model.Object) bool {
	label, _ := o.Label(wellknown.AppNameLabel)
	return slices.ContainsFunc(argoCDComponents, func(part string) bool { return label == part || strings.HasSuffix(o.Name, part) })
}

func imageVersion(workload *model.Object, imageName string) version.Version {
	for _, container := range workload.Find("spec", "template", "spec", "containers").Items() {
		image, _, _ := strings.Cut(container.Find("image").Text(), "@")
		name, tag, _ := strings.Cut(path.Base(image), ":")
		if v := version.ParseOrZero(tag); name == imageName && !v.IsZero() {
			return v
		}
	}
	return version.Version{}
}

// fluxMinor matches a version of a FluxInstance that stays within one minor.
var fluxMinor = regexp.MustCompile(`^~?v?2\.(\d{1,3})(?:\.[x*]|\.(\d{1,3}))?$`)

// helmControllerVersionOf reads the version from a workload's image. For a FluxInstance it returns the
// first helm-controller release of that Flux minor version that has the same kind of Helm.
func helmControllerVersionOf(o *model.Object) version.Version {
	if o.GroupKind() != manifest.FluxInstance {
		return imageVersion(o, "helm-controller")
	}

	match := fluxMinor.FindStringSubmatch(o.Find("spec", "distribution", "version").Text())
	if match == nil {
		return version.Version{}
	}
	minor, _ := strconv.Atoi(match[1]) // the pattern has only digits
	patch, _ := strconv.Atoi(match[2])
	return helmControllerOfFlux(minor, patch)
}

func helmControllerOfFlux(minor, patch int) version.Version {
	if minor == 8 && patch >= 8 {
		return version.ParseOrZero("v1.5.5") // Flux 2.8.8 is the first with this release.
	}
	const minorsAhead = 3 // Flux 2.7 has helm-controller 1.4
	return version.ParseOrZero(fmt.Sprintf("v1.%d.0", max(0, minor-minorsAhead)))
}
