package cloudinit

import (
	"regexp"
	"slices"
	"strings"

	"go.yaml.in/yaml/v3"
)

// Append is a merge type that keeps the lists of both parts.
const Append = "list(append)+dict(no_replace,recurse_list)+str()"

// defaultMerge applies to a part that names no merger.
const defaultMerge = "dict(replace)+list()+str()"

// mergeKeys name the mergers inside a cloud-config. The first that is present counts.
var mergeKeys = []string{"merge_how", "merge_type"}

// merger is one term of a merge type, such as list(append).
type merger struct {
	Name     string   `yaml:"name"`
	Settings []string `yaml:"settings"`
}

func (m merger) has(settings ...string) bool {
	return slices.ContainsFunc(settings, func(s string) bool { return slices.Contains(m.Settings, s) })
}

var mergerTerm = regexp.MustCompile(`(\w+)\(([^)]*)\)`)

func parseMergeType(text string) []merger {
	var out []merger
	text = strings.NewReplacer("-", "_", " ", "").Replace(strings.ToLower(text))
	for _, term := range mergerTerm.FindAllStringSubmatch(text, -1) {
		out = append(out, merger{term[1], strings.Split(term[2], ",")})
	}
	return out
}

// parseMergeKey reads a key of mergeKeys with its value: a merge type, or a list of mergers.
func parseMergeKey(entry string) []merger {
	var listed map[string][]merger
	if yaml.Unmarshal([]byte(entry), &listed) != nil {
		return parseMergeType(entry)
	}
	return append(listed[mergeKeys[0]], listed[mergeKeys[1]]...)
}

// outcome says what remains of a list that two parts have.
type outcome int

const (
	bothKept outcome = iota
	earlierLost
	laterLost
)

// mergeLists follows cloud-init's mergers: the later part's settings decide, and the
// first merger of each type counts.
func mergeLists(mergers []merger) outcome {
	if len(mergers) == 0 {
		mergers = parseMergeType(defaultMerge)
	}
	dict := slices.IndexFunc(mergers, func(m merger) bool { return m.Name == "dict" })
	list := slices.IndexFunc(mergers, func(m merger) bool { return m.Name == "list" })
	switch {
	case dict < 0:
		return laterLost
	case mergers[dict].has("replace"):
		return earlierLost
	case list < 0 || !mergers[dict].has("recurse_list", "recurse_array"):
		return laterLost
	case mergers[list].has("append", "prepend"):
		return bothKept
	case mergers[list].has("no_replace"):
		return laterLost
	}
	return earlierLost // item by item
}
