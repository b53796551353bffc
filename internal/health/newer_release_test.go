package health_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/manifests"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/sweep"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// The status of a later release of Cluster API may leave a pool's health Unknown. But it must not make a pool
// Healthy, nor make one fail that did not.
func TestLawNewerReleaseNeitherHidesNorAlarms(t *testing.T) {
	dumps := lists.Filter(explainCases(t), func(d dump) bool { return manifests.HasCurrentConditions(d.objects(t)) })

	compared := 0
	for _, d := range dumps {
		compared += d.assertLawOfNewerRelease(t, "as stored", d.objects(t))
	}
	assert.Greater(t, compared, 200)

	for _, d := range sweep.Sample(t, dumps, func(d dump) string { return d.name }) {
		objects := d.objects(t)
		d.assertLawOfNewerRelease(t, "without Machines", lists.Filter(objects, func(o *model.Object) bool { return o.Kind != "Machine" }))
		d.parameters.Now = d.parameters.Now.Add(3 * time.Hour)
		d.assertLawOfNewerRelease(t, "three hours later", objects)
	}
}

func (d dump) objects(t *testing.T) []*model.Object {
	t.Helper()
	s, err := manifests.Read(d.text)
	require.NoError(t, err, d.name)
	return s.All()
}

// assertLawOfNewerRelease returns how many edits have changed the objects.
func (d dump) assertLawOfNewerRelease(t *testing.T, variant string, objects []*model.Object) (compared int) {
	t.Helper()
	original, err := manifests.StatusEdit{}.Stream(objects)
	require.NoError(t, err, d.name)
	before := d.healths(t, original)

	for _, edit := range manifests.NewerReleaseEdits() {
		edited, err := edit.Stream(objects)
		require.NoError(t, err, d.name)
		if edited == original {
			continue
		}
		compared++

		after := d.healths(t, edited)
		require.Len(t, after, len(before), d.name)
		for i, old := range before {
			hides := after[i] == health.Healthy && old != health.Healthy
			alarms := isFailing(after[i]) && !isFailing(old)
			assert.False(t, hides || alarms, "%s, %s, with %s: pool %d goes from %s to %s", d.name, variant, edit.Name, i, old, after[i])
		}
	}
	return compared
}

func (d dump) healths(t *testing.T, text string) []health.Health {
	t.Helper()
	return lists.Map(d.answers(t, text), func(answer string) health.Health { return health.Health(strings.Split(answer, " ")[1]) })
}

func isFailing(h health.Health) bool {
	return slices.Contains([]health.Health{health.Stuck, health.Degraded}, h)
}
