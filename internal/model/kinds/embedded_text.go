package kinds

import (
	"regexp"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// ManifestsInText returns the manifests of pools, control planes, clusters and their templates in a text,
// such as a file in a ConfigMap. The text is often a template, and not valid YAML:
//
//	{{- range .pools }}
//	apiVersion: cluster.x-k8s.io/v1beta2
//	kind: MachineDeployment
//	metadata:
//	  name: {{ .name }}
//	spec: ...
//
// So it is not parsed. Its lines are grouped by their indentation, and a group with an apiVersion, a kind
// and a spec is a manifest. A Link has its group and kind, and its name unless that is templated.
func ManifestsInText(text string) []Link {
	if !strings.Contains(text, "apiVersion") || !MentionsMachineAPI(text) {
		return nil
	}
	machineKind := func(group, kind string) (model.GroupKind, bool) {
		gk := model.GroupKind{Group: group, Kind: kind}
		return gk, isMachineManifest(gk)
	}
	return lists.FlatMap(mappingsIn(text), func(m *textMapping) []Link {
		return m.manifests(lists.Map(lists.Filter(m.apiVersions, MentionsMachineAPI), model.GroupOf), machineKind)
	})
}

// hclAssignment matches `key =`, as in the object of Terraform's kubernetes_manifest.
var hclAssignment = regexp.MustCompile(`(?m)^(\s*"?\w+"?)\s*=\s`)

// WithoutHCLAssignments rewrites the objects of Terraform so that the searches for manifests in a text find them.
func WithoutHCLAssignments(text string) string { return hclAssignment.ReplaceAllString(text, "$1: ") }

func mappingsIn(text string) []*textMapping {
	var all []*textMapping
	var current *textMapping // the innermost open mapping, if any
	for line := range strings.Lines(text) {
		if strings.HasPrefix(strings.TrimSpace(line), "---") {
			current = nil
			continue
		}
		content := strings.TrimLeft(line, " \t-")
		if strings.TrimSpace(content) == "" || isCommentOrTemplateAction(content) {
			continue
		}

		indentation := len(line) - len(content)
		startsListItem := strings.Contains(line[:indentation], "-")
		for current != nil && current.endsBefore(indentation, startsListItem) {
			current = current.parent
		}
		if current == nil || current.indentation < indentation {
			current = &textMapping{parent: current, indentation: indentation}
			all = append(all, current)
		}
		current.addLine(content)
	}
	return all
}

func isCommentOrTemplateAction(content string) bool {
	return strings.HasPrefix(content, "#") || strings.HasPrefix(content, "{{") || strings.HasPrefix(content, "{%")
}

// textMapping collects the fields of one YAML mapping, which is recognized by its indentation. It can
// have several kinds in flow style, or in a script that writes one manifest after another.
type textMapping struct {
	parent                    *textMapping
	indentation               int
	apiVersions, kinds, names []string
	// computedGroups has the group of each apiVersion that a template computes, or "" if it computes that too.
	computedGroups []string
	hasSpec        bool
	// inMetadata is true if the mapping's latest line is "metadata:".
	inMetadata bool
}

// endsBefore reports whether a line is further left than the mapping, or starts the next item of its list.
func (m *textMapping) endsBefore(indentation int, startsListItem bool) bool {
	return indentation < m.indentation || (startsListItem && indentation == m.indentation)
}

var (
	apiVersionField  = regexp.MustCompile(`apiVersion["']?\s*:\s*["']?([\w.-]+/v\w+)`)
	computedAPIField = regexp.MustCompile(`apiVersion["']?\s*:\s*["']?(?:([\w.-]+)/)?(?:\{\{|\$|#@)`)
	kindField        = regexp.MustCompile(`\bkind["']?\s*:\s*["']?(\w+)`)
	specField        = regexp.MustCompile(`\bspec["']?\s*:`)
)

// addLine records the fields in a line, which in flow style may be a whole manifest.
func (m *textMapping) addLine(line string) {
	for _, match := range apiVersionField.FindAllStringSubmatch(line, -1) {
		m.apiVersions = append(m.apiVersions, match[1])
	}
	for _, match := range computedAPIField.FindAllStringSubmatch(line, -1) {
		m.computedGroups = append(m.computedGroups, match[1])
	}
	for _, match := range kindField.FindAllStringSubmatch(line, -1) {
		m.kinds = append(m.kinds, match[1])
	}
	m.hasSpec = m.hasSpec || specField.MatchString(line)
	m.inMetadata = strings.TrimSpace(line) == "metadata:"

	if name, isName := strings.CutPrefix(line, "name:"); isName && m.parent != nil && m.parent.inMetadata {
		m.parent.names = append(m.parent.names, strings.Trim(name, " \t\r\n\"'"))
	}
}

// maxKindCombinations limits the pairs of apiVersion and kind that are tried for one mapping.
const maxKindCombinations = 1000

// manifests tries every API group with every kind, because nothing shows which belong together. wanted selects the kinds.
func (m *textMapping) manifests(groups []string, wanted func(group, kind string) (model.GroupKind, bool)) []Link {
	if !m.hasSpec {
		return nil
	}
	groups, kinds := lists.SortedUnique(groups), lists.SortedUnique(m.kinds)
	if len(groups)*len(kinds) > maxKindCombinations {
		return []Link{{}} // The empty link matches any object.
	}
	name := ""
	if len(m.names) == 1 && len(m.kinds) == 1 {
		name = m.names[0]
	}
	var out []Link
	for _, group := range groups {
		for _, kind := range kinds {
			if gk, ok := wanted(group, kind); ok {
				out = append(out, manifestLink(gk, name))
			}
		}
	}
	return out
}
