package chart

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/helm"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/partial"
)

// setCapabilities completes those that the definition of a release gives.
func setCapabilities(r *render.Recipe, rel *Release, options *helm.Release, s survey) {
	cluster, live := clusterOf(r.Graph), render.Capabilities{}
	if cluster.Discover != nil && r.Destination() == "" && s.usesCapabilities {
		live = cluster.Discover()
	}
	for _, known := range []render.Capabilities{cluster.Given, live} {
		if options.KubeVersion == "" {
			options.KubeVersion = known.KubeVersion
		}
	}
	options.UnknownKubeVersion = options.KubeVersion == ""
	switch given := cluster.Given.APIVersions; {
	case len(options.APIVersions) > 0:
	case len(given) == 0 && len(live.APIVersions) > 0:
		// Argo CD passes them to `helm template`, which keeps its built-in list.
		options.APIVersions, options.Discovered = live.APIVersions, !rel.TemplateOnly
	case slices.ContainsFunc(given, servesMachines):
		options.APIVersions = given
	case len(given) > 0: // its pools would vanish from both sides
		options.APIVersions = slices.Concat(given, s.apiVersions)
	default:
		options.APIVersions, options.Serves, options.OtherAPIs = s.apiVersions, servesMachines, helm.ProbablyNotServed
	}
}

func servesMachines(apiVersion string) bool { return machineAPI.MatchString(apiVersion) }

// renderBothWays renders a release. If it makes machines only where the cluster serves
// further APIs, it takes those for served, so that the machines get a verdict.
func renderBothWays(g *render.Graph, c *helm.Chart, options helm.Release) result {
	rendered, err := c.Render(g.Context(), options)
	if err != nil {
		return result{err: err}
	}
	if options.OtherAPIs == helm.ProbablyNotServed && needingAPIs(rendered) > 0 {
		served := options
		served.OtherAPIs = helm.ProbablyServed
		if other, err := c.Render(g.Context(), served); err == nil && needingAPIs(other) < needingAPIs(rendered) {
			options, rendered = served, other
		}
	}
	dropUnparsed(g, rendered)
	return result{rendered: rendered, otherAPIs: options.OtherAPIs}
}

// needingAPIs counts the objects that describe machines, and that other capabilities would give.
func needingAPIs(rendered *helm.Output) (count int) {
	for _, m := range rendered.Manifests {
		for _, d := range m.Documents {
			if d.Text == "" && d.Guard.Causes.Has(partial.Capability) && slices.ContainsFunc(kindsOf(d), kinds.Describes) {
				count++
			}
		}
	}
	return count
}

func clusterOf(g *render.Graph) render.Cluster {
	if g.Remote == nil {
		return render.Cluster{}
	}
	return g.Remote.Cluster
}
