package partial

const (
	rootID    = "values"
	globalKey = "global"

	// beforeAnyTemplate is the time, on the evaluator's clock, at which Helm's values are created.
	beforeAnyTemplate = 0
)

// MarkOverridable prepares Helm values for a release with a layer of values that cannot be read, such as
// a Secret outside the repository. It replaces, in place, each value that the layer may override by an
// unknown one. overrides are the values of later layers, which win and so stay known:
//
//	values      {own: {set: 1, other: 1}}
//	overrides   {own: {set: 1}}
//	result      own.set is 1, own.other is unknown but probably 1, and both maps may have further keys
//
// The id of each unknown value is a digest of its path and its visible value, so that it differs between
// two revisions if the visible value does.
func MarkOverridable(values, overrides map[string]any) {
	globalOverrides, _ := overrides[globalKey].(map[string]any)
	markOverridable(values, overrides, globalOverrides, rootID)
}

func markOverridable(values, overrides, globalOverrides map[string]any, pathID string) {
	for key, value := range values {
		override, overridden := overrides[key]
		inner, isMap := value.(map[string]any)
		innerOverrides, _ := override.(map[string]any)
		switch {
		case isMap && key == globalKey && globalOverrides != nil: // Helm copies it into subcharts
			markOverridable(inner, globalOverrides, nil, hash(pathID, key))
		case isMap:
			markOverridable(inner, innerOverrides, globalOverrides, hash(pathID, key))
		case !overridden:
			values[key] = newOverridable(value, pathID, key)
		}
	}
	values[unknownEntriesKey] = newValueOfUnreadableLayer(pathID) // stands for any further keys
}

// newValueOfUnreadableLayer returns the unknown value for something that only the unreadable layer may set.
func newValueOfUnreadableLayer(id string) *unknown {
	return &unknown{
		id:              id,
		causes:          Causes{Sources: Assumed},        // it is unknown because of that layer
		isRawChartValue: true,                            // no template has transformed it
		aliases:         newAliasNode(beforeAnyTemplate), // it may be a map, so `set` and `merge` on it are tracked
	}
}

// newOverridable returns the unknown value for a visible one that the layer may replace or remove. The
// visible value becomes its stand-in, which is rendered in its place.
func newOverridable(value any, pathID, key string) *unknown {
	u := *new(Evaluator).summarize(value)
	u.id = hash(pathID, key, u.id)

	// The layer may give it any value, even null, which removes the key.
	u.mayBeMissing = true
	u.typeKnown = false
	u.nonEmpty = false

	isUnknownForOtherReason := u.causes.Sources&^Assumed != 0 // such as encryption
	u.isRawChartValue = !isUnknownForOtherReason
	u.shape = shapeOf(u.standIn)
	u.aliases = newAliasNode(beforeAnyTemplate)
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
func markGlobalKey(values, overrides map[string]any, path []string, pathID string) {
	for key, value := range values {
		inner, isMap := value.(map[string]any)
		if isMap && key != globalKey && inner[globalKey] != nil {
			markGlobalKey(inner, overrides, path, hash(pathID, key))
		}
	}
	markKey(values, overrides, path, pathID)
}

func markKey(values, overrides map[string]any, path []string, pathID string) {
	key := path[0]
	value, exists := values[key]
	inner, isMap := value.(map[string]any)
	override, overridden := overrides[key]
	innerOverrides, _ := override.(map[string]any)
	switch {
	case isMap && len(path) > 1:
		markKey(inner, innerOverrides, path[1:], hash(pathID, key))
	case isMap:
		markOverridable(inner, innerOverrides, nil, hash(pathID, key))
	case overridden: // a later layer sets it, so it stays known
	case exists:
		values[key] = newOverridable(value, pathID, key)
	default: // only the unreadable layer may set it
		probablyMissing := newValueOfUnreadableLayer(hash(pathID, key))
		probablyMissing.standIn = missing{}
		probablyMissing.mayBeMissing = true
		values[key] = probablyMissing
	}
}
