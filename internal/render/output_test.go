package render_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/pipelinetest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wording"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
)

func TestWhereTwoRendersDiffer(t *testing.T) {
	workers := pipelinetest.Workers
	for name, tc := range map[string]struct {
		first, second string
		want          []string
	}{
		"nowhere":                      {workers("a: 1, b: [1]"), workers("a: 1, b: [1]"), nil},
		"in a value":                   {workers("a: 1, b: 1"), workers("a: 2, b: 1"), []string{"spec.a masked"}},
		"in a key of only the first":   {workers("a: {b: 1}"), workers(""), []string{"spec.a"}},
		"in a key of only the second":  {workers(""), workers("a: 1"), []string{"spec.a"}},
		"in an item":                   {workers("a: [1, 2]"), workers("a: [1, 3]"), []string{"spec.a[1] masked"}},
		"in the length of a list":      {workers("a: [1]"), workers("a: [1, 2]"), []string{"spec.a"}},
		"in the type of a value":       {workers("a: 1"), workers("a: {b: 1}"), []string{"spec.a masked"}},
		"in the name":                  {anyPool, strings.Replace(anyPool, "workers", "other", 1), []string{"metadata.name masked"}},
		"not in the order of kinds":    {anyPool + variable("1"), variable("1") + anyPool, nil},
		"in a pool of only the first":  {anyPool, variable("1"), []string{"spec"}},
		"in a pool of only the second": {anyPool, anyPool + anyPool, []string{"whether the output contains a MachineDeployment is random"}},
	} {
		t.Run(name, func(t *testing.T) {
			out := outputOf(t, tc.first)
			out.MarkDifferences(parse(t, tc.second), render.Opaque{Reason: wording.Unstored("is random")})
			var got []string
			for _, o := range out.Objects {
				for _, field := range o.Opaque {
					if field.Masked {
						field.Field += " masked"
					}
					got = append(got, field.Field)
				}
			}
			for _, gap := range out.Gaps {
				got = append(got, gap.Reason)
			}
			assert.Equal(t, tc.want, got)
		})
	}
}

func TestWhichObjectsGetTheDefaultNamespace(t *testing.T) {
	for name, tc := range map[string]struct{ object, want string }{
		"one without a namespace": {anyPool, "team"},
		"not one with its own":    {core("ConfigMap", "name: a, namespace: own", ""), "own"},
		"not a cluster-wide one":  {core("Namespace", "name: a, namespace: own", ""), ""},
	} {
		t.Run(name, func(t *testing.T) {
			out := outputOf(t, tc.object)
			out.DefaultNamespace("team")
			assert.Equal(t, tc.want, out.Objects[0].Namespace)
		})
	}
}

func TestANamelessObjectIsAGapUnlessItIsOfTheCoreAPI(t *testing.T) {
	u := render.Plain(parse(t, core("ConfigMap", "", "")+pipelinetest.Object(pipelinetest.Pool, "", "")))
	assert.Empty(t, u.Objects)
	require.Len(t, u.Gaps, 1)
	assert.Contains(t, u.Gaps[0].Reason, "MachineDeployment")
}
