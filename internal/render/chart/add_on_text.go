package chart

import (
	"maps"
	"regexp"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/install"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/helm"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/words"
)

// addOnText is what the text of a chart and its readable values shows, whichever branches the hidden inputs
// select. Its objects have render.ComputedName unless their name is literal.
type addOnText struct {
	outputBounds
	// namesMachineInput is true for a controller of machines, its CRDs, node configuration or an SSH key.
	namesMachineInput bool
	// hidesAPIVersion is true if the values have an object whose apiVersion cannot be read.
	hidesAPIVersion bool
	// templates are the chart's by path, and defined are the named templates in them.
	templates map[string]string
	defined   namedTemplates
}

func (t *addOnText) mayAffectMachines() bool {
	return t.mayMakeMachines || t.namesMachineInput || t.hidesAPIVersion
}

// mayPrintLookup reports whether the unknown result of a `lookup` may become an object.
func (t *addOnText) mayPrintLookup(rendered helm.UntracedOutput) bool {
	for template := range rendered.LacksLookups {
		if slices.ContainsFunc(helm.SplitDocuments(t.templates[template]), t.mayHaveAnyType) {
			return true
		}
	}
	return false
}

// mayHaveAnyType reports whether a document of a template computes its type, or prints a value and has no kind.
func (t *addOnText) mayHaveAnyType(document string) bool {
	var own outputBounds
	own.addComputedAPIs(document)
	hasKind := strings.Contains("\n"+document, "\nkind:")
	return own.computesType || !hasKind && t.defined.emitsDocuments(document, map[string]bool{})
}

var (
	// machineInputs are the key of an SSH key, the APIs of a NodePool's config and tuningConfig, and the
	// label of an approval.
	machineInputs = words.New("id_rsa.pub", "machineconfiguration.openshift.io/v", "tuned.openshift.io/v", "performance.openshift.io/v",
		"ImageContentSourcePolicy", "ImageDigestMirrorSet", "ImageTagMirrorSet", manifest.ApprovalLabel)

	// harmlessMentions name an API without producing its objects: the groups of an RBAC rule or a webhook,
	// the argument of a test for a capability, and a comment.
	harmlessMentions = []*lineSearch{
		newLineSearch(`apiGroups["']?:\s*(?:\[[\w\s"',.*-]*\]|(?:\s*- +["']?[\w.*-]*["']?[ \t\r]*\n)+)`, "apiGroups"),
		newLineSearch(`APIVersions\.Has\s+"[^"\n]*"`, "APIVersions.Has"),
		newLineSearch(`\{\{(?:- )?/\*(?s:.*?)\*/`, "{{/*", "{{- /*"),
	}
	// anyKindField captures a kind at any depth, also in flow style and in a call of dict, or the rest of the line
	// if the kind is computed.
	anyKindField    = newLineSearch(`\bkind(?:\\?["']?[ \t]*:[ \t]*\\?["']?|"\s+")([A-Z]\w*|\{\{[^\n]*)`, "kind")
	apiVersionField = newLineSearch(`apiVersion["']?[ \t]*:([^\n,]*)`, "apiVersion")
	// podTemplate matches the pods of a workload whose kind is computed.
	podTemplate = newLineSearch(`(?m)^kind: *["']?\{\{[^\n]*\n(?s:.*?)\n  template:`, "kind:")
	crdGroup    = regexp.MustCompile(`\n +group: *["']?([\w.-]+)`)
)

type addOnTextKey struct{ chart *helm.Chart }

// scanAddOn searches a chart, and the texts of a release's values.
func scanAddOn(g *render.Graph, c *helm.Chart, values []string) addOnText {
	t := render.OncePerRenderer(g, addOnTextKey{c}, func() addOnText { return scanAddOnChart(c) })
	t.objects = slices.Clone(t.objects)
	for _, text := range values {
		t.add(text)
		for _, match := range apiVersionField.FindAllStringSubmatch(text, -1) {
			t.hidesAPIVersion = t.hidesAPIVersion || hasStandIn(match[1])
		}
	}
	return t
}

func scanAddOnChart(c *helm.Chart) addOnText {
	templates, defined := c.Templates(), namedTemplates{}
	t := addOnText{templates: templates, defined: defined}
	maps.DeleteFunc(templates, func(name, text string) bool {
		return strings.HasSuffix(name, "NOTES.txt") && !defineName.MatchString(text)
	})
	for _, text := range templates {
		t.hasWorkloads = t.hasWorkloads || workloadLine.MatchString(text) || podTemplate.MatchString(text)
	}
	if !t.hasWorkloads {
		return t
	}

	for _, text := range templates {
		defined.add(text)
	}
	for name, text := range templates {
		t.add(text)
		if isPartial(name) {
			continue
		}
		t.emitsValuesAsDocuments = t.emitsValuesAsDocuments || defined.emitsDocuments(text, map[string]bool{})
	}
	for _, data := range c.Data() {
		t.add(string(data))
	}
	return t
}

func (t *addOnText) add(text string) {
	for _, document := range helm.SplitDocuments(text) {
		if group, isCRD := groupOfCRD(document); isCRD {
			// The schema of a CRD is long, and its descriptions may mention anything.
			t.namesMachineInput = t.namesMachineInput || kinds.IsMachineAPIGroup(group)
			continue
		}
		document = withoutHarmlessMentions(document)
		t.scanTypes(document)
		if install.MayInstallController(document) || words.In(machineInputs, document) || words.In(kinds.EncodedAPIVersion, document) {
			t.namesMachineInput = true
		}
		for _, object := range objectsNamedIn(document) {
			t.addObject(object)
		}
	}
}

// groupOfCRD returns the API group that a document defines, if the document is one CRD and nothing else.
func groupOfCRD(document string) (group string, isCRD bool) {
	if !strings.Contains(document, "\nkind: "+model.CRDKind.Kind) || strings.Count("\n"+document, "\nkind:") != 1 {
		return "", false
	}
	match := crdGroup.FindStringSubmatch(document)
	if match == nil || defineName.MatchString(document) {
		return "", false
	}
	return match[1], true
}

func withoutHarmlessMentions(text string) string {
	for _, search := range harmlessMentions {
		var kept strings.Builder
		end := 0
		for _, at := range search.FindAllStringIndex(text, -1) {
			// What remains is still an action, and still ends its line.
			mention := strings.TrimSuffix(strings.TrimPrefix(text[at[0]:at[1]], "{{"), "\n")
			kept.WriteString(text[end:at[0]] + strings.Replace(text[at[0]:at[1]], mention, "", 1))
			end = at[1]
		}
		text = kept.String() + text[end:]
	}
	return text
}

// objectsNamedIn lists the objects that a document of a template, or a text of values, may give.
func objectsNamedIn(document string) (objects []kinds.Link) {
	kindFields := anyKindField.FindAllStringSubmatch(document, -1)
	names := lists.Map(literalName.FindAllStringSubmatch(document, -1), func(match []string) string { return match[1] })
	if len(kindFields) != 1 || len(names) != 1 || strings.Count(document, "metadata:") != 1 {
		names = append(names, render.ComputedName)
	}

	for _, field := range kindFields {
		for _, kind := range possibleKinds(field[1], document) {
			if kind != manifest.Secret.Kind && strings.HasSuffix(kind, "Secret") { // It makes a Secret.
				kind = manifest.Secret.Kind
				objects = append(objects, kinds.Link{Kind: kind, Name: render.ComputedName})
			}
			for _, name := range names {
				objects = append(objects, kinds.Link{Kind: kind, Name: name})
			}
		}
	}
	return objects
}

// possibleKinds lists what the value of a field kind may mean to a pool.
func possibleKinds(value, document string) []string {
	isComputed := strings.HasPrefix(value, "{{")
	switch {
	case isComputed && NamesKind(value, manifest.Namespace.Kind):
		return []string{manifest.ConfigMap.Kind, manifest.Secret.Kind, manifest.Namespace.Kind}
	case isComputed:
		return []string{manifest.ConfigMap.Kind, manifest.Secret.Kind}
	case value == manifest.Project.Kind && strings.Contains(document, manifest.Project.Group):
		return []string{manifest.Namespace.Kind}
	}
	return []string{value}
}
