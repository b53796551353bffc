package flow

// mapTaints returns a copy of v with f applied to its taint and to those of all its parts.
func (v *Value) mapTaints(f func(Taint) Taint) *Value {
	out := *v
	out.ownTaint = f(v.ownTaint)
	if v.fields != nil {
		out.fields = make(map[string]*Value, len(v.fields))
		for k, x := range v.fields {
			out.fields[k] = x.mapTaints(f)
		}
	}
	if v.anyElement != nil {
		out.anyElement = v.anyElement.mapTaints(f)
	}
	return &out
}

func (v *Value) atMost(c Certainty) *Value {
	if c == Yes || v == untainted {
		return v
	}
	if c == No {
		return &Value{listings: v.listings, isDigest: v.isDigest}
	}
	out := v.mapTaints(func(t Taint) Taint { return t.atMost(c) })
	return out.markUncertain()
}

func (v *Value) markUncertain() *Value {
	out := *v
	out.resourcesUncertain = true
	if v.anyElement != nil {
		out.anyElement = v.anyElement.markUncertain()
	}
	if v.fields != nil {
		out.fields = make(map[string]*Value, len(v.fields))
		for k, x := range v.fields {
			out.fields[k] = x.markUncertain()
		}
	}
	return &out
}

// withStep adds a step to every dependency path in the value.
func (v *Value) withStep(recordsPaths bool, step func() Step) *Value {
	if !recordsPaths || v == untainted {
		return v
	}
	return v.mapTaints(func(t Taint) Taint { return t.withStep(step) })
}
