package flow

// Value describes which sources (tracked inputs) an expression depends on, field by field where its
// structure is known. Values are immutable.
type Value struct {
	// taint applies to the whole value and everything in it. For a collection, it is the taint of its
	// keys and length.
	taint Taint
	// fields are the known attributes, or the known elements of a list by index.
	fields map[string]*Value
	isList bool
	// hasOnlyKnownFields is true for blocks, which contain only what is written in them.
	hasOnlyKnownFields bool
	mayLackFields      bool
	// anyElement stands for all elements or attributes that are not in fields.
	anyElement *Value
	// resources are those that the value may be. Their attributes are computed on demand.
	resources []*Node
	// resourcesUncertain lowers all taints of resources to Maybe.
	resourcesUncertain bool
	// copiedFrom are the resource attributes that the value is a copy of.
	copiedFrom []Origin
	// queriesAndFilters records which data sources and filters decide what a list contains.
	queriesAndFilters []queryAndFilters
	// isDigest is true for a hash, of which every part changes with the input.
	isDigest bool
	// elementsSurviveResize is true if the elements stay the same when their number changes, as in range(n).
	elementsSurviveResize bool
	// size counts the parts of the value; zero stands for one.
	size int
}

// Origin is an attribute of a resource or data source.
type Origin struct {
	node      *Node
	Attribute string
}

var untainted = &Value{}

func valueWithTaint(t Taint) *Value {
	if t.None() {
		return untainted
	}
	return &Value{taint: t}
}

func (v *Value) totalTaint() Taint {
	t := v.taint
	for _, f := range v.fields {
		t = joinDeterministically(t, f.totalTaint())
	}
	if v.anyElement != nil {
		t = join(t, v.anyElement.totalTaint())
	}
	for _, n := range v.resources {
		c := n.anyChangeTaint()
		if v.resourcesUncertain {
			c = c.atMost(Maybe)
		}
		t = join(t, c)
	}
	return t
}

func (v *Value) withTaint(t Taint) *Value {
	if t.None() {
		return v
	}
	out := *v
	out.taint = join(v.taint, t)
	return &out
}
