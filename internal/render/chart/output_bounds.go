package chart

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	sigsyaml "sigs.k8s.io/yaml"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/helm"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// outputBounds say what a chart and its values can produce at most, judging by their text alone. They
// narrow a gap (a part that is not rendered), so that an add-on without machines can pass the gate.
type outputBounds struct {
	// unbounded is true if the output may be machine-related, or a Flux or Argo CD object.
	unbounded bool
	// objects are the kinds, and names if known, that the output may contain.
	objects []kinds.Link
	// hasSSHKey is true if the text names the Secret key from which HyperShift reads an SSH key.
	hasSSHKey bool
	// hasWorkloads is true if a template makes pods, which suggests an add-on and not a cluster chart.
	hasWorkloads           bool
	emitsValuesAsDocuments bool // as with a list such as `extraObjects`
	// computesAPI is true if a template computes an apiVersion, and computesType if it also
	// computes the kind beside it.
	computesAPI, computesType bool
	// namesMachineTypes is true if the text names a group or kind of machines, or of Flux.
	namesMachineTypes bool
}

var (
	// computedAPI matches an apiVersion with an action in it, or the key in a call of dict or set.
	computedAPI  = newLineSearch(`apiVersion["']?\s*:[^\n#]*\{\{|apiVersion["']?\s*:[ >|-]*\n\s*\{\{|"apiVersion"\s+[^:\s]`, "apiVersion")
	kindLine     = newLineSearch(`(?m)^(?:\{\{[^}\n]*\}\})?\s{0,4}["']?kind["']?\s*:\s*["']?(\w+|\{\{)`, "kind")
	anyKind      = regexp.MustCompile(`^(?:\s*\{\{[^}]*\}\})*["']?kind["']?\s*:`)
	literalKind  = regexp.MustCompile(`^["']?kind["']?\s*:\s*["']?(\w+)["']?\s*(?:#.*)?$`)
	workloadLine = newLineSearch(`(?m)^kind:.*\b(?:Deployment|DaemonSet|StatefulSet|CronJob)\b|^kind: *\{\{[^\n]*\n(?s:.*?)\n +containers:`, "kind:")
	// machineTypePart matches the API groups of machines, and a value that is the kind of a pool or a unit.
	machineTypePart = newLineSearch(`\bcluster\.x-k8s\.io|hypershift\.openshift\.io|`+
		`(?m)(?:: +|["'])(?:MachineDeployment|MachinePool|Kubeadm\w+|HostedCluster|NodePool|HelmRelease|Kustomization)(?:["']|$)`,
		"x-k8s.io", "hypershift", "Machine", "Kubeadm", "HostedCluster", "NodePool", "HelmRelease", "Kustomization")
	// literalName matches a name without an action in it, as the first key of the metadata.
	literalName = newLineSearch(`(?m)^metadata:[ \t]*\n[ \t]+name:[ \t]*["']?([\w.-]+)["']?[ \t]*$`, "metadata:")
)

// boundsOf returns the bounds of a chart together with further texts.
func boundsOf(g *render.Graph, c *helm.Chart, texts []string) outputBounds {
	bounds := chartBounds(g, c)
	bounds.objects = slices.Clone(bounds.objects)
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
	bounds.addTypes(text)
	bounds.hasSSHKey = bounds.hasSSHKey || strings.Contains(text, "id_rsa.pub")
	for _, document := range helm.SplitDocuments(text) {
		bounds.addKinds(document)
	}
}

// addTypes finds out whether a text can make the output unbounded.
func (bounds *outputBounds) addTypes(text string) {
	if manifest.ContentMentionedIn(text).Has(manifest.Clusters | manifest.Definitions) {
		bounds.unbounded = true
	}
	bounds.namesMachineTypes = bounds.namesMachineTypes || machineTypePart.MatchString(text)
	for _, document := range helm.SplitDocuments(text) {
		bounds.addComputedAPIs(document)
	}
	if bounds.computesType && bounds.namesMachineTypes {
		bounds.unbounded = true
	}
}

// addComputedAPIs classifies each computed apiVersion by the kind in the same map.
func (bounds *outputBounds) addComputedAPIs(document string) {
	for _, at := range computedAPI.FindAllStringIndex(document, -1) {
		bounds.computesAPI = true
		beside := siblingKinds(document, at[0])
		bounds.computesType = bounds.computesType || len(beside) == 0
		for _, kind := range beside {
			switch {
			case kind == "", isConfigKind(kind):
				bounds.computesType = true
			case mayBeRelatedKind(kind):
				bounds.unbounded = true
			}
		}
	}
}

// siblingKinds lists the values of `kind`, in all template branches, in the map whose apiVersion is at
// offset. A computed value is "".
func siblingKinds(document string, offset int) (found []string) {
	start := strings.LastIndex(document[:offset], "\n") + 1
	if strings.Trim(document[start:offset], " -") != "" {
		return nil // it is in flow style, or in an action
	}
	indent := strings.Repeat(" ", offset-start)
	var before []string
	if !strings.Contains(document[start:offset], "-") {
		before = strings.Split(document[:start], "\n")
		slices.Reverse(before)
	}
	for _, lines := range [][]string{before, strings.Split(document[start:], "\n")[1:]} {
		for _, line := range lines {
			field, sameMap := strings.CutPrefix(line, indent)
			content := strings.TrimSpace(line)
			if !sameMap && content != "" && !strings.HasPrefix(content, "{{") {
				break
			}
			if !anyKind.MatchString(field) {
				continue
			}
			kind := ""
			if m := literalKind.FindStringSubmatch(field); m != nil {
				kind = m[1]
			}
			found = append(found, kind)
		}
	}
	return found
}

// addKinds adds the kinds that a document names to bounds.objects, with the name if it is unambiguous.
// A computed kind counts as a ConfigMap and a Secret, which a pool may refer to.
func (bounds *outputBounds) addKinds(document string) {
	found := kindLine.FindAllStringSubmatch(document, -1)
	for _, m := range found {
		objectKinds, name := []string{m[1]}, ""
		switch {
		case m[1] == "{{":
			objectKinds = []string{manifest.ConfigMap.Kind, manifest.Secret.Kind}
		case strings.HasSuffix(m[1], "Secret"): // controllers turn these into Secrets, of any name
			objectKinds = []string{manifest.Secret.Kind}
		}
		if names := literalName.FindAllStringSubmatch(document, 2); len(found) == 1 && len(names) == 1 && objectKinds[0] == m[1] {
			name = names[0][1]
		}
		for _, kind := range objectKinds {
			if link := (kinds.Link{Kind: kind, Name: name}); !slices.Contains(bounds.objects, link) {
				bounds.objects = append(bounds.objects, link)
			}
		}
	}
}

// mayReachNodes is false for a Secret with a computed name, unless the chart has an SSH key. Such a
// link would match every Secret, but only an SSH key reaches nodes.
func (bounds *outputBounds) mayReachNodes(link kinds.Link) bool {
	return link.Name != "" || link.Kind != manifest.Secret.Kind || bounds.hasSSHKey
}

// hiddenInputs says which inputs of a release cannot be read.
type hiddenInputs int

const (
	hidesNothing hiddenInputs = iota
	// hidesWholeSource means that a values file is encrypted as a whole or is not in the repository.
	hidesWholeSource
	// hidesSingleValues means that the keys can be read, but some of their values cannot.
	hidesSingleValues
)

// noPoolInValues is assumed for an add-on (a chart with workloads) whose values cannot be read.
const noPoolInValues = "its encrypted or missing values add no pool through a list such as `extraObjects`"

func hiddenInputsOf(r *render.Recipe, rel *Release, options helm.Release) hiddenInputs {
	switch {
	case render.IsHidden(fmt.Sprint(options.Values, options.Defaults)), len(options.Assumed) > 0:
		return hidesSingleValues
	case rel.ReadOverrides != nil:
		return hidesWholeSource
	case r.Definition() != nil && rel.Incomplete:
		return hidesSingleValues
	}
	return hidesNothing
}

// gapBounds lists the only objects that a gap may contain, if the chart can produce nothing
// machine-related. Hidden values may inject any object if the chart prints values as documents or
// computes a type. The objects are then listed only for an add-on, with a stated assumption.
func (bounds outputBounds) gapBounds(hidden hiddenInputs) render.Bounds {
	mayInjectObjects := hidden != hidesNothing && (bounds.emitsValuesAsDocuments || bounds.computesType)
	assumption := ""
	switch {
	case bounds.unbounded:
		return render.Bounds{Extent: render.AnyObjects}
	case mayInjectObjects && hidden == hidesWholeSource && bounds.hasWorkloads:
		assumption = noPoolInValues
	case mayInjectObjects:
		return render.Bounds{Extent: render.AnyObjects}
	}

	listed := lists.Filter(bounds.objects, bounds.mayReachNodes)
	if slices.Contains(bounds.objects, kinds.Link{Kind: manifest.Secret.Kind}) {
		listed = append(listed, kinds.Link{Kind: manifest.Secret.Kind, Name: render.ComputedName})
	}
	if bounds.computesType {
		listed = append(listed, render.AnyCustomKind)
	}
	slices.SortFunc(listed, func(a, b kinds.Link) int { return strings.Compare(a.Kind+"/"+a.Name, b.Kind+"/"+b.Name) })
	return render.Bounds{Extent: render.OnlyListed, Listed: listed, Assumption: assumption}
}

// GapBounds lists the objects that an unrendered chart can produce with the values in texts, if none of
// them is machine-related or a Flux or Argo CD object. Otherwise the result allows any objects.
func GapBounds(g *render.Graph, c *helm.Chart, hasHiddenValues bool, texts ...string) render.Bounds {
	hidden := hidesNothing
	if hasHiddenValues {
		hidden = hidesSingleValues
	}
	return boundsOf(g, c, texts).gapBounds(hidden)
}
