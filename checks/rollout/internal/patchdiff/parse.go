package patchdiff

import (
	"maps"
	"slices"
	"strings"

	"github.com/go-openapi/jsonpointer"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/mask"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/provider"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// patches is the parsed content of a field such as strategicPatches.
type patches struct {
	// values has what the patches put at each target, in the order in which they apply.
	values map[target][]any
	// unreadable has the patches that are neither YAML mappings nor JSON patches.
	unreadable []any
}

// target is the part of the machine configuration at which a patch begins. It is zero for the main document.
type target struct {
	// kind and name identify a further document, such as the UserVolumeConfig named data.
	kind, name string
	// pointer is the path of a JSON patch operation.
	pointer string
	// operation is set for an operation that does not write its value there, such as remove.
	operation string
}

func parse(content any) patches {
	p := patches{values: map[target][]any{}}
	p.add(content)
	return p
}

// add accepts YAML text, an operation of a JSON patch, or a list of those.
func (p *patches) add(content any) {
	switch content := content.(type) {
	case nil:
	case string:
		p.addText(content)
	case []any:
		for _, item := range content {
			p.add(item)
		}
	case map[string]any:
		p.addOperation(content)
	default:
		p.unreadable = append(p.unreadable, content)
	}
}

func (p *patches) addText(text string) {
	documents, parsedAll := provider.ParsePatches(text)
	if !parsedAll {
		p.unreadable = append(p.unreadable, text)
		return
	}
	for _, document := range documents {
		if fields, isMergePatch := document.(map[string]any); isMergePatch {
			p.addMergePatch(fields)
		} else {
			p.add(document)
		}
	}
}

func (p *patches) addMergePatch(fields map[string]any) {
	var at target
	if at.kind, _ = fields["kind"].(string); at.kind != "" {
		at.name, _ = fields["name"].(string)
		maps.DeleteFunc(fields, func(key string, _ any) bool { return key == "apiVersion" || key == "kind" || key == "name" })
	}
	p.values[at] = append(p.values[at], fields)
}

func (p *patches) addOperation(fields map[string]any) {
	operation, _ := fields["op"].(string)
	pointer, _ := fields["path"].(string)
	at, value := target{pointer: pointer}, fields["value"]

	switch {
	case operation == "add", operation == "replace":
	case slices.Contains([]string{"remove", "move", "copy", "test"}, operation):
		at.operation, value = operation, []any{fields["from"], fields["value"]}
	default:
		p.unreadable = append(p.unreadable, fields)
		return
	}
	p.values[at] = append(p.values[at], value)
}

// credentials returns the values of the patches that their names mark as secret.
func (p *patches) credentials() []string {
	var found []string
	for at, values := range p.values {
		// The target's path names the value of an operation, as in /cluster/token.
		var nested any = values
		for _, key := range slices.Backward(at.keys()) {
			nested = map[string]any{key: nested}
		}
		found = append(found, mask.Credentials(nested)...)
	}
	return found
}

// keys returns the path of the target.
func (t target) keys() []string {
	keys := append([]string{t.kind, t.name}, lists.Map(strings.Split(t.pointer, "/"), jsonpointer.Unescape)...)
	return lists.Filter(keys, func(key string) bool { return key != "" })
}
