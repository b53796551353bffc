package size

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"go.yaml.in/yaml/v3"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
)

func TestScaleDowns(t *testing.T) {
	read := func(fields string) size {
		var document yaml.Node
		require.NoError(t, yaml.Unmarshal([]byte("spec: {"+fields+"}"), &document))
		o := model.NewObject(document.Content[0], model.Origin{})
		declared := poolspec.Size{Replicas: o.Get("spec", "replicas"), Min: o.Get("spec", "min"), Max: o.Get("spec", "max")}
		return size{object: o, scaling: poolspec.Scaling{Declared: declared}, running: o.Get("spec", "running").Count()}
	}
	for name, c := range map[string]struct {
		before, after string
		controlPlane  bool
		machines      int
		warning       string
	}{
		"more":                   {before: "replicas: 3", after: "replicas: 5"},
		"fewer":                  {before: "replicas: 5", after: "replicas: 3", machines: 2},
		"zero":                   {before: "replicas: 5", after: "replicas: 0", machines: 5, warning: "to zero"},
		"control plane":          {before: "replicas: 3", after: "replicas: 1", controlPlane: true, machines: 2, warning: "control plane"},
		"maximum below size":     {before: "replicas: 12", after: "max: 3", machines: 9, warning: "maximum of 3"},
		"maximum below running":  {before: "max: 9, running: 6", after: "max: '4'", machines: 2, warning: "maximum of 4"},
		"maximum above size":     {before: "replicas: 2, max: 9", after: "replicas: 2, max: 3"},
		"lower maximum, no size": {before: "max: 9", after: "max: 3"},
		"replicas added":         {before: "max: 9", after: "max: 9, replicas: 3", warning: "autoscaled"},
		"replicas at maximum":    {before: "max: 9", after: "replicas: 9"},
		"replicas below running": {before: "max: 9, running: 6", after: "replicas: 2", machines: 4, warning: "autoscaled"},
		"zero from no size":      {before: "", after: "replicas: 0", warning: "to zero"},
		"maximum below minimum":  {before: "min: 5, max: 9", after: "min: 1, max: 2", warning: "minimum of 5"},
		"maximum of zero":        {before: "min: 0, max: 9", after: "min: 0, max: 0", warning: "zero"},
		"both lowered":           {before: "replicas: 9, max: 9", after: "replicas: 8, max: 2", machines: 7, warning: "maximum of 2"},
	} {
		got := compareSizes(read(c.before), read(c.after), c.controlPlane)
		assert.Equal(t, c.machines, got.machines, name)
		assert.Equal(t, c.warning == "", got.warning == "", "%s: %s", name, got.warning)
		assert.Contains(t, got.warning, c.warning, name)
	}
}
