package tree

import "go.yaml.in/yaml/v3"

// A tree has the values that kustomize reads. This file keeps those that kubectl reads in their place; see
// model.Dispute.

// HasKubectlValues reports whether KubectlValue returns a tree for any node.
func (t *Tree) HasKubectlValues() bool { return t.extra != nil && len(t.extra.kubectlValues) > 0 }

// KubectlValue returns what kubectl reads in place of node i, or nil if it reads that node too.
func (t *Tree) KubectlValue(i int) *Tree {
	if t.extra == nil {
		return nil
	}
	return t.extra.kubectlValues[i]
}

// SetKubectlText tells a preparer that kubectl reads another text for a scalar of its next document.
func (p *Preparer) SetKubectlText(scalar *yaml.Node, text string) {
	other := *scalar
	other.Value = text
	p.locateAndRestore(&other)
	p.recordKubectlValue(scalar, &other)
}

func (p *Preparer) recordKubectlValue(n, other *yaml.Node) {
	if p.kubectlValues == nil {
		p.kubectlValues = map[*yaml.Node]*yaml.Node{}
	}
	p.kubectlValues[n] = other
}

// recordOverridden notes the values that merged pairs replace for kubectl. above has the values that stand
// above the merge key, by their keys. It loses those that are found, since the first merged mapping wins.
func (p *Preparer) recordOverridden(above map[string]*yaml.Node, pairs []*yaml.Node) {
	for i := 0; i+1 < len(pairs); i += 2 {
		if own := above[pairs[i].Value]; own != nil {
			p.recordKubectlValue(own, pairs[i+1])
			delete(above, pairs[i].Value)
		}
	}
}

// recordKubectlValue stores the tree that kubectl reads in place of n, which has become node i.
func (c *converter) recordKubectlValue(i int, n *yaml.Node) {
	if c.kubectlValues[n] == nil {
		return
	}
	other := converter{kubectlValues: c.kubectlValues, readsAsKubectl: true}
	if c.t.extra.kubectlValues == nil {
		c.t.extra.kubectlValues = map[int]*Tree{}
	}
	c.t.extra.kubectlValues[i] = other.convert(n)
}
