package fn

import (
	"cmp"
	"errors"
	"fmt"
	"reflect"

	"go.yaml.in/yaml/v3"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/inputfile"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/config"
)

// functionConfigName takes the place of a file name in messages about the functionConfig.
const functionConfigName = "functionConfig"

// originOf returns where a setting is written: in the file of --config, or in the functionConfig.
func (c *invocation) originOf(key string) string {
	return cmp.Or(c.settings.Positions[key].File, functionConfigName)
}

// functionSettings reads a functionConfig: a RolloutPin, a ConfigMap with flat keys, or a RenderPin.
func functionSettings(v model.Value) (*config.Loaded, error) {
	const name = functionConfigName
	switch kind := v.Get("kind").Text(); {
	case !v.Exists():
		return &config.Loaded{}, nil
	case kind == config.Kind:
		text, err := yaml.Marshal(v.Node())
		if err != nil {
			return nil, fmt.Errorf("%s: %w", name, err)
		}
		return config.Parse(text, name)
	case kind == "ConfigMap":
		return configMapSettings(v)
	case render.IsPin(v):
		loaded := &config.Loaded{Positions: config.Positions{"renderPin": {File: name}}}
		loaded.RenderPin = v.Node()
		return loaded, nil
	}
	return nil, errors.New(name + " must be a " + config.Kind + ", a " + render.PinKind + " or a ConfigMap with flat keys")
}

// configMapSettings refuses settings outside the data of a ConfigMap, because they would be ignored.
func configMapSettings(configMap model.Value) (*config.Loaded, error) {
	const advice = "check the indentation, and put settings below the top-level key data"
	settings := inputfile.SettingKeysOf(reflect.TypeFor[config.Settings]())
	if field, found := settings.FindIn(configMap.Get("metadata")); found {
		return nil, fmt.Errorf("%s is not valid metadata: %s", field.Path(), advice)
	}
	for key, v := range configMap.Fields() {
		_, holdsSetting := settings.FindIn(v)
		if key != "data" && v.Exists() && (settings.Has(key) || holdsSetting) {
			return nil, fmt.Errorf("%s: the key %q of a ConfigMap is not read: %s", functionConfigName, key, advice)
		}
	}

	data := configMap.Get("data")
	switch {
	case !data.Exists():
		return &config.Loaded{}, nil
	case !data.IsMap():
		return nil, errors.New(functionConfigName + `: data must be a map of settings, such as noRollout: "true"`)
	}
	return config.FromConfigMap(data.Node(), functionConfigName)
}
