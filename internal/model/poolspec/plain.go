package poolspec

import "github.com/rollout-pin/kubectl-rollout-pin/internal/model"

// Decode decodes a value as the API server receives it. Unlike model.Value.Plain, it takes y and n for
// booleans. That method cannot change, because stored digests depend on it.
func Decode(v model.Value) (any, error) {
	switch {
	case v.IsMap():
		return plainMap(v)
	case v.IsList():
		return plainList(v.Items())
	}

	if value, ok := Bool(v); ok {
		return value, nil
	}
	return v.Plain()
}

func plainMap(v model.Value) (_ any, err error) {
	fields := map[string]any{}
	for key, field := range v.Fields() {
		if fields[key], err = Decode(field); err != nil {
			return nil, err
		}
	}
	return fields, nil
}

func plainList(items []model.Value) (_ any, err error) {
	list := make([]any, len(items))
	for i, item := range items {
		if list[i], err = Decode(item); err != nil {
			return nil, err
		}
	}
	return list, nil
}

// DecodeObject is Decode for a whole object. It returns nil for one that is nil or unreadable.
func DecodeObject(o *model.Object) map[string]any {
	if o == nil {
		return nil
	}
	data, _ := Decode(o.Value)
	fields, _ := data.(map[string]any)
	return fields
}
