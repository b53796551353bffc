package tree

import "go.yaml.in/yaml/v3"

// FromNode converts the result of the YAML parser to a Tree, which stores its nodes in one slice, each
// followed by its descendants. An unresolved alias becomes the text "*name", and a key that is not a
// scalar becomes empty.
func FromNode(root *yaml.Node) *Tree {
	var c converter
	return c.convert(root)
}

type converter struct {
	t             *Tree
	duplicateKeys func(*yaml.Node) []Repeat
	// kubectlValues has the nodes that kubectl reads in place of others. With readsAsKubectl, they replace those.
	kubectlValues  map[*yaml.Node]*yaml.Node
	readsAsKubectl bool
}

func (c *converter) convert(root *yaml.Node) *Tree {
	c.t = &Tree{extra: &extra{positions: []Place{}}}
	c.add(root)
	return c.t
}

// add appends n and its descendants. The tree has no source text, so every position and every scalar's
// value is stored in a table.
func (c *converter) add(n *yaml.Node) {
	for c.readsAsKubectl && c.kubectlValues[n] != nil {
		n = c.kubectlValues[n]
	}
	text, tag := n.Value, n.ShortTag()
	if n.Kind == yaml.AliasNode {
		text, tag = "*"+text, "!alias"
	}

	tables := c.t.extra
	i := len(c.t.nodes)
	converted := node{offset: uint32(i), kind: kindOf(n.Kind), style: styleOf(n)} // offset indexes positions
	tables.positions = append(tables.positions, Place{n.Line, n.Column})
	if converted.kind == Scalar {
		tables.decodedTexts = converted.storeDecoded(tables.decodedTexts, text)
	}
	c.t.nodes = append(c.t.nodes, converted)

	c.recordTag(i, tag)
	c.recordDuplicateKeys(i, n)
	c.recordKubectlValue(i, n)
	c.addChildren(n)
	c.t.nodes[i].subtreeSize = uint32(len(c.t.nodes) - i)
}

// recordTag stores the tag of node i only if it does not follow from the text, as in `!!str 1`.
func (c *converter) recordTag(i int, tag string) {
	if inferred := c.t.Tag(i); tag == inferred {
		return
	}
	if c.t.extra.tags == nil {
		c.t.extra.tags = map[int]string{}
	}
	c.t.extra.tags[i] = tag
}

func (c *converter) recordDuplicateKeys(i int, n *yaml.Node) {
	if c.duplicateKeys == nil {
		return
	}
	if duplicates := c.duplicateKeys(n); len(duplicates) > 0 {
		if c.t.extra.repeats == nil {
			c.t.extra.repeats = map[int][]Repeat{}
		}
		c.t.extra.repeats[i] = duplicates
	}
}

func (c *converter) addChildren(n *yaml.Node) {
	if n.Kind == yaml.MappingNode && len(n.Content) > 2*maxKeys {
		c.t.extra.keys = new(keyIndex) // large maps are searched through an index
	}
	for k, child := range n.Content {
		// A key must be a single node, because readers expect its value in the next one.
		if n.Kind == yaml.MappingNode && k%2 == 0 && len(child.Content) > 0 { // The even children of a mapping are its keys.
			child = &yaml.Node{Kind: yaml.ScalarNode, Line: child.Line, Column: child.Column}
		}
		c.add(child)
	}
}

func kindOf(k yaml.Kind) Kind {
	switch k {
	case yaml.MappingNode:
		return Map
	case yaml.SequenceNode:
		return List
	}
	return Scalar
}

var styles = []struct {
	ours   Style
	theirs yaml.Style
}{
	{Single, yaml.SingleQuotedStyle},
	{Double, yaml.DoubleQuotedStyle},
	{Literal, yaml.LiteralStyle},
	{Folded, yaml.FoldedStyle},
	{Flow, yaml.FlowStyle},
	{Tagged, yaml.TaggedStyle},
}

func styleOf(n *yaml.Node) (out Style) {
	for _, s := range styles {
		if n.Style&s.theirs != 0 {
			out |= s.ours
		}
	}
	if n.Anchor != "" {
		out |= Anchored
	}
	return out
}

// Node converts node i and its children to a yaml.Node.
func (t *Tree) Node(i int) *yaml.Node {
	c := t.cursorBefore(i)
	return c.node(i)
}

// node converts a subtree. All its nodes use one cursor, so that lines are counted only once.
func (c *cursor) node(i int) *yaml.Node {
	t := c.tree
	if t.nodes[i].kind == sharedMap { // it stands for a map that is stored once and reused
		return t.Unfold(i).Node(0)
	}
	p := c.position(i)
	n := &yaml.Node{Tag: t.Tag(i), Value: t.Text(i), Line: p.Line, Column: p.Column}
	for _, s := range styles {
		if t.nodes[i].style&s.ours != 0 {
			n.Style |= s.theirs
		}
	}
	switch t.nodes[i].kind {
	case Scalar:
		n.Kind = yaml.ScalarNode
		return n
	case Map:
		n.Kind = yaml.MappingNode
	case List:
		n.Kind = yaml.SequenceNode
	}
	for k, end := i+1, t.Next(i); k < end; k = t.Next(k) {
		n.Content = append(n.Content, c.node(k))
	}
	return n
}
