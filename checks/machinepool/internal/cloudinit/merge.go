package cloudinit

import (
	"regexp"
	"slices"
	"strings"

	"go.yaml.in/yaml/v3"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Append is a merge type that keeps the lists of both parts.
const Append = "list(append)+dict(no_replace,recurse_list)+str()"

// defaultMerge is cloud-init's merge type for a part that sets none.
const defaultMerge = "dict(replace)+list()+str()"

// mergeKeys set the merge type inside a cloud-config. The first that is present applies.
var mergeKeys = []string{"merge_how", "merge_type"}

// merger is one term of a merge type, such as list(append).
type merger struct {
	Name     string   `yaml:"name"`
	Settings []string `yaml:"settings"`
}

func (m merger) has(settings ...string) bool {
	return slices.ContainsFunc(settings, func(s string) bool { return slices.Contains(m.Settings, s) })
}

func (m merger) invalid() bool { return m.Name != "dict" && m.Name != "list" && m.Name != "str" }

func (m merger) unknown() bool {
	return hasPlaceholder(m.Name) || slices.ContainsFunc(m.Settings, hasPlaceholder)
}

// mergers returns the terms of the part's merge type: first those in its body, then those in its
// header.
func (p Part) mergers() []merger {
	var out []merger
	keys := p.keys()
	for _, name := range mergeKeys {
		if n := slices.IndexFunc(keys, func(k key) bool { return k.name == name }); n >= 0 && len(out) == 0 {
			out = parseMergeKey(keys[n].value)
		}
	}
	switch {
	case p.compressed():
		// cloud-init drops the headers when it unpacks a part.
		return out
	case p.hasUnknownHeader && p.mergeType == "":
		return append(out, merger{Name: unknownMark})
	}
	return append(out, parseMergeType(p.mergeType)...)
}

var mergerTerm = regexp.MustCompile(`^(\w+)\((.*)\)$`)

func parseMergeType(text string) []merger {
	var out []merger
	for term := range strings.SplitSeq(strings.ReplaceAll(strings.ToLower(text), "-", "_"), "+") {
		term = strings.TrimSpace(term)
		if match := mergerTerm.FindStringSubmatch(term); match != nil {
			out = append(out, merger{match[1], lists.Map(strings.Split(match[2], ","), strings.TrimSpace)})
		} else if term != "" {
			out = append(out, merger{Name: term + "()"}) // invalid or unknown
		}
	}
	return out
}

// parseMergeKey reads a merge type, or a list of mergers: objects, or lists of a name and settings.
func parseMergeKey(value *yaml.Node) []merger {
	switch {
	case value == nil || value.Kind == yaml.AliasNode:
		return []merger{{Name: unknownMark}}
	case value.ShortTag() == "!!null":
		return nil
	case value.Kind == yaml.ScalarNode:
		return parseMergeType(value.Value)
	}
	var out []merger
	for _, item := range value.Content {
		var m merger
		var words []string
		if item.Decode(&words) == nil && len(words) > 0 {
			m = merger{words[0], words[1:]}
		} else if item.Decode(&m) != nil {
			m = merger{Name: unknownMark}
		}
		out = append(out, m)
	}
	return out
}

// mergeOutcome says what remains of a list that two parts define.
type mergeOutcome int

const (
	bothKept mergeOutcome = iota
	earlierLost
	laterLost
	unknownOutcome
)

// mergeLists predicts how cloud-init merges a list of two parts, given the mergers of the later part.
// Only the first merger of each type applies.
func mergeLists(mergers []merger) mergeOutcome {
	if len(mergers) == 0 {
		mergers = parseMergeType(defaultMerge)
	}
	dict := slices.IndexFunc(mergers, func(m merger) bool { return m.Name == "dict" })
	list := slices.IndexFunc(mergers, func(m merger) bool { return m.Name == "list" })
	switch {
	case slices.ContainsFunc(mergers, merger.unknown):
		return unknownOutcome
	case dict < 0, slices.ContainsFunc(mergers, merger.invalid):
		return laterLost
	case mergers[dict].has("replace"):
		return earlierLost
	case list < 0 || !mergers[dict].has("recurse_list", "recurse_array"):
		return laterLost
	case mergers[list].has("append", "prepend"):
		return bothKept
	case mergers[list].has("no_replace") && !mergers[list].has("replace"):
		return laterLost
	}
	return earlierLost // The later list overwrites it item by item.
}
