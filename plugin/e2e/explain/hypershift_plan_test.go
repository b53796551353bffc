package explain

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/program"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/poolplan"
)

// The row of each recorded edit is compared with the pool at that moment, and with the pool when it next rests.
func TestPlanOfRecordedHistories(t *testing.T) {
	eachHistory(t, func(t *testing.T, h recordedHistory) {
		for i, s := range h.Steps {
			if s.Edit.Outcome != "rolls" && s.Edit.Outcome != "stays" {
				continue
			}
			t.Run(fmt.Sprint(i, " ", s.Edit.Name), func(t *testing.T) {
				row, hasRow := h.rowOfEdit(t, s)
				before := h.poolAt(t, s)
				rolling := poolplan.Replaced
				if before.isInPlace {
					rolling = poolplan.UpdatedInPlace
				}
				assert.Equal(t, s.Edit.Outcome == "rolls", row.Has(rolling), "%+v", row)
				if hasRow && before.isAtRest {
					assert.Equal(t, new(len(before.machines)), row.Size.From.Replicas, "the old size")
					assert.Equal(t, before.version, row.Version.From, "the old version")
				}

				after, cameToRest := h.poolAfterEdit(t, i)
				if !before.isAtRest || !cameToRest {
					return
				}
				gone := len(lists.Filter(before.machines, func(name string) bool { return !slices.Contains(after.machines, name) }))
				deleted := max(0, len(before.machines)-len(after.machines))
				assert.Equal(t, deleted, machinesWith(row, poolplan.ScaledDown), "the deleted machines")
				assert.Equal(t, gone-deleted, machinesWith(row, poolplan.Replaced), "the replaced machines")
				if !hasRow {
					assert.Equal(t, before, after, "a pool without a row")
					return
				}
				assert.Equal(t, new(len(after.machines)), row.Size.To.Replicas, "the new size")
				assert.Equal(t, after.version, row.Version.To, "the new version")
			})
		}
	})
}

func (h recordedHistory) rowOfEdit(t *testing.T, s step) (poolplan.Row, bool) {
	t.Helper()
	got := program.Run(t, "check", "-f", h.recording.manifests(t, s.Edit.Manifests), "--base", h.recording.dump(t, s.Objects), "--now", s.Now, "-o", "json")
	var report struct{ Plan []poolplan.Row }
	require.NoError(t, json.Unmarshal([]byte(got.Stdout), &report), got.Stderr)
	return lists.Find(report.Plan, func(row poolplan.Row) bool { return row.Kind == "NodePool" })
}

func machinesWith(row poolplan.Row, action poolplan.Action) (machines int) {
	for _, e := range row.Effects {
		if e.Action == action && e.Machines != nil {
			machines += *e.Machines
		}
	}
	return machines
}

// recordedPool is what the operator and Cluster API wrote about a pool.
type recordedPool struct {
	machines            []string
	release, version    string
	isInPlace, isAtRest bool
}

func (h recordedHistory) poolAt(t *testing.T, s step) recordedPool {
	t.Helper()
	pool, replicas, isUpdating := recordedPool{}, 0, s.Unseen
	for _, i := range s.Objects {
		var o struct {
			Kind     string
			Metadata struct{ Name string }
			Spec     struct {
				Replicas   int
				Release    struct{ Image string }
				Management struct{ UpgradeType string }
			}
			Status struct {
				Version    string
				Conditions []struct{ Type, Status, Reason string }
			}
		}
		if kind := kindOf(t, h.recording.Objects[i]); kind != "Machine" && kind != "NodePool" {
			continue
		}
		require.NoError(t, json.Unmarshal(h.recording.Objects[i], &o))
		if o.Kind == "Machine" {
			pool.machines = append(pool.machines, o.Metadata.Name)
			continue
		}
		pool.version, pool.isInPlace, replicas = o.Status.Version, o.Spec.Management.UpgradeType == "InPlace", o.Spec.Replicas
		pool.release = o.Spec.Release.Image
		for _, c := range o.Status.Conditions {
			// A failed node turns the conditions false, although the update has not ended.
			isUpdating = isUpdating || strings.HasPrefix(c.Type, "Updating") && (c.Status == "True" || c.Reason == "InplaceUpgradeFailed")
		}
	}
	slices.Sort(pool.machines)
	pool.isAtRest = !isUpdating && len(pool.machines) == replicas
	return pool
}

// poolAfterEdit returns the pool just before the next edit, or at the end of the history.
func (h recordedHistory) poolAfterEdit(t *testing.T, edited int) (pool recordedPool, isAtRest bool) {
	t.Helper()
	last := edited
	for last+1 < len(h.Steps) && (last == edited || h.Steps[last].Edit.Outcome == "") {
		last++
	}
	// A recording of single edits begins each of them from the same state.
	if last == edited || strings.HasPrefix(h.Name, "released-edits") {
		return recordedPool{}, false
	}
	pool = h.poolAt(t, h.Steps[last])
	isReverted := pool.release != h.poolAt(t, h.Steps[edited+1]).release
	return pool, pool.isAtRest && !isReverted
}
