package chart

import (
	"regexp"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/helm"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

// survey is what the templates of a chart show without being rendered.
type survey struct {
	// machines are the templates that may describe machines.
	machines map[string]bool
	// apiVersions are those of Cluster API and HyperShift that the chart looks for in
	// .Capabilities. A management cluster serves them; otherwise its pools would not render.
	apiVersions                   []string
	usesCapabilities, usesVersion bool
	// passesValues is true if a template writes whole documents that come from values.
	passesValues bool
	bounds
}

// bounds say what text can produce.
type bounds struct {
	// unbounded is true if that may be machine-related, or a unit.
	unbounded bool
	// holds are the kinds that a pool may refer to.
	holds []kinds.Link
	// hasSSHKey is true if the text names the key from which HyperShift reads one.
	hasSSHKey bool
}

var (
	machineAPI = regexp.MustCompile(`[\w.]*(?:cluster\.x-k8s\.io|hypershift\.openshift\.io)/v\w+(?:/\w+)?`)
	// computedAPI matches an apiVersion with an action in it, or the key in a call of dict or set.
	computedAPI = regexp.MustCompile(`apiVersion["']?\s*:[^\n#]*\{\{|apiVersion["']?\s*:[ >|-]*\n\s*\{\{|"apiVersion"\s+[^:\s]`)
	kindLine    = regexp.MustCompile(`(?m)^(?:\{\{[^}\n]*\}\})?\s{0,4}["']?kind["']?\s*:\s*["']?(\w+|\{\{)`)
	// literalName matches a name without an action in it, as the first key of the metadata.
	literalName   = regexp.MustCompile(`(?m)^metadata:[ \t]*\n[ \t]+name:[ \t]*["']?([\w.-]+)["']?[ \t]*$`)
	documentStart = regexp.MustCompile(`(?m)^---`)
	// passedDocument matches an action at the start of a line that prints without indenting.
	passedDocument = regexp.MustCompile(`(?m)^\s*\{\{-?\s*(?:toYaml|toJson|tpl|include|template|\.|\$\w*[. ][^:=])[^}\n]*\}\}`)
)

// MachineAPIs lists the API versions of Cluster API and HyperShift that a chart looks for.
func MachineAPIs(g *render.Graph, c *helm.Chart) []string { return surveyOf(g, c).apiVersions }

type surveyKey struct{ chart *helm.Chart }

func surveyOf(g *render.Graph, c *helm.Chart) survey {
	return render.OncePerRenderer(g, surveyKey{c}, func() survey {
		s := survey{machines: map[string]bool{}}
		for name, data := range c.Templates() {
			text := string(data)
			if kinds.Mentioned(text) || strings.Contains(text, kinds.ClusterAPI+"/{{") || strings.Contains(text, kinds.HyperShift+"/{{") {
				s.machines[name] = true
			}
			if strings.Contains(text, "APIVersions") {
				s.apiVersions = append(s.apiVersions, machineAPI.FindAllString(text, -1)...)
			}
			if !isPartial(name) && passesDocuments(text) {
				s.passesValues = true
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

func (s *survey) add(text string) {
	s.usesCapabilities = s.usesCapabilities || strings.Contains(text, "Capabilities")
	s.usesVersion = s.usesVersion || strings.Contains(text, ".Version") || strings.Contains(text, ".Chart ")
	s.widen(text)
}

func passesDocuments(text string) bool {
	return slices.ContainsFunc(passedDocument.FindAllString(text, -1), func(action string) bool { return !strings.Contains(action, "indent") })
}

func (b *bounds) widen(text string) {
	if kinds.Mentioned(text) || manifest.Mentioned(text).Has(manifest.Definitions) || computedAPI.MatchString(text) {
		b.unbounded = true
	}
	b.hasSSHKey = b.hasSSHKey || strings.Contains(text, "id_rsa.pub")
	for _, document := range documentStart.Split(text, -1) {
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
				if link := (kinds.Link{Kind: kind, Name: name}); !slices.Contains(b.holds, link) {
					b.holds = append(b.holds, link)
				}
			}
		}
	}
}

// unrelatedTemplate reports whether a template gives, with any values, only kinds of
// Kubernetes itself that no pool refers to.
func unrelatedTemplate(text string) bool {
	var b bounds
	b.widen(text)
	switch {
	case b.unbounded, len(b.holds) == 0:
		return false
	case passesDocuments(text), strings.Contains(text, "indent 0"):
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

// mayMatter leaves out computed names that would otherwise match every Namespace with a pool,
// and every Secret although the only one that reaches nodes is an SSH key.
func (b *bounds) mayMatter(link kinds.Link) bool {
	switch {
	case link.Name != "":
		return true
	case link.Kind == manifest.Secret.Kind:
		return b.hasSSHKey
	}
	return link.Kind != manifest.Namespace.Kind
}

// Bound notes in the gap of a chart that is not rendered if its templates and the texts of its
// values can produce nothing machine-related and no unit.
func Bound(r *render.Recipe, gap render.Gap, c *helm.Chart, hidesValues bool, texts ...string) render.Gap {
	s := surveyOf(r.Graph, c)
	b := bounds{unbounded: s.unbounded, holds: slices.Clone(s.holds), hasSSHKey: s.hasSSHKey}
	if hidesValues && s.passesValues {
		b.unbounded = true
	}
	for _, text := range texts {
		b.widen(text)
	}
	if !b.unbounded {
		gap.Extent = render.OnlyListed
		gap.Holds = slices.SortedFunc(slices.Values(lists.Filter(b.holds, b.mayMatter)), func(a, b kinds.Link) int {
			return strings.Compare(a.Kind+"/"+a.Name, b.Kind+"/"+b.Name)
		})
	}
	return gap
}
