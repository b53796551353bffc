package chart

import (
	"regexp"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/helm"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// survey is what the templates of a chart show without being rendered.
type survey struct {
	// machines are the templates that may describe machines.
	machines map[string]bool
	// apiVersions are those of Cluster API and HyperShift that the chart looks for in
	// .Capabilities. A management cluster serves them; otherwise its pools would not render.
	apiVersions                   []string
	usesCapabilities, usesVersion bool
}

var machineAPI = regexp.MustCompile(`[\w.]*(?:cluster\.x-k8s\.io|hypershift\.openshift\.io)/v\w+(?:/\w+)?`)

// MachineAPIs lists the API versions of Cluster API and HyperShift that a chart looks for.
func MachineAPIs(g *render.Graph, c *helm.Chart) []string { return surveyOf(g, c).apiVersions }

type surveyKey struct{ chart *helm.Chart }

func surveyOf(g *render.Graph, c *helm.Chart) survey {
	return render.OncePerRenderer(g, surveyKey{c}, func() survey {
		s := survey{machines: map[string]bool{}}
		for name, text := range c.Templates() {
			if mayGiveMachines(text) {
				s.machines[name] = true
			}
			if strings.Contains(text, "APIVersions") {
				s.apiVersions = append(s.apiVersions, machineAPIs(text)...)
			}
			s.add(text)
		}
		for _, data := range c.Data() {
			s.add(string(data))
		}
		s.apiVersions = lists.Set(s.apiVersions)
		return s
	})
}

// mayGiveMachines reports whether a template may give a machine-related object.
func mayGiveMachines(template string) bool {
	computesVersion := strings.Contains(template, kinds.ClusterAPI+"/{{") || strings.Contains(template, kinds.HyperShift+"/{{")
	return computesVersion || kinds.Mentioned(template)
}

func machineAPIs(text string) (found []string) {
	for line := range strings.Lines(text) {
		if strings.Contains(line, kinds.ClusterAPI) || strings.Contains(line, kinds.HyperShift) {
			found = append(found, machineAPI.FindAllString(line, -1)...)
		}
	}
	return found
}

func (s *survey) add(text string) {
	s.usesCapabilities = s.usesCapabilities || strings.Contains(text, "Capabilities")
	s.usesVersion = s.usesVersion || strings.Contains(text, ".Version") || strings.Contains(text, ".Chart ")
}

type limitsKey struct{ chart *helm.Chart }

// chartLimits cost more than the survey, and only a release with a gap needs them.
func chartLimits(g *render.Graph, c *helm.Chart) limits {
	return render.OncePerRenderer(g, limitsKey{c}, func() (l limits) {
		templates, defined := c.Templates(), definitions{}
		for _, text := range templates {
			defined.add(text)
		}
		for name, text := range templates {
			l.hasWorkloads = l.hasWorkloads || workloadLine.MatchString(text)
			if !isPartial(name) && !strings.HasSuffix(name, "NOTES.txt") && defined.passesDocuments(text, map[string]bool{}) {
				l.passesValues = true
			}
			l.widen(text)
		}
		for _, data := range c.Data() {
			l.widen(string(data))
		}
		return l
	})
}

// unrelatedTemplate reports whether a template gives, with any values, only kinds of
// Kubernetes itself that no pool refers to.
func unrelatedTemplate(text string) bool {
	var b limits
	b.widen(text)
	switch {
	case b.unbounded, b.computesAPI, len(b.holds) == 0:
		return false
	case (definitions{}).passesDocuments(text, map[string]bool{}):
		return false
	case strings.Contains(text, kinds.ClusterAPI), strings.Contains(text, "hypershift"): // it may run a controller
		return false
	}
	for _, link := range b.holds {
		switch {
		case link.Kind == manifest.ConfigMap.Kind, link.Kind == manifest.Secret.Kind, link.Kind == manifest.Namespace.Kind:
			return false
		case !render.BuiltInKind(link.Kind), strings.HasSuffix(link.Kind, "List"), link.Kind == manifest.CRD.Kind:
			return false
		}
	}
	return true
}
