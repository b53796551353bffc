package partial

// This file models a layer of Helm values that cannot be read, such as a Secret outside the repository.
// Each value that the layer may override becomes an unknown value, with the visible one as its stand-in
// (probable value). Its id is a digest of its path and visible value, by which revisions are compared.

const (
	rootID    = "values"
	globalKey = "global"
)

// MarkOverridable marks values, in place, as ones that the layer may change or add to. overrides are
// the values of later layers, which stay known.
func MarkOverridable(values, overrides map[string]any) {
	global, _ := overrides[globalKey].(map[string]any)
	markOverridable(values, overrides, global, rootID)
}

func markOverridable(values, overrides, global map[string]any, id string) {
	for key, value := range values {
		override, overridden := overrides[key]
		inner, isMap := value.(map[string]any)
		innerOverrides, _ := override.(map[string]any)
		switch {
		case isMap && key == globalKey && global != nil: // Helm copies it into subcharts
			markOverridable(inner, global, nil, hash(id, key))
		case isMap:
			markOverridable(inner, innerOverrides, global, hash(id, key))
		case !overridden:
			values[key] = newOverridable(value, id, key)
		}
	}
	values[unknownEntriesKey] = &unknown{id: id, causes: Causes{Sources: Assumed}, rawInput: true, aliases: newAliasNode(0)}
}

// newOverridable returns the unknown value for a visible one that the layer may replace or remove.
func newOverridable(value any, id, key string) *unknown {
	u := *new(Evaluator).summarize(value)
	u.id = hash(id, key, u.id)
	u.optional = true
	u.typeKnown = false
	u.nonEmpty = false
	u.rawInput = u.causes.Sources&^Assumed == 0
	u.shape = shapeOf(u.standIn)
	u.aliases = newAliasNode(0)
	u.causes.Sources |= Assumed
	return &u
}

// MarkKeysOverridable is MarkOverridable for a layer that sets only some paths and what is below them.
func MarkKeysOverridable(values, overrides map[string]any, paths [][]string) {
	for _, path := range paths {
		if path[0] == globalKey {
			markGlobalKey(values, overrides, path, rootID)
		} else {
			markKey(values, overrides, path, rootID)
		}
	}
}

// markGlobalKey also marks the copies of `global` that Helm has made for the subcharts.
func markGlobalKey(values, overrides map[string]any, path []string, id string) {
	for key, value := range values {
		inner, isMap := value.(map[string]any)
		if isMap && key != globalKey && inner[globalKey] != nil {
			markGlobalKey(inner, overrides, path, hash(id, key))
		}
	}
	markKey(values, overrides, path, id)
}

func markKey(values, overrides map[string]any, path []string, id string) {
	key := path[0]
	value, exists := values[key]
	inner, isMap := value.(map[string]any)
	override, overridden := overrides[key]
	innerOverrides, _ := override.(map[string]any)
	switch {
	case isMap && len(path) > 1:
		markKey(inner, innerOverrides, path[1:], hash(id, key))
	case isMap:
		markOverridable(inner, innerOverrides, nil, hash(id, key))
	case overridden: // a later layer sets it, so it stays known
	case exists:
		values[key] = newOverridable(value, id, key)
	default:
		values[key] = &unknown{
			id: hash(id, key), causes: Causes{Sources: Assumed}, standIn: missing{},
			optional: true, rawInput: true, aliases: newAliasNode(0),
		}
	}
}
