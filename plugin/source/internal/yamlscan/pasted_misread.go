package yamlscan

import (
	"bytes"
	"regexp"
	"unicode/utf8"

	"go.yaml.in/yaml/v3"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/falsespace"
)

var (
	// damagedKey matches a key that has absorbed its indentation, its dash, or a space before its colon.
	damagedKey = regexp.MustCompile(`^-?[` + falsespace.Characters + `]|[` + falsespace.Characters + `]$`)
	// damagedEntry matches a string that was meant as "key: value" or "- item".
	damagedEntry = regexp.MustCompile(`^(?:[\w./-]+:|-)[` + falsespace.Characters + `]`)
)

// misreadNode returns the first node of a valid manifest whose meaning a false space has changed, or nil.
// To YAML, such a space is an ordinary character. With _ for a no-break space:
//
//	spec:
//	__name: a    spec is null, and "__name" is another top-level key
//
//	spec:
//	  name:_a    spec is the string "name:_a"
func misreadNode(data []byte) *yaml.Node {
	// Most documents lack even the first UTF-8 byte of any false space, which is quick to find.
	if bytes.IndexByte(data, 0xc2) < 0 && bytes.IndexByte(data, 0xe2) < 0 && bytes.IndexByte(data, 0xe3) < 0 {
		return nil
	}
	if !hasMisplacedSpace(data) || !bytes.Contains(data, []byte("apiVersion")) {
		return nil
	}
	var doc yaml.Node
	if yaml.Unmarshal(data, &doc) != nil {
		return nil
	}
	return firstMisread(&doc)
}

// hasMisplacedSpace tries only the lines that have a false space, which is quick to find.
func hasMisplacedSpace(data []byte) bool {
	for _, space := range falsespace.Characters {
		var buffer [utf8.UTFMax]byte
		encoded := utf8.AppendRune(buffer[:0], space)
		if !bytes.Contains(data, encoded) {
			continue
		}
		for line := range bytes.Lines(data) {
			if bytes.Contains(line, encoded) && misplacedSpace.Match(line) {
				return true
			}
		}
	}
	return false
}

func firstMisread(parent *yaml.Node) *yaml.Node {
	for i, n := range parent.Content {
		if isMisreadChild(parent, i) {
			return n
		}
		if found := firstMisread(n); found != nil {
			return found
		}
	}
	return nil
}

func isMisreadChild(parent *yaml.Node, i int) bool {
	n := parent.Content[i]
	isPlainScalar := n.Kind == yaml.ScalarNode && n.Style == 0
	switch {
	case !isPlainScalar:
		return false // Quoted and block scalars may contain anything.
	case parent.Kind == yaml.DocumentNode:
		return damagedEntry.MatchString(n.Value)
	case parent.Kind != yaml.MappingNode:
		return false
	case i%2 == 0: // The keys and values of a map alternate.
		return damagedKey.MatchString(n.Value)
	}

	// A value on the line of its key is meant as a string.
	key := parent.Content[i-1]
	return n.Line > key.Line && damagedEntry.MatchString(n.Value)
}
