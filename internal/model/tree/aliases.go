package tree

import (
	"errors"
	"strconv"

	"go.yaml.in/yaml/v3"
)

// expandAliases resolves the aliases (*name) and merge keys (<<) of a document. It measures the result
// first, because a few lines of nested aliases can expand to gigabytes.
func (p *Preparer) expandAliases(root *yaml.Node) error {
	p.sizes = map[*yaml.Node]expandedSize{}
	size, err := p.measure(root)
	if err != nil {
		return err
	}
	if size.depth > p.Depth {
		return faultAt(root, TooDeep(p.Depth))
	}
	return p.resolve(root)
}

// expandedSize is the size that a subtree would have with its aliases resolved.
type expandedSize struct {
	// weight counts the nodes, with extra for long texts.
	weight int
	depth  int
	// inProgress is true while the subtree is measured, which detects an alias to its own anchor.
	inProgress bool
}

func isMerge(key *yaml.Node) bool { return key.Tag == "!!merge" }

// measure computes the size of a tree with its aliases resolved, without resolving them. It fails as
// soon as that size exceeds both AliasFloor and AliasFactor times the unresolved size (p.weight).
// Anchors precede their aliases, so p.sizes has the size of a target by the time that it is needed.
func (p *Preparer) measure(n *yaml.Node) (expandedSize, error) {
	if n.Kind == yaml.AliasNode {
		return p.measureAlias(n)
	}
	if n.Anchor != "" {
		p.sizes[n] = expandedSize{inProgress: true}
	}
	size := expandedSize{weight: weight(n)}
	for _, child := range n.Content {
		part, err := p.measure(child)
		if err != nil {
			return size, err
		}
		size.weight += part.weight
		size.depth = max(size.depth, part.depth)
		if size.weight > max(p.AliasFactor*p.weight, p.AliasFloor) {
			return size, faultAt(n, LimitError("its aliases would make the document more than "+strconv.Itoa(p.AliasFactor)+" times larger"))
		}
	}
	size.depth++
	if n.Anchor != "" {
		p.sizes[n] = size
	}
	return size, nil
}

func (p *Preparer) measureAlias(n *yaml.Node) (expandedSize, error) {
	size := p.sizes[n.Alias]
	if size.inProgress {
		return size, faultAt(n, LimitError("an alias refers to its own anchor"))
	}
	return size, nil
}

// resolve replaces aliases by what they stand for, and merge keys by the
// entries they bring in. Anchors precede their aliases, so the target of an
// alias is resolved already and can be shared.
func (p *Preparer) resolve(n *yaml.Node) error {
	merges := false
	for i, child := range n.Content {
		if child.Kind == yaml.AliasNode {
			n.Content[i] = copyOfTarget(child)
			continue
		}
		if err := p.resolve(child); err != nil {
			return err
		}
		merges = merges || (n.Kind == yaml.MappingNode && i%2 == 0 && isMerge(child))
	}
	if merges {
		return p.merge(n)
	}
	return nil
}

// copyOfTarget returns the target of an alias, at the position of the alias. Its field Alias records
// that the value is written elsewhere.
func copyOfTarget(alias *yaml.Node) *yaml.Node {
	n := *alias.Alias
	n.Line = alias.Line
	n.Column = alias.Column
	n.Anchor = ""
	n.Alias = alias.Alias
	return &n
}

// merge applies the "<<" keys of a mapping as kustomize does: its own keys win, then the earlier
// of several merged mappings.
func (p *Preparer) merge(n *yaml.Node) error {
	seenKeys := map[string]bool{}
	above := map[string]*yaml.Node{}
	var own, sources []*yaml.Node
	for i := 0; i+1 < len(n.Content); i += 2 {
		if isMerge(n.Content[i]) {
			sources = append(sources, n.Content[i+1])
			continue
		}
		if len(sources) == 0 {
			above[n.Content[i].Value] = n.Content[i+1]
		}
		seenKeys[n.Content[i].Value] = true
		own = append(own, n.Content[i], n.Content[i+1])
	}
	for _, source := range sources {
		list := []*yaml.Node{source}
		if source.Kind == yaml.SequenceNode {
			list = source.Content
		}
		for _, m := range list {
			if m.Kind != yaml.MappingNode {
				return faultAt(m, errors.New(`"<<" needs a map, or a list of maps, to merge`))
			}
			p.recordOverridden(above, m.Content)
			own = mergeInto(own, m.Content, seenKeys)
		}
	}
	n.Content = own
	return nil
}

func mergeInto(own, pairs []*yaml.Node, seenKeys map[string]bool) []*yaml.Node {
	for i := 0; i+1 < len(pairs); i += 2 {
		if key := pairs[i].Value; !seenKeys[key] {
			seenKeys[key] = true
			own = append(own, pairs[i], pairs[i+1])
		}
	}
	return own
}
