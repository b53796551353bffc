package tree

import (
	"errors"
	"fmt"
	"strings"

	"go.yaml.in/yaml/v3"
)

// Preparer converts the result of the YAML parser into a Tree that is safe to walk: it has no aliases
// or merge keys, and its depth and size are limited.
type Preparer struct {
	Bounds
	// Position translates the parser's line and column to those of the file. It may be nil.
	Position func(line, column int) (int, int)
	// Restore puts back characters that were replaced before parsing. It may be nil.
	Restore *strings.Replacer

	weight        int // This is the size of the document before its aliases are resolved.
	hasAliases    bool
	duplicateKeys map[*yaml.Node][]Repeat
	kubectlValues map[*yaml.Node]*yaml.Node
	sizes         map[*yaml.Node]expandedSize
}

// Bounds are the limits of a document.
type Bounds struct {
	// Depth limits the nesting of maps and lists, with aliases resolved. The parser alone allows
	// 10,000.
	Depth int
	// AliasFactor is how many times larger a document may become when its aliases are resolved. A
	// document may always grow to AliasFloor nodes.
	AliasFactor, AliasFloor int
}

// DefaultBounds apply unless a caller sets others.
var DefaultBounds = Bounds{Depth: 200, AliasFactor: 10, AliasFloor: 10_000}

// ErrLimit is wrapped by every error about an exceeded limit.
var ErrLimit = errors.New("limit exceeded")

// LimitError is the message about an exceeded limit.
type LimitError string

func (e LimitError) Error() string { return string(e) }

// Unwrap lets errors.Is match ErrLimit.
func (e LimitError) Unwrap() error { return ErrLimit }

// Fault is an error at a position in a document.
type Fault struct {
	Place
	Problem error
}

func (f *Fault) Error() string { return fmt.Sprintf("%d:%d: %v", f.Line, f.Column, f.Problem) }

// Unwrap returns the reason.
func (f *Fault) Unwrap() error { return f.Problem }

func faultAt(n *yaml.Node, problem error) error {
	return &Fault{Place: Place{n.Line, n.Column}, Problem: problem}
}

// Tree converts a document, and modifies its nodes on the way. Errors are of type *Fault. An alias has
// the duplicate keys of its target.
func (p *Preparer) Tree(root *yaml.Node) (*Tree, error) {
	p.weight = 0
	p.hasAliases = false
	if err := p.inspect(root, 1); err != nil {
		return nil, err
	}
	if p.hasAliases {
		if err := p.expandAliases(root); err != nil {
			return nil, err
		}
	}
	c := converter{kubectlValues: p.kubectlValues, duplicateKeys: func(n *yaml.Node) []Repeat {
		if n.Alias != nil {
			n = n.Alias
		}
		return p.duplicateKeys[n]
	}}
	return c.convert(root), nil
}

// TooDeep returns the error for a document that is nested too deeply.
func TooDeep(limit int) error {
	return LimitError(fmt.Sprintf("nested more than %d levels deep", limit))
}

// inspect corrects the positions and values of the nodes, checks their depth and keys, and adds up
// their weight. It does not follow aliases.
func (p *Preparer) inspect(n *yaml.Node, depth int) error {
	p.locateAndRestore(n)
	p.weight += weight(n)
	if depth > p.Depth {
		return faultAt(n, TooDeep(p.Depth))
	}
	if n.Kind == yaml.AliasNode {
		p.hasAliases = true
		return nil
	}
	for _, child := range n.Content {
		if err := p.inspect(child, depth+1); err != nil {
			return err
		}
	}
	if n.Kind == yaml.MappingNode {
		return p.inspectKeys(n)
	}
	return nil
}

func (p *Preparer) locateAndRestore(n *yaml.Node) {
	if p.Position != nil {
		n.Line, n.Column = p.Position(n.Line, n.Column)
	}
	if p.Restore != nil {
		n.Value = p.Restore.Replace(n.Value)
	}
}

// weight returns the size of a node without its children. Long text counts for more, since rules
// compare and hash it.
func weight(n *yaml.Node) int { return 1 + len(n.Value)/64 }

// inspectKeys records the merge keys and duplicate keys of a mapping, and refuses keys that are not
// scalars.
func (p *Preparer) inspectKeys(n *yaml.Node) error {
	seen := make(map[string]*yaml.Node, len(n.Content)/2)
	for i := 0; i+1 < len(n.Content); i += 2 {
		key := keyNode(n.Content[i])
		if key.Kind != yaml.ScalarNode {
			return faultAt(n.Content[i], nonScalarKeyError(n, key))
		}
		p.hasAliases = p.hasAliases || isMerge(key)
		if first := seen[key.Value]; first != nil {
			p.recordDuplicate(n, key.Value, first, n.Content[i])
		} else {
			seen[key.Value] = n.Content[i]
		}
	}
	return nil
}

// TemplateHint is appended to an error that an unrendered template typically causes.
const TemplateHint = "; a template: render it first, for example with helm template"

// nonScalarKeyError returns the error for a key that is a list or map. YAML parses the {{ ... }} of a
// template that way.
func nonScalarKeyError(mapping, key *yaml.Node) error {
	problem := "a map key must be a single value"
	if mapping.Style&key.Style&yaml.FlowStyle != 0 && key.Kind == yaml.MappingNode {
		problem += TemplateHint
	}
	return errors.New(problem)
}

// keyNode returns the target of a key that is an alias, or else the key.
func keyNode(n *yaml.Node) *yaml.Node {
	if n.Kind == yaml.AliasNode {
		return n.Alias
	}
	return n
}

func (p *Preparer) recordDuplicate(n *yaml.Node, key string, first, second *yaml.Node) {
	if p.duplicateKeys == nil {
		p.duplicateKeys = map[*yaml.Node][]Repeat{}
	}
	p.duplicateKeys[n] = append(p.duplicateKeys[n], Repeat{Key: key, First: Place{first.Line, first.Column}, Second: Place{second.Line, second.Column}})
}
