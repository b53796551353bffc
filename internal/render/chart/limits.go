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

// limits say what the texts of a chart and its values can produce, whichever way they are rendered.
type limits struct {
	// unbounded is true if that may be machine-related, or a unit.
	unbounded bool
	// holds are the kinds that a pool may refer to.
	holds []kinds.Link
	// hasSSHKey is true if the text names the key from which HyperShift reads one.
	hasSSHKey bool
	// hasWorkloads is true if a template gives pods.
	hasWorkloads bool
	// passesValues is true if a template writes whole documents that come from values.
	passesValues bool
	// computesAPI is true if a template computes an apiVersion, and computesType if it also
	// computes the kind beside it.
	computesAPI, computesType bool
	// namesMachineTypes is true if the text has a part of a type that is machine-related or a unit.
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

// limitsOf joins the limits of a chart with those of further texts.
func limitsOf(g *render.Graph, c *helm.Chart, texts []string) limits {
	l := chartLimits(g, c)
	l.holds = slices.Clone(l.holds)
	for _, text := range texts {
		l.widen(text)
	}
	return l
}

// visibleTexts are the inputs of a release beside its chart.
func visibleTexts(rel *Release, options helm.Release) []string {
	values := []Values{options.Values, options.Defaults}
	text, err := sigsyaml.Marshal(values)
	if err != nil {
		text = fmt.Append(nil, values)
	}
	return append(slices.Clone(rel.PostRenderers), string(text))
}

func (l *limits) widen(text string) {
	l.widenTypes(text)
	l.hasSSHKey = l.hasSSHKey || strings.Contains(text, "id_rsa.pub")
	for _, document := range helm.SplitDocuments(text) {
		l.addKinds(document)
	}
}

// widenTypes finds out whether a text can give something machine-related, or a unit.
func (l *limits) widenTypes(text string) {
	if manifest.Mentioned(text).Has(manifest.Clusters | manifest.Definitions) {
		l.unbounded = true
	}
	l.namesMachineTypes = l.namesMachineTypes || machineTypePart.MatchString(text)
	for _, document := range helm.SplitDocuments(text) {
		l.addComputedAPIs(document)
	}
	if l.computesType && l.namesMachineTypes {
		l.unbounded = true
	}
}

// addComputedAPIs judges each computed apiVersion by the kind beside it.
func (l *limits) addComputedAPIs(document string) {
	for _, at := range computedAPI.FindAllStringIndex(document, -1) {
		l.computesAPI = true
		beside := kindsBeside(document, at[0])
		l.computesType = l.computesType || len(beside) == 0
		for _, kind := range beside {
			switch {
			case kind == "", isConfigKind(kind):
				l.computesType = true
			case mayBeRelatedKind(kind):
				l.unbounded = true
			}
		}
	}
}

// kindsBeside lists the values of `kind` in the map whose apiVersion is at an offset, in all of
// its branches. A computed one is empty.
func kindsBeside(document string, offset int) (found []string) {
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

func (l *limits) addKinds(document string) {
	found := kindLine.FindAllStringSubmatch(document, -1)
	for _, m := range found {
		held, name := []string{m[1]}, ""
		switch {
		case m[1] == "{{":
			held = []string{manifest.ConfigMap.Kind, manifest.Secret.Kind}
		case strings.HasSuffix(m[1], "Secret"): // controllers turn these into Secrets, of any name
			held = []string{manifest.Secret.Kind}
		}
		if names := literalName.FindAllStringSubmatch(document, 2); len(found) == 1 && len(names) == 1 && held[0] == m[1] {
			name = names[0][1]
		}
		for _, kind := range held {
			if link := (kinds.Link{Kind: kind, Name: name}); !slices.Contains(l.holds, link) {
				l.holds = append(l.holds, link)
			}
		}
	}
}

// mayMatter leaves out a computed name that would otherwise match every Secret, although the only
// one that reaches nodes is an SSH key.
func (l *limits) mayMatter(link kinds.Link) bool {
	return link.Name != "" || link.Kind != manifest.Secret.Kind || l.hasSSHKey
}

// hiding says what a release takes that cannot be read.
type hiding int

const (
	hidesNothing hiding = iota
	// hidesSource is for a source of values that is wholly encrypted or not in the repository.
	hidesSource
	// hidesValues is for single values. Their keys may show that they are whole objects.
	hidesValues
)

// noPoolInValues is the assumption on which an add-on with a hidden source of values passes.
const noPoolInValues = "its hidden values bring in no pool through a list such as `extraObjects`"

func hidingOf(r *render.Recipe, rel *Release, options helm.Release) hiding {
	switch {
	case render.WhyHidden(fmt.Sprint(options.Values, options.Defaults)) != "", len(options.Assumed) > 0:
		return hidesValues
	case rel.ReadOverrides != nil:
		return hidesSource
	case r.Definition() != nil && rel.Incomplete:
		return hidesValues
	}
	return hidesNothing
}

// bound notes in the gap of a chart if it can produce nothing machine-related and no unit.
func (l limits) bound(gap render.Gap, hides hiding) render.Gap {
	takesObjects := hides != hidesNothing && (l.passesValues || l.computesType)
	switch {
	case l.unbounded:
		return gap
	case takesObjects && hides == hidesSource && l.hasWorkloads:
		gap.Assumption = noPoolInValues
	case takesObjects:
		return gap
	}
	gap.Extent, gap.Holds = render.OnlyListed, lists.Filter(l.holds, l.mayMatter)
	if slices.Contains(l.holds, kinds.Link{Kind: manifest.Secret.Kind}) {
		gap.Holds = append(gap.Holds, kinds.Link{Kind: manifest.Secret.Kind, Name: render.ComputedName})
	}
	if l.computesType {
		gap.Holds = append(gap.Holds, render.AnyInHouseKind)
	}
	slices.SortFunc(gap.Holds, func(a, b kinds.Link) int { return strings.Compare(a.Kind+"/"+a.Name, b.Kind+"/"+b.Name) })
	return gap
}

// Bound notes in the gap of a chart that is not rendered if its templates and the texts of its
// values can produce nothing machine-related and no unit.
func Bound(r *render.Recipe, gap render.Gap, c *helm.Chart, hasHiddenValues bool, texts ...string) render.Gap {
	hides := hidesNothing
	if hasHiddenValues {
		hides = hidesValues
	}
	return limitsOf(r.Graph, c, texts).bound(gap, hides)
}
