package sandbox

import (
	"strings"

	"go.yaml.in/yaml/v3"
)

// Decode charges what decoding YAML, JSON or TOML costs, and returns the text.
func (b *Budget) Decode(text string) string {
	e, err := estimateDecodedSize(text)
	if err != nil {
		b.Exceed("%v", err)
	}
	b.Allocate(e.bytes + e.nodes*mapEntryBytes)
	return text
}

// CheckOutput limits the YAML values in the output of all templates together.
func (b *Budget) CheckOutput(file, text string) {
	b.current = position{file: file}
	b.outermostFile = file
	e, err := estimateDecodedSize(text)
	if err != nil {
		b.Exceed("the output is too large: %v", err)
	}
	if b.outputNodes += e.nodes; b.outputNodes > maxOutputNodes {
		b.Exceed("the output exceeds the limit of %d lines and values", maxOutputNodes)
	}
}

// CheckYAML refuses YAML or JSON that is too large once its aliases are expanded.
// Syntax errors are left to the decoder.
func CheckYAML(text string) error {
	_, err := estimateDecodedSize(text)
	return err
}

// estimateDecodedSize counts separators instead of parsing, unless the text may have YAML aliases.
func estimateDecodedSize(text string) (expandedSize, error) {
	e := expandedSize{bytes: len(text)}
	for _, separator := range []string{"\n", ",", "[", "{"} {
		e.nodes += strings.Count(text, separator)
	}
	if MayHaveAlias(text) {
		var document yaml.Node
		for decoder := yaml.NewDecoder(strings.NewReader(text)); e.withinLimits() && decoder.Decode(&document) == nil; {
			e.addAliases(&document, false)
		}
	}
	if !e.withinLimits() {
		return e, limitError("", "a document exceeds the limit of %d values or %d MiB", maxNodes, maxValueBytes>>20)
	}
	return e, nil
}

// MayHaveAlias reports whether a name follows both an ampersand and an asterisk. Most CRDs have those
// characters in their rules, and decoding them costs more than rendering them.
func MayHaveAlias(text string) bool {
	if strings.IndexByte(text, 0) >= 0 { // it may be UTF-16
		return true
	}
	anchors := namesAfter("&", text)
	if len(anchors) == 0 {
		return false
	}
	for alias := range namesAfter("*", text) {
		if anchors[alias] {
			return true
		}
	}
	return false
}

// nameCharacters are those that the YAML parser allows in an anchor.
const nameCharacters = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_-"

func namesAfter(mark, text string) map[string]bool {
	names := map[string]bool{}
	for {
		_, rest, found := strings.Cut(text, mark)
		if !found {
			return names
		}
		text = strings.TrimLeft(rest, nameCharacters)
		if name := rest[:len(rest)-len(text)]; name != "" {
			names[name] = true
		}
	}
}

func (e *expandedSize) withinLimits() bool { return e.nodes <= maxNodes && e.bytes <= maxValueBytes }

// addAliases adds the size of the copies that expanding the aliases makes.
func (e *expandedSize) addAliases(node *yaml.Node, inAlias bool) {
	if node.Alias != nil {
		node = node.Alias
		inAlias = true
	}
	if inAlias {
		e.nodes++
		e.bytes += len(node.Value)
	}
	for i := 0; i < len(node.Content) && e.withinLimits(); i++ {
		e.addAliases(node.Content[i], inAlias)
	}
}
