package check

import (
	"net/http"
	"sync/atomic"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/fixture"
)

// Each request of a reading fails in turn, once or from then on.
func TestNoFailedRequestBecomesAPass(t *testing.T) {
	whole := serveDump(t, sampleDump(t))
	inFolder(t, deployment, upgraded(deployment), "")
	require.Equal(t, 1, check(t, "--workload", "shop=context:it", whole.flag(t)).Code)

	restarts := 0
	for failing := range whole.requests.Load() {
		for status, lasts := range map[int]bool{http.StatusGone: false, http.StatusForbidden: true, http.StatusUnauthorized: true} {
			var requests atomic.Int32
			var halfway atomic.Bool
			damaged := serve(t, func(w http.ResponseWriter, r *http.Request) {
				at := requests.Add(1) - 1
				if at == failing || lasts && at > failing {
					halfway.Store(r.URL.Query().Has("continue"))
					w.WriteHeader(status)
					return
				}
				whole.Config.Handler.ServeHTTP(w, r)
			})

			got := check(t, "--workload", "shop=context:it", damaged.flag(t), "--require-complete")
			if halfway.Load() && !lasts {
				restarts++
				assert.Equal(t, 1, got.Code, got.Stdout)
				continue
			}
			assert.Equal(t, 3, got.Code, got.Stdout)
			assert.Regexp(t, `^Verdict: fails as incomplete: drains were not evaluated`, got.Stdout)
		}
	}
	assert.Positive(t, restarts)
}

func TestADumpInAFolder(t *testing.T) {
	dump := sampleDump(t)
	inFolder(t, deployment, upgraded(deployment), "")
	fixture.Unpack(t, ".", "-- shop/notes.yaml --\nby: me\n-- shop/all.yaml --\n"+dump)

	for _, place := range []string{"shop", "shop/*.yaml"} {
		assert.Equal(t, blocked, answers(t, check(t, "--workload", "shop="+place, "-o", "json")))
	}
}
