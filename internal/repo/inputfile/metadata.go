package inputfile

import (
	"reflect"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// SettingKeys are the keys that hold settings. In the wrong place they would be ignored, which can switch
// the gate off. Any other key, such as metadata.owner, is harmless.
type SettingKeys []string

// SettingKeysOf returns the JSON names of a struct, and the keys below which an object has its settings.
func SettingKeysOf(settings reflect.Type) SettingKeys {
	keys := SettingKeys{"spec", "data"}
	for field := range settings.Fields() {
		name, _, _ := strings.Cut(field.Tag.Get("json"), ",")
		keys = append(keys, name)
	}
	return keys
}

// Has reports whether a key holds settings, whatever its case.
func (keys SettingKeys) Has(key string) bool {
	return slices.ContainsFunc(keys, func(known string) bool { return strings.EqualFold(known, key) })
}

// FindIn finds a setting in a block that is not read, such as an object's metadata.
func (keys SettingKeys) FindIn(block model.Value) (setting model.Value, found bool) {
	for key, v := range block.Fields() {
		if keys.Has(key) && v.Exists() {
			return v, true
		}
		for nestedKey, nested := range v.Fields() {
			// The label "profile: prod" shares its name with a setting by chance, unlike "noRollout: true".
			mayBeLabel := nestedKey == strings.ToLower(nestedKey) && !nested.IsMap() && !nested.IsList()
			if keys.Has(nestedKey) && !mayBeLabel {
				return nested, true
			}
		}
	}
	return model.Value{}, false
}
