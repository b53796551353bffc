package evaluate

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestZeroValueFailsTheGate(t *testing.T) {
	assert.True(t, Gap{}.Blocks())
	assert.Equal(t, "unaccounted", Change{}.Disposition.String())
}

func TestGapDispositions(t *testing.T) {
	for name, c := range map[string]struct {
		facts gapChange
		want  Disposition
	}{
		"changed":                    {gapChange{changed: true}, Unaccounted},
		"unchanged":                  {gapChange{}, NoEffect},
		"reached by a class":         {gapChange{classChanges: true}, Unaccounted},
		"unrelated":                  {gapChange{changed: true, named: true}, Excluded},
		"unrelated, pools visible":   {gapChange{changed: true, named: true, hidesVisiblePools: true}, Unaccounted},
		"nothing exists":             {gapChange{changed: true, firstApply: true}, NoEffect},
		"new cluster of a product":   {gapChange{changed: true, newCluster: true}, NoEffect},
		"objects stay":               {gapChange{changed: true, stays: "it is suspended"}, NoEffect},
		"not delivered":              {gapChange{changed: true, reach: undelivered}, NoEffect},
		"chart without machines":     {gapChange{changed: true, reach: noMachineOutput}, NoEffect},
		"class, but no machines":     {gapChange{classChanges: true, reach: noMachineOutput}, NoEffect},
		"broken, without machines":   {gapChange{changed: true, reach: noMachineFiles}, NoEffect},
		"objects stay, class edited": {gapChange{changed: true, stays: "it is suspended", classChanges: true}, Unaccounted},
	} {
		got, because := c.facts.disposition()
		assert.Equal(t, c.want, got, "%s: %s", name, because)
	}
}

func TestFileDispositions(t *testing.T) {
	for name, c := range map[string]struct {
		facts fileChange
		want  Disposition
	}{
		"rendered":           {fileChange{reader: &reader{disposition: Evaluated}}, Evaluated},
		"ignored, but read":  {fileChange{reader: &reader{disposition: Evaluated}, ignored: true}, Evaluated},
		"of a blocking unit": {fileChange{reader: &reader{}}, Unaccounted},
		"ignored":            {fileChange{ignored: true}, Excluded},
		"stray pool":         {fileChange{stray: "MachineDeployment a", parsed: true}, Unaccounted},
		"undelivered pool":   {fileChange{undelivered: true, parsed: true}, NoEffect},
		"other objects":      {fileChange{parsed: true}, Outside},
		"input of a script":  {fileChange{}, Outside},
	} {
		got, because := c.facts.disposition()
		assert.Equal(t, c.want, got, "%s: %s", name, because)
	}
}

func TestScaleDowns(t *testing.T) {
	read := func(fields string) size {
		o := parse(t, other+"spec: {"+fields+"}")
		return size{replicas: o.Get("spec", "replicas"), maximum: o.Get("spec", "max"), running: o.Get("spec", "running").Count()}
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
	} {
		got := compareSizes(read(c.before), read(c.after), c.controlPlane)
		assert.Equal(t, c.machines, got.machines, name)
		assert.Equal(t, c.warning == "", got.warning == "", "%s: %s", name, got.warning)
		assert.Contains(t, got.warning, c.warning, name)
	}
}
