package checkrun

import (
	"context"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/topology"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source"
)

// TestPlanAndVerdictsAgree asks two ways which machines a new version replaces: the
// plan of versions, and the generator of Cluster API with the controllers' own
// comparison. They are joined in reports, which must not hide that one is wrong.
func TestPlanAndVerdictsAgree(t *testing.T) {
	bases, err := filepath.Glob("../../../testdata/cases/*/*/base")
	require.NoError(t, err)
	compared := 0
	for _, base := range bases {
		dir := filepath.Dir(base)
		inputs, err := filepath.Glob(filepath.Join(dir, "new*"))
		require.NoError(t, err)
		for _, input := range inputs {
			t.Run(filepath.Base(dir)+"/"+filepath.Base(input), func(t *testing.T) { compared += agree(t, input, base) })
		}
	}
	assert.Greater(t, compared, 100, "hardly anything was compared")
}

// agree returns how many verdicts were compared.
func agree(t *testing.T, input, base string) (n int) {
	load := func(name string) *model.Snapshot {
		s, err := source.Load(context.Background(), source.Options{Filenames: []string{name}, Recursive: true, Namespace: "default", Kinds: ReadsKind})
		if err != nil {
			t.Skip(err)
		}
		return s
	}
	desired, persisted := load(input), load(base)
	verdicts, _ := rollout.Evaluate(rollout.Input{
		New: desired, Base: persisted, Now: time.Date(2026, 9, 20, 10, 30, 0, 0, time.UTC), Pins: true,
		Selects: func(*model.Object) bool { return true },
	})
	settings := topology.Settings{Profile: topology.CAEP, Gates: topology.Gates{topology.PinningGate: true}}
	e := topology.NewEvaluator()
	for _, c := range topology.Changes(topology.Input{Settings: settings, New: desired, Base: persisted}) {
		if o := e.Evaluate(c); o.Refused || o.Undecided != "" {
			continue
		}
		for _, owner := range c.Owners() {
			for _, r := range verdicts {
				plane := owner.Pool == "" && strings.HasSuffix(r.Kind, "ControlPlane")
				if r.Cluster != c.New.Name || r.Pool != owner.Pool || (r.Kind != owner.Kind && !plane) || r.Rolls == rollout.Unknown || r.Rolls == rollout.Refused {
					continue
				}
				n++
				versioned := r.Rolls == rollout.Yes && strings.Contains(r.Cause(), "ersion ")
				assert.Equal(t, owner.Rolls, versioned, "%s of %s: the plan, then the verdict (%s)", r.Label(), r.Cluster, r.Cause())
			}
		}
	}
	return n
}
