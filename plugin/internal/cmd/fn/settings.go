package fn

import (
	"errors"
	"fmt"

	"go.yaml.in/yaml/v3"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/config"
)

// functionSettings reads a functionConfig: a RolloutPin, a ConfigMap with flat keys, or a RenderPin.
func functionSettings(v model.Value) (*config.Loaded, error) {
	const name = "functionConfig"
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
		data := v.Get("data")
		if !data.IsMap() {
			return &config.Loaded{}, nil
		}
		return config.FromConfigMap(data.Node(), name)
	case render.IsPin(v):
		loaded := &config.Loaded{}
		loaded.RenderPin = v.Node()
		return loaded, nil
	}
	return nil, errors.New(name + " must be a " + config.Kind + ", a " + render.PinKind + " or a ConfigMap with flat keys")
}
