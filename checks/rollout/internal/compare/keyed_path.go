package compare

import (
	"regexp"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

var listIndex = regexp.MustCompile(`\[\d+\]`)

// entryKeys identify the entries of the lists in pools, templates and bootstrap configurations.
var entryKeys = []string{"name", "path", "class", "key", "device"}

// keyedPath replaces the list indexes in a path by the items' keys, as in
// files[/etc/audit.yaml].content. It is empty if no item has a key.
func keyedPath(o *model.Object, path string) string {
	var out strings.Builder
	from := 0
	for _, index := range listIndex.FindAllStringIndex(path, -1) {
		if key := entryKey(o.Follow(path[:index[1]])); key != "" {
			out.WriteString(path[from:index[0]] + "[" + key + "]")
			from = index[1]
		}
	}

	if from == 0 {
		return ""
	}
	return out.String() + path[from:]
}

func entryKey(entry model.Value) string {
	if entry.Find("op").Exists() {
		return "" // the path of a JSON patch does not identify it
	}
	for _, key := range entryKeys {
		if text := entry.Find(key).Text(); text != "" {
			return text
		}
	}
	return ""
}
