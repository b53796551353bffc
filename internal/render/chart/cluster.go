package chart

import (
	"cmp"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/helm"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/partial"
)

// setCapabilities fills in the Kubernetes version and APIs that a release does not set itself: from the
// user's flags, else from the live cluster, else from the APIs that the chart's templates test for.
func setCapabilities(r *render.Recipe, rel *Release, options *helm.Release, templates templateSurvey) {
	cluster := clusterOf(r.Graph)
	var live render.Capabilities
	const controllersOwnCluster = ""
	targetsConnectedCluster := cluster.Discover != nil && r.Destination() == controllersOwnCluster
	if targetsConnectedCluster && templates.usesCapabilities {
		live = cluster.Discover()
	}

	options.KubeVersion = cmp.Or(options.KubeVersion, cluster.Given.KubeVersion, live.KubeVersion)
	options.UnknownKubeVersion = options.KubeVersion == ""

	testedMachineAPIs := templates.apiVersions // those of Cluster API and HyperShift
	isUnderArgoCD := rel.TemplateOnly
	switch given := cluster.Given.APIVersions; {
	case len(options.APIVersions) > 0: // the release lists them itself
	case len(given) == 0 && len(live.APIVersions) > 0:
		// Under Flux they replace Helm's built-in list. Argo CD passes them to `helm template`, which keeps it.
		options.APIVersions = live.APIVersions
		options.OnlyListedAPIs = !isUnderArgoCD
	case slices.ContainsFunc(given, isMachineAPI):
		options.APIVersions = given
	case len(given) > 0: // without the machine APIs, the chart's pools would vanish from both revisions
		options.APIVersions = slices.Concat(given, testedMachineAPIs)
	default: // nothing is known, but a management cluster serves the APIs of machines
		options.APIVersions = testedMachineAPIs
		options.Serves = isMachineAPI
		options.OtherAPIs = helm.ProbablyNotServed
	}
}

func isMachineAPI(apiVersion string) bool { return machineAPI.MatchString(apiVersion) }

// renderAssumingAPIs renders a release. An API that the cluster is not known to serve counts as absent,
// but a pool inside `{{ if .Capabilities.APIVersions.Has "example.com/v1" }}` would then never be
// compared. In that case the chart is rendered again, as if all such APIs were served.
func renderAssumingAPIs(g *render.Graph, c *helm.Chart, options helm.Release) renderResult {
	rendered, err := render.ChartCache(g).Render(g.Context(), c, options)
	if err != nil {
		return renderResult{err: err}
	}
	if options.OtherAPIs == helm.ProbablyNotServed && countMachinesNeedingAPIs(rendered) > 0 {
		served := options
		served.OtherAPIs = helm.ProbablyServed
		if other, err := render.ChartCache(g).Render(g.Context(), c, served); helm.IsLimit(err) {
			rendered.Failures.WithAllAPIs = err.Error()
		} else if err == nil && countMachinesNeedingAPIs(other) < countMachinesNeedingAPIs(rendered) {
			options, rendered = served, other
		}
	}
	dropUnparsed(g, rendered) // a stand-in for an unknown value may have made a document invalid YAML
	return renderResult{rendered: rendered, otherAPIs: options.OtherAPIs}
}

// countMachinesNeedingAPIs counts the machine-related objects that only further APIs would render.
func countMachinesNeedingAPIs(rendered *helm.Output) (count int) {
	for _, m := range rendered.Manifests {
		for _, d := range m.Documents {
			if isMachineNeedingAPIs(d) {
				count++
			}
		}
	}
	return count
}

func isMachineNeedingAPIs(d partial.Document) bool {
	isInsideCapabilityTest := d.Guard.Causes.Has(partial.Capability)
	return isInsideCapabilityTest && !isRendered(d) && slices.ContainsFunc(kindsOf(d), kinds.DescribesMachines)
}

func clusterOf(g *render.Graph) render.Cluster {
	if g.Remote == nil {
		return render.Cluster{}
	}
	return g.Remote.Cluster
}
