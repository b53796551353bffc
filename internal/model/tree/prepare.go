package tree

import (
	"errors"
	"fmt"
	"strings"

	"go.yaml.in/yaml/v3"
)

// Preparer turns what the YAML parser made into trees that rules can walk blindly:
// positions are those of the file, there are no aliases and no merge keys, and depth
// and resolved size are bounded.
type Preparer struct {
	Bounds
	// Position translates a line and column of the parser; nil where they are right.
	Position func(line, column int) (int, int)
	// Restore puts hidden characters back; nil when there are none.
	Restore *strings.Replacer

	weight   int // of the document as written
	indirect bool
	twice    map[*yaml.Node][]Repeat
	sizes    map[*yaml.Node]extent
}

// Bounds of a document.
type Bounds struct {
	// Depth of nested maps and lists, aliases resolved. The parser alone would go on to
	// 10,000.
	Depth int
	// AliasFactor is how many times larger than written a document may become when
	// its aliases are resolved. Below AliasFloor places it does not matter.
	AliasFactor, AliasFloor int
}

// Usual are the bounds where nothing else is asked for. It is a pointer because programs
// may assign to the released variable in checks/tree, which then takes its place.
var Usual = &Bounds{Depth: 200, AliasFactor: 10, AliasFloor: 10_000}

// ErrLimit is in the chain of every error about a bound.
var ErrLimit = errors.New("limit exceeded")

// LimitError is an error about a bound, in words of its own.
type LimitError string

func (e LimitError) Error() string { return string(e) }

// Unwrap makes it an ErrLimit.
func (e LimitError) Unwrap() error { return ErrLimit }

// Fault is a place for which a document cannot be used, and why.
type Fault struct {
	Place
	Problem error
}

func (f *Fault) Error() string { return fmt.Sprintf("%d:%d: %v", f.Line, f.Column, f.Problem) }

// Unwrap returns the reason.
func (f *Fault) Unwrap() error { return f.Problem }

func fail(n *yaml.Node, problem error) error {
	return &Fault{Place: Place{n.Line, n.Column}, Problem: problem}
}

// Tree makes the tree of a document, which it takes apart. Errors are of type *Fault.
// What an alias stands for has the repeated keys of the original.
func (p *Preparer) Tree(root *yaml.Node) (*Tree, error) {
	p.weight, p.indirect = 0, false
	if err := p.scan(root, 1); err != nil {
		return nil, err
	}
	if p.indirect {
		if err := p.straighten(root); err != nil {
			return nil, err
		}
	}
	return FromNode(root, func(n *yaml.Node) []Repeat {
		if n.Alias != nil {
			n = n.Alias
		}
		return p.twice[n]
	}), nil
}

// straighten resolves aliases and merge keys, if the result is not too large.
func (p *Preparer) straighten(root *yaml.Node) error {
	p.sizes = map[*yaml.Node]extent{}
	size, err := p.measure(root)
	if err != nil {
		return err
	}
	if size.depth > p.Depth {
		return fail(root, TooDeep(p.Depth))
	}
	return p.resolve(root)
}

// TooDeep is the error about maps and lists in each other.
func TooDeep(limit int) error {
	return LimitError(fmt.Sprintf("nested more than %d levels deep", limit))
}

// scan visits the document as written.
func (p *Preparer) scan(n *yaml.Node, depth int) error {
	if p.Position != nil {
		n.Line, n.Column = p.Position(n.Line, n.Column)
	}
	if p.Restore != nil {
		n.Value = p.Restore.Replace(n.Value)
	}
	p.weight += weight(n)
	if depth > p.Depth {
		return fail(n, TooDeep(p.Depth))
	}
	if n.Kind == yaml.AliasNode {
		p.indirect = true
		return nil
	}
	for _, child := range n.Content {
		if err := p.scan(child, depth+1); err != nil {
			return err
		}
	}
	if n.Kind == yaml.MappingNode {
		return p.keys(n)
	}
	return nil
}

// weight of a node without its children: long text counts for more, since
// rules compare and hash it.
func weight(n *yaml.Node) int { return 1 + len(n.Value)/64 }

// keys looks at the keys of a mapping: merges, repeats and keys that are no
// scalars.
func (p *Preparer) keys(n *yaml.Node) error {
	seen := make(map[string]*yaml.Node, len(n.Content)/2)
	for i := 0; i+1 < len(n.Content); i += 2 {
		key := keyNode(n.Content[i])
		if key.Kind != yaml.ScalarNode {
			return fail(n.Content[i], noKey(n, key))
		}
		p.indirect = p.indirect || isMerge(key)
		if first := seen[key.Value]; first != nil {
			p.repeated(n, key.Value, first, n.Content[i])
		} else {
			seen[key.Value] = n.Content[i]
		}
	}
	return nil
}

// TemplateHint follows a problem that templates have before they are rendered.
const TemplateHint = "; a template: render it first, for example with helm template"

// noKey is the complaint about a key that is a list or a map. Braces in braces are how
// templates are written.
func noKey(in, key *yaml.Node) error {
	problem := "a map key must be a single value"
	if in.Style&key.Style&yaml.FlowStyle != 0 && key.Kind == yaml.MappingNode {
		problem += TemplateHint
	}
	return errors.New(problem)
}

// keyNode is the key itself where an alias stands for it.
func keyNode(n *yaml.Node) *yaml.Node {
	if n.Kind == yaml.AliasNode {
		return n.Alias
	}
	return n
}

func (p *Preparer) repeated(n *yaml.Node, key string, first, second *yaml.Node) {
	if p.twice == nil {
		p.twice = map[*yaml.Node][]Repeat{}
	}
	p.twice[n] = append(p.twice[n], Repeat{Key: key, First: Place{first.Line, first.Column}, Second: Place{second.Line, second.Column}})
}
