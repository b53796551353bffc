package desired

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"go.yaml.in/yaml/v3"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/textedit"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/snapshot/format"
)

// talosTemplates has a template for each list of patches, and a snapshot of these.
func talosTemplates(t *testing.T, prefix string, patches ...string) (whole, stored *model.Snapshot) {
	t.Helper()
	wholes, reduceds := model.NewBuilder(), model.NewBuilder()
	for i, list := range patches {
		text := manifest("bootstrap.cluster.x-k8s.io/v1alpha3", "TalosConfigTemplate", "{template: {spec: {strategicPatches: ["+list+"]}}}")
		var node yaml.Node
		require.NoError(t, yaml.Unmarshal([]byte(textedit.First(text, "shop", fmt.Sprintf("%s-%04d", prefix, i))), &node))
		o := model.NewObject(&node, model.Origin{})
		wholes.Add(o)
		reduceds.Add(model.NewObject(Reduce(o), model.Origin{}))
	}
	return wholes.Snapshot(), reduceds.Snapshot()
}

func numberedPatches(prefix string, n int) []string {
	patches := make([]string, n)
	for i := range patches {
		patches[i] = fmt.Sprintf(`"%s: %d"`, prefix, i)
	}
	return patches
}

func TestRenamedTemplatesGetTheirOwnTexts(t *testing.T) {
	base, _ := talosTemplates(t, "old", `"a: 1"`, `"a: 2", "b: 2"`, `"a: 3"`)
	_, stored := talosTemplates(t, "new", `"a: 3", ""`, `"a: 2", "b: 3"`, `"a: 4"`, `"a: 3"`)

	restored, matched := Restore(stored, base)
	var got []string
	for _, o := range restored.All() {
		for _, patch := range o.Get("spec", "template", "spec", "strategicPatches").Items() {
			if strings.HasPrefix(patch.Text(), format.ChecksumPrefix) {
				got = append(got, "left out")
			} else {
				got = append(got, patch.Text())
			}
		}
	}
	assert.Equal(t, []string{"a: 3", "", "a: 2", "left out", "left out", "a: 3"}, got)
	assert.Len(t, matched, 3)
}

// Each checksum that is tried allocates, so ten times the texts may take about ten times the allocations.
func TestRestoringIsLinear(t *testing.T) {
	allocations := func(n int) float64 {
		base, _ := talosTemplates(t, "old", numberedPatches("a", n)...)
		_, stored := talosTemplates(t, "new", numberedPatches("b", n)...)
		return testing.AllocsPerRun(1, func() { Restore(stored, base) })
	}
	assert.Less(t, allocations(300), 15*allocations(30))
}
