package chart

import (
	"fmt"
	"slices"
	"strings"

	sigsyaml "sigs.k8s.io/yaml"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/helm"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

// outputBounds say what a chart and its values can produce at most, judging by their text alone. A chart
// that cannot be rendered might change any pool. But if its only template is
//
//	apiVersion: {{ .Values.api }}
//	kind: Ingress
//
// then it gives an Ingress whatever the values are, and the gate can let its changes pass.
// The zero value produces nothing, and addText widens it.
type outputBounds struct {
	// mayMakeMachines is true if the output may be machine-related, or a Flux or Argo CD object.
	mayMakeMachines bool
	// objects are the kinds, and names if known, that the output may contain.
	objects []kinds.Link
	// hasOtherManifests is true if the output may have an object of another node manager.
	hasOtherManifests bool
	// hasSSHKey is true if the text names the Secret key from which HyperShift reads an SSH key.
	hasSSHKey bool
	// hasWorkloads is true if a template makes pods, which suggests an add-on and not a cluster chart.
	hasWorkloads           bool
	emitsValuesAsDocuments bool // as with a list such as `extraObjects`
	// computesAPI is true if a template computes an apiVersion, as in the example.
	computesAPI bool
	// computesType is true if the kind beside such an apiVersion does not identify the object either.
	computesType bool
	// mentionsMachineType is true if the text has a part of a type, such as "MachineDeployment" without
	// an apiVersion. That is harmless, unless a template computes a type and so may assemble the parts.
	mentionsMachineType bool
}

// Each search is a regular expression, followed by keywords that let it skip most lines.
var (
	// computedAPI matches an apiVersion with an action in it, or the key in a call of dict or set.
	computedAPI = newLineSearch(`apiVersion["']?\s*:[^\n#]*\{\{|apiVersion["']?\s*:[ >|-]*\n\s*\{\{|"apiVersion"\s+[^:\s]`, "apiVersion")
	// kindLine captures the kind of a document or list item, or "{{" if that is computed.
	kindLine = newLineSearch(`(?m)^(?:\{\{[^}\n]*\}\})?\s{0,4}["']?kind["']?\s*:\s*["']?(\w+|\{\{)`, "kind")
	// workloadLine matches a kind that makes pods, or a computed kind that has containers.
	workloadLine = newLineSearch(`(?m)^kind:.*\b(?:Deployment|DaemonSet|StatefulSet|CronJob)\b|^kind: *\{\{[^\n]*\n(?s:.*?)\n +containers:`, "kind:")
	// machineTypePart matches the API groups of machines, and a value that is the kind of a pool or a unit.
	machineTypePart = newLineSearch(`\bcluster\.x-k8s\.io|hypershift\.openshift\.io|`+
		`(?m)(?:: +|["'])(?:MachineDeployment|MachinePool|Kubeadm\w+|HostedCluster|NodePool|HelmRelease|Kustomization)(?:["']|$)`,
		"x-k8s.io", "hypershift", "Machine", "Kubeadm", "HostedCluster", "NodePool", "HelmRelease", "Kustomization")
	// literalName matches a name without an action in it, as the first key of the metadata.
	literalName = newLineSearch(`(?m)^metadata:[ \t]*\n[ \t]+name:[ \t]*["']?([\w.-]+)["']?[ \t]*$`, "metadata:")
)

// boundsOf returns the bounds of a chart together with further texts, such as its values.
func boundsOf(g *render.Graph, c *helm.Chart, texts []string) outputBounds {
	bounds := chartBounds(g, c)
	bounds.objects = slices.Clone(bounds.objects)
	bounds.hasOtherManifests = hasOtherManifests(g, c, texts)
	for _, text := range texts {
		bounds.addText(text)
	}
	return bounds
}

// visibleTexts returns the readable inputs of a release besides its chart.
func visibleTexts(rel *Release, options helm.Release) []string {
	values := []Values{options.Values, options.Defaults}
	text, err := sigsyaml.Marshal(values)
	if err != nil {
		text = fmt.Append(nil, values)
	}
	return append(slices.Clone(rel.PostRenderers), string(text))
}

func (bounds *outputBounds) addText(text string) {
	bounds.scanTypes(text)
	bounds.hasSSHKey = bounds.hasSSHKey || strings.Contains(text, "id_rsa.pub")
	for _, document := range helm.SplitDocuments(text) {
		bounds.addKinds(document)
	}
}

// scanTypes finds out whether a text may produce machine-related, Flux or Argo CD objects.
func (bounds *outputBounds) scanTypes(text string) {
	// This looks for the apiVersions of Cluster API, Flux, Argo CD and the like.
	if manifest.ContentMentionedIn(text).Has(manifest.Clusters | manifest.Definitions) {
		bounds.mayMakeMachines = true
	}
	bounds.mentionsMachineType = bounds.mentionsMachineType || machineTypePart.MatchString(text)
	for _, document := range helm.SplitDocuments(text) {
		bounds.addComputedAPIs(document)
	}
	if bounds.computesType && bounds.mentionsMachineType {
		bounds.mayMakeMachines = true
	}
}

// addComputedAPIs classifies each computed apiVersion by the kind in the same map.
func (bounds *outputBounds) addComputedAPIs(document string) {
	for _, at := range computedAPI.FindAllStringIndex(document, -1) {
		bounds.computesAPI = true
		kindsInSameMap := siblingKinds(document, at[0])
		if len(kindsInSameMap) == 0 {
			bounds.computesType = true
		}
		for _, kind := range kindsInSameMap {
			switch {
			case kind == computedKind:
				bounds.computesType = true
			case isConfigKind(kind): // both bootstrap providers and add-ons have kinds that end in Config
				bounds.computesType = true
			case mayBeRelatedKind(kind): // machines, Flux or Argo CD may have a kind of that name
				bounds.mayMakeMachines = true
			}
		}
	}
}

// addKinds adds the objects that a document may give to bounds.objects. An empty name means any.
func (bounds *outputBounds) addKinds(document string) {
	matches := kindLine.FindAllStringSubmatch(document, -1)
	for _, match := range matches {
		switch kind := match[1]; {
		case kind == "{{": // assume the kinds that a pool may refer to
			bounds.addObject(kinds.Link{Kind: manifest.ConfigMap.Kind})
			bounds.addObject(kinds.Link{Kind: manifest.Secret.Kind})
		case kind != manifest.Secret.Kind && strings.HasSuffix(kind, "Secret"): // a SealedSecret may give any Secret
			bounds.addObject(kinds.Link{Kind: manifest.Secret.Kind})
		case len(matches) == 1: // with several kinds, the name could belong to any of them
			bounds.addObject(kinds.Link{Kind: kind, Name: onlyLiteralName(document)})
		default:
			bounds.addObject(kinds.Link{Kind: kind})
		}
	}
}

func (bounds *outputBounds) addObject(object kinds.Link) {
	if !slices.Contains(bounds.objects, object) {
		bounds.objects = append(bounds.objects, object)
	}
}

// onlyLiteralName returns "" unless the document has exactly one metadata.name without an action.
func onlyLiteralName(document string) string {
	if names := literalName.FindAllStringSubmatch(document, 2); len(names) == 1 {
		return names[0][1]
	}
	return ""
}

type boundsKey struct{ chart *helm.Chart }

// chartBounds returns what a chart can produce at most. The scan is costly, so it runs once for each
// chart, and only on demand.
func chartBounds(g *render.Graph, c *helm.Chart) outputBounds {
	return render.OncePerRenderer(g, boundsKey{c}, func() (bounds outputBounds) {
		templates, defined := c.Templates(), namedTemplates{}
		for _, text := range templates {
			defined.add(text)
		}
		for name, text := range templates {
			bounds.hasWorkloads = bounds.hasWorkloads || workloadLine.MatchString(text)
			rendersManifests := !isPartial(name) && !strings.HasSuffix(name, "NOTES.txt")
			if rendersManifests && defined.emitsDocuments(text, map[string]bool{}) {
				bounds.emitsValuesAsDocuments = true
			}
			bounds.addText(text)
		}
		for _, data := range c.Data() {
			bounds.addText(string(data))
		}
		return bounds
	})
}
