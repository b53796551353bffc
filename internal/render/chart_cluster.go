package render

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/helm"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/partial"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

// Cluster is what charts can learn about the cluster of the controller. Its functions are
// called concurrently, and each may be nil.
type Cluster struct {
	// Given are the capabilities that the user states. They hold for every destination.
	Given Capabilities
	// Discover returns those of a live cluster, or none if it cannot be asked.
	Discover func() Capabilities
	// Get answers `lookup` from a live cluster.
	Get func(partial.Call) partial.Answer
	// ParserFor returns a parser that keeps the objects of a kind, and units.
	ParserFor func(checks.GroupKind) manifest.Parser
}

// Capabilities are those of Helm. An empty field is not known.
type Capabilities struct {
	KubeVersion string
	APIVersions []string
}

func (r *Renderer) cluster() Cluster {
	if r.Remote == nil {
		return Cluster{}
	}
	return r.Remote.Cluster
}

// setCapabilities completes those that the definition of a release gives.
func (r *recipe) setCapabilities(options *helm.Release, s survey) {
	cluster, live := r.graph.cluster(), Capabilities{}
	if cluster.Discover != nil && r.node.destination == "" && s.usesCapabilities {
		live = cluster.Discover()
	}
	for _, known := range []Capabilities{cluster.Given, live} {
		if options.KubeVersion == "" {
			options.KubeVersion = known.KubeVersion
		}
	}
	options.UnknownKubeVersion = options.KubeVersion == ""
	switch given := cluster.Given.APIVersions; {
	case len(options.APIVersions) > 0:
	case len(given) == 0 && len(live.APIVersions) > 0:
		// Argo CD passes them to `helm template`, which keeps its built-in list.
		options.APIVersions, options.Discovered = live.APIVersions, r.node.def == nil || r.node.def.GroupKind() == manifest.HelmRelease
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
func (r *recipe) renderBothWays(c *helm.Chart, options *helm.Release) (*helm.Output, error) {
	rendered, err := c.Render(r.graph.ctx, *options)
	if err != nil || options.OtherAPIs != helm.ProbablyNotServed || needingAPIs(rendered) == 0 {
		return rendered, err
	}
	served := *options
	served.OtherAPIs = helm.ProbablyServed
	if other, err := c.Render(r.graph.ctx, served); err == nil && needingAPIs(other) < needingAPIs(rendered) {
		*options, rendered = served, other
	}
	return rendered, nil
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
