package cloudinit

import (
	"regexp"
	"slices"
	"strings"

	"github.com/hashicorp/hcl/v2"
	"go.yaml.in/yaml/v3"
)

// key is a top-level key of a cloud-config. One that is not known is named unknownMark.
type key struct {
	name string
	at   hcl.Range
	// value is nil if it cannot be read.
	value *yaml.Node
}

// keys returns the top-level keys of a cloud-config, such as write_files and runcmd. The placeholders
// for unknown values may make its text invalid YAML, although the real text is valid.
func (p Part) keys() []key {
	if p.isInclude() {
		return []key{{name: unknownMark}}
	}
	switch root := p.document(); {
	case root == nil: // not valid YAML, see below
	case root.Kind == yaml.MappingNode:
		return p.keysOf(root)
	case root.Kind == yaml.SequenceNode:
		return nil // cloud-init drops the part
	}
	// Parse each entry separately, so that an unknown value in one does not hide the others.
	var keys []key
	for _, entry := range p.topLevelEntries() {
		root := entry.document()
		first := entry.body[0]
		switch name := keyStart.FindStringSubmatch(first.chars); {
		case root != nil && root.Kind == yaml.MappingNode:
			keys = append(keys, entry.keysOf(root)...)
		case name != nil:
			keys = append(keys, key{name: name[1], at: first.positionOf(name[1])})
		case !strings.HasPrefix(strings.TrimSpace(first.chars), "{%"):
			keys = append(keys, key{name: unknownMark})
		}
	}
	return keys
}

var keyStart = regexp.MustCompile(`^\s*["']?(\w+)["']?\s*:`)

func (p Part) keysOf(mapping *yaml.Node) []key {
	var keys []key
	for pair := range slices.Chunk(mapping.Content, 2) {
		name := pair[0].Value
		if name == "<<" || hasMark(name) {
			name = unknownMark
		}
		keys = append(keys, key{name, p.lineOf(pair[0]).positionOf(name), pair[1]})
	}
	return keys
}

// topLevelEntries splits the body before each line that is neither indented nor a list item.
func (p Part) topLevelEntries() []Part {
	lines := p.contentLines()
	var out []Part
	for n, l := range lines {
		if n == 0 || l.indentation() <= lines[0].indentation() && !strings.HasPrefix(strings.TrimSpace(l.chars), "-") {
			out = append(out, Part{})
		}
		out[len(out)-1].body = append(out[len(out)-1].body, l)
	}
	return out
}

// patchedKeys returns the keys in which a JSON patch replaces or removes something.
func (p Part) patchedKeys() []key {
	root := p.document()
	if root == nil || root.Kind != yaml.SequenceNode {
		return []key{{name: unknownMark}}
	}
	var keys []key
	for _, item := range root.Content {
		var operation struct{ Op, Path, From string }
		if item.Decode(&operation) != nil || hasMark(operation.Op+operation.Path) {
			return append(keys, key{name: unknownMark})
		}
		name, _, inside := strings.Cut(strings.TrimPrefix(operation.Path, "/"), "/")
		if operation.Op == "move" {
			name, _, _ = strings.Cut(strings.TrimPrefix(operation.From, "/"), "/")
		}
		inserts := inside && (operation.Op == "add" || operation.Op == "copy")
		if operation.Op != "test" && !inserts {
			keys = append(keys, key{name: name, at: p.lineOf(item).positionOf(name)})
		}
	}
	return keys
}

// document parses the body as YAML. It returns nil on failure, which marks can cause.
func (p Part) document() *yaml.Node {
	var doc yaml.Node
	if yaml.Unmarshal([]byte(joinLines(p.body)), &doc) != nil || len(doc.Content) == 0 {
		return nil
	}
	return doc.Content[0]
}

func (p Part) lineOf(node *yaml.Node) line { return p.body[min(node.Line, len(p.body))-1] }
