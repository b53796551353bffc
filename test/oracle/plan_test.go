package oracle

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"sigs.k8s.io/cluster-api/exp/topology/desiredstate"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/topology/plan"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/version"
)

// TestPlannedVersions compares the versions through which control plane and
// workers go with those of the planner of Cluster API.
func TestPlannedVersions(t *testing.T) {
	failures, planned := 0, 0
	for i := range *changes {
		w := newWorld(*seed + uint64(i))
		c := course{controlPlane: one(w, ladder[1:])}
		c.desired, c.workers = w.near(c.controlPlane), c.controlPlane
		if w.rarely(2) {
			c.desired = one(w, ladder)
		}
		if w.rarely(4) {
			c.workers = one(w, ladder[:slices.Index(ladder, c.controlPlane)+1])
		}
		if w.rarely(2) {
			c.class = ladder[w.IntN(3) : 4+w.IntN(4)]
		}
		if _, err := version.ParseStrict(c.desired); err != nil {
			continue // refused before anything is planned
		}
		theirs, theirErr := c.theirs()
		ours, ourErr := c.ours(t)
		if errors.Is(ourErr, plan.ErrStranded) {
			// More than three minors behind, the planner returns no plan for the
			// workers and no error: they stay where they are for ever.
			require.Empty(t, theirs.Workers, "seed %d, %+v", w.seed, c)
			continue
		}
		if theirErr == nil {
			planned++
		}
		if !assert.Equal(t, theirErr == nil, ourErr == nil, "seed %d, %+v: theirs %v %v, ours %v %v", w.seed, c, theirs, theirErr, ours, ourErr) ||
			theirErr == nil && !assert.Equal(t, theirs, ours, "seed %d, %+v", w.seed, c) {
			if failures++; failures > 10 {
				t.FailNow()
			}
		}
	}
	t.Logf("seeds %d to %d, %d planned", *seed, *seed+uint64(*changes)-1, planned)
}

// course is where the versions are and shall go.
type course struct {
	desired, controlPlane, workers string
	class                          []string
}

// versions are the steps of a plan.
type versions struct{ ControlPlane, Workers []string }

func (c course) theirs() (versions, error) {
	steps := desiredstate.GetUpgradePlanOneMinor
	if len(c.class) > 0 {
		steps = desiredstate.GetUpgradePlanFromClusterClassVersions(c.class)
	}
	up, workers, err := steps(context.Background(), c.desired, c.controlPlane, c.workers)
	if err != nil {
		return versions{}, err
	}
	workers, err = desiredstate.DefaultAndValidateUpgradePlans(c.desired, c.controlPlane, c.workers, up, workers)
	return versions{up, workers}, err
}

func (c course) ours(t *testing.T) (versions, error) {
	from := c.controlPlane
	if from == c.desired {
		from = c.workers // the control plane has arrived already
	}
	in := plan.Input{
		From: parse(t, from), To: parse(t, c.desired), ControlPlane: parse(t, c.controlPlane), ClassKnown: true,
		Pools: []plan.Pool{{Name: "md-0", Running: parse(t, c.workers)}},
	}
	for _, v := range c.class {
		in.ClassVersions = append(in.ClassVersions, parse(t, v))
	}
	out, err := plan.Compute(in)
	if out.Stall != nil {
		err = fmt.Errorf("stalls: %+v", out.Stall)
	}
	var v versions
	for _, s := range out.Steps {
		if s.Target == plan.ControlPlane {
			v.ControlPlane = append(v.ControlPlane, s.To)
		} else {
			v.Workers = append(v.Workers, s.To)
		}
	}
	return v, err
}

func parse(t *testing.T, text string) version.Version {
	v, err := version.ParseStrict(text)
	require.NoError(t, err)
	return v
}
