package render_test

import (
	"maps"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
)

func TestWhichFieldsAreUnmodeled(t *testing.T) {
	for name, tc := range map[string]struct {
		spec string
		want []string
	}{
		"not a known one, or any below it":  {"path: {any: a}", nil},
		"an unknown one":                    {"future: a", []string{"spec.future"}},
		"not an empty one":                  {"future: {}", nil},
		"an unknown one beside a known one": {"ref: {tag: a, future: a}", []string{"spec.ref.future"}},
		"an unknown map as a whole":         {"future: {a: a, b: b}", []string{"spec.future"}},
		"a text in place of a known map":    {"ref: a", []string{"spec.ref"}},
	} {
		t.Run(name, func(t *testing.T) {
			all := repository{files: file("u.yaml", fluxUnit("probe", tc.spec)), plan: func(r *render.Recipe) {
				r.NoteUnmodeled(r.Definition(), r.Definition().Find("spec"), []string{"path", "ref.tag"})
			}}.rendered(t)
			assert.Equal(t, tc.want, slices.Sorted(maps.Keys(named(t, all, "probe").Supplements())))
		})
	}
}
