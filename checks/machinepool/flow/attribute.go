package flow

import (
	"slices"

	"github.com/hashicorp/hcl/v2/hclsyntax"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
)

// attribute is the value of an attribute as others read it.
func (n *Node) attribute(name string) *Value {
	v, ok := n.attributes[name]
	switch {
	case v != nil:
		return v
	case ok, n.busy:
		return n.instance.circle(n.resource.Block.Body)
	}
	n.attributes[name] = nil
	read := *n.readAttribute(name).under(n.moving(name)).via(n.instance.trace(), func() Step {
		return Step{Text: n.address + "." + name, Range: n.resource.Block.DefRange()}
	})
	if n.resource.Mode != module.DataRead || n.readsBack() == nil {
		read.origins = []Origin{{n, name}}
	}
	n.attributes[name] = &read
	return &read
}

func (n *Node) readAttribute(name string) *Value {
	if n.resource.Mode == module.DataRead {
		return n.readData(name)
	}
	argument := name
	if n.row != nil && n.row.Mirrors[name] != "" {
		argument = n.row.Mirrors[name]
	}
	raw, written := n.written().fields[argument]
	set := pick(written, n.hasValue(argument), No)
	if set == Yes {
		return n.echo(argument, raw)
	}
	computed := opaque(n.computed(name))
	if !written {
		return computed
	}
	if set == Maybe {
		computed = computed.limit(Maybe)
	}
	// Whoever sets the variable changes the attribute.
	return union(computed, n.echo(argument, raw).limit(Maybe))
}

// computed is the taint of an attribute that the provider fills in.
func (n *Node) computed(name string) Taint {
	t := n.Replacement()
	if n.row == nil {
		return join(t, n.update(nil).limit(Maybe))
	}
	for _, u := range n.row.Updates {
		if slices.Contains(u.Attributes, name) {
			t = join(t, n.update(u.Except).limit(min(n.trust, n.holds(u.Needs))))
		}
	}
	return t
}

// echo is an attribute that repeats an argument. An ignored argument keeps its
// value until the resource is replaced.
func (n *Node) echo(name string, raw *Value) *Value {
	effective := n.effective().fields[name]
	if effective == nil {
		effective = clean
	}
	if effective == raw {
		return raw
	}
	return effective.under(both(n.Replacement(), raw.total()))
}

// hasValue is how certain an argument is not null.
func (n *Node) hasValue(argument string) Certainty {
	places := n.places(argument)
	switch {
	case len(places) != 1:
		return Yes
	case places[0].unset():
		return No
	case !places[0].settled().IsKnown() && places[0].instance.nullable(places[0].expr):
		return Maybe
	}
	return Yes
}

// nullable reports an expression that is null in some case, user variables at
// their defaults.
func (i *instance) nullable(x hclsyntax.Expression) bool {
	_, null := possible(func(q *question) bool {
		q.usual = true
		return q.null(i, x)
	})
	return null == Yes
}
