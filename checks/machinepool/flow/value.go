package flow

// Value has the structure of a Terraform value, but holds taints in place of data: the tracked inputs
// that change each part. Values are immutable. The taint of the input s is kept in these places:
//
//	"a-${var.s}"             in ownTaint
//	{ a = var.s, b = "x" }   in fields["a"], so that reading b does not depend on s
//	concat(["x"], [var.s])   in anyElement, because positions are no longer tracked
//
// A reference to a whole resource has no parts, and only names it in resources.
type Value struct {
	// ownTaint applies to the whole value and everything in it. For a collection, it is the taint of its
	// keys and length.
	ownTaint Taint
	// fields are the known attributes, or the known elements of a list by index.
	fields map[string]*Value
	isList bool
	// hasOnlyKnownFields is true for blocks, which contain only what is written in them.
	hasOnlyKnownFields bool
	// mayLackFields is true if an unknown condition of a for expression may have dropped some fields.
	mayLackFields bool
	// anyElement stands for all elements or attributes that are not in fields.
	anyElement *Value
	// resources are those that the value may be. Their attributes are computed on demand.
	resources []*Node
	// resourcesUncertain lowers all taints of resources to Maybe.
	resourcesUncertain bool
	// copiedFrom are the resource attributes that the value is a copy of.
	copiedFrom []Origin
	// listings record which data sources and filters decide what a list contains.
	listings []listing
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
	return &Value{ownTaint: t}
}

// totalTaint returns the inputs that change any part of the value.
func (v *Value) totalTaint() Taint {
	t := v.ownTaint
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
	out.ownTaint = join(v.ownTaint, t)
	return &out
}

func (v *Value) isCollection() bool { return v.isList || v.anyElement != nil }

// isTuple reports whether v is a non-empty list whose elements are all tracked by position.
func (v *Value) isTuple() bool { return v.isList && v.anyElement == nil && len(v.fields) > 0 }

// isWholeResource reports whether v refers to a resource itself, rather than to one of its attributes.
func (v *Value) isWholeResource() bool { return len(v.resources) > 0 }
