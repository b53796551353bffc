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
	if root := p.document(); root != nil {
		if root.Kind == yaml.MappingNode {
			return p.keysOf(root)
		}
		if root.Kind == yaml.SequenceNode {
			return nil // cloud-init drops the part.
		}
	}
	return p.keysOfInvalidYAML()
}

// keysOfInvalidYAML parses each top-level entry separately, so that an unknown value in one does not
// hide the others.
func (p Part) keysOfInvalidYAML() []key {
	var keys []key
	for _, entry := range p.topLevelEntries() {
		root := entry.document()
		first := entry.body[0]
		isJinjaStatement := strings.HasPrefix(strings.TrimSpace(first.chars), "{%")
		switch name := keyStart.FindStringSubmatch(first.chars); {
		case root != nil && root.Kind == yaml.MappingNode:
			keys = append(keys, entry.keysOf(root)...)
		case name != nil:
			keys = append(keys, key{name: name[1], at: first.positionOf(name[1])})
		case !isJinjaStatement:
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
		if name == "<<" || hasPlaceholder(name) {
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
		isIndented := l.indentation() > lines[0].indentation()
		continuesEntry := isIndented || strings.HasPrefix(strings.TrimSpace(l.chars), "-")
		if n == 0 || !continuesEntry {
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
		var operation patchOperation
		if item.Decode(&operation) != nil || hasPlaceholder(operation.Op+operation.Path) {
			return append(keys, key{name: unknownMark})
		}
		if name, overwrites := operation.overwrittenKey(); overwrites {
			keys = append(keys, key{name: name, at: p.lineOf(item).positionOf(name)})
		}
	}
	return keys
}

// patchOperation is one operation of a JSON patch (RFC 6902).
type patchOperation struct{ Op, Path, From string }

// overwrittenKey returns the top-level key that loses content. An add at /runcmd replaces that list,
// while one at /runcmd/- only extends it.
func (o patchOperation) overwrittenKey() (name string, overwrites bool) {
	name, _, isInsideKey := strings.Cut(strings.TrimPrefix(o.Path, "/"), "/")
	switch o.Op {
	case "test":
		return "", false
	case "add", "copy":
		return name, !isInsideKey
	case "move":
		name, _, _ = strings.Cut(strings.TrimPrefix(o.From, "/"), "/")
	}
	return name, true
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
