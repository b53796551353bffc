package chart

import (
	"regexp"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/helm"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// templateSurvey is what the templates of a chart show without being rendered.
type templateSurvey struct {
	// machineTemplates has the paths of the templates that may give Cluster API or HyperShift objects.
	machineTemplates map[string]bool
	// apiVersions are the Cluster API and HyperShift APIs that the chart tests for in .Capabilities. A
	// management cluster is assumed to serve them, or the chart's pools would not render.
	apiVersions []string
	// usesCapabilities and usesVersion are true if the chart may read .Capabilities and .Chart.Version.
	usesCapabilities, usesVersion bool
}

var machineAPI = regexp.MustCompile(`[\w.]*(?:cluster\.x-k8s\.io|hypershift\.openshift\.io)/v\w+(?:/\w+)?`)

// MachineAPIs lists the API versions of Cluster API and HyperShift that a chart looks for.
func MachineAPIs(g *render.Graph, c *helm.Chart) []string { return surveyOf(g, c).apiVersions }

type surveyKey struct{ chart *helm.Chart }

func surveyOf(g *render.Graph, c *helm.Chart) templateSurvey {
	return render.OncePerRenderer(g, surveyKey{c}, func() templateSurvey {
		s := templateSurvey{machineTemplates: map[string]bool{}}
		for name, text := range c.Templates() {
			if mayGiveMachines(text) {
				s.machineTemplates[name] = true
			}
			if strings.Contains(text, "APIVersions") {
				s.apiVersions = append(s.apiVersions, findMachineAPIs(text)...)
			}
			s.noteBuiltInObjects(text)
		}
		for _, data := range c.Data() {
			s.noteBuiltInObjects(string(data))
		}
		s.apiVersions = lists.SortedUnique(s.apiVersions)
		return s
	})
}

// mayGiveMachines reports whether a template may give a machine-related object.
func mayGiveMachines(template string) bool {
	computesVersion := strings.Contains(template, wellknown.ClusterAPIGroup+"/{{") || strings.Contains(template, wellknown.HyperShiftGroup+"/{{")
	return computesVersion || kinds.MentionsMachineAPI(template)
}

func findMachineAPIs(text string) (found []string) {
	for line := range strings.Lines(text) {
		if strings.Contains(line, wellknown.ClusterAPIGroup) || strings.Contains(line, wellknown.HyperShiftGroup) {
			found = append(found, machineAPI.FindAllString(line, -1)...)
		}
	}
	return found
}

func (s *templateSurvey) noteBuiltInObjects(text string) {
	s.usesCapabilities = s.usesCapabilities || strings.Contains(text, "Capabilities")
	s.usesVersion = s.usesVersion || strings.Contains(text, ".Version") || strings.Contains(text, ".Chart ")
}

// givesOnlyHarmlessKinds reports whether a template gives, with any values, only kinds of Kubernetes
// itself that no pool refers to, such as a Service. It then does not matter that it was not rendered.
func givesOnlyHarmlessKinds(text string) bool {
	objects, known := possibleDependencies(text)
	return known && len(objects) == 0
}

// possibleDependencies lists the objects that a template may give with any values, except for those of
// harmless kinds. known is false if the text does not show them, or if they may be machine-related.
func possibleDependencies(text string) (objects []kinds.Link, known bool) {
	var output outputBounds // the most that the text can produce
	output.addText(text)
	hasLiteralTypes := len(output.objects) > 0 && !output.computesAPI
	if output.mayMakeMachines || !hasLiteralTypes {
		return nil, false
	}

	noDefinitions, visited := namedTemplates{}, map[string]bool{}
	if noDefinitions.emitsDocuments(text, visited) {
		return nil, false // values may supply whole objects
	}
	if strings.Contains(text, wellknown.ClusterAPIGroup) || strings.Contains(text, "hypershift") {
		return nil, false // it may run one of their controllers
	}
	return lists.Filter(output.objects, func(object kinds.Link) bool { return !isHarmlessKind(object.Kind) }), true
}

func isHarmlessKind(kind string) bool {
	switch kind {
	case manifest.ConfigMap.Kind, manifest.Secret.Kind: // a pool may read it
		return false
	case manifest.Namespace.Kind, model.CRDKind.Kind: // its deletion may delete pools
		return false
	}
	return render.BuiltInKind(kind) && !strings.HasSuffix(kind, "List")
}
