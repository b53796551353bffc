package pipeline_test

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/pipelinetest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
)

func TestHistory(t *testing.T) {
	size := func(replicas string) string { return kustomized("pools", pool("workers", "replicas: "+replicas)) }
	replicas := func(s *model.Snapshot) string { return s.Every(pipelinetest.Pool)[0].Find("spec", "replicas").Text() }
	outside := inFolder(t, "")
	inRepository(t, size("1"))
	ids := []string{git(t, "rev-parse", "HEAD")}
	for _, n := range []string{"2", "3"} {
		write(t, size(n))
		commit(t)
		ids = append(ids, git(t, "rev-parse", "HEAD"))
	}
	write(t, size("4"))
	options, in := named("pools").Pipeline()
	history, err := pipeline.OpenHistory(t.Context(), options, "pools")
	require.NoError(t, err)

	for name, tc := range map[string]struct{ commit, parent, before, after string }{
		"an old commit is compared with its parent": {ids[1], ids[0], "1", "2"},
		"the last commit lacks uncommitted edits":   {ids[2], ids[1], "2", "3"},
	} {
		t.Run(name, func(t *testing.T) {
			revisions, err := history.Revisions(t.Context(), in, in, tc.commit, tc.parent)
			require.NoError(t, err)
			change, err := revisions.Compare(pipeline.Mode{ChangedOnly: true})
			require.NoError(t, err)
			assert.Equal(t, []string{"pools/objects.yaml"}, slices.Sorted(maps.Keys(change.Files)))
			assert.Equal(t, tc.before, replicas(change.Scopes[0].Base))
			assert.Equal(t, tc.after, replicas(change.Scopes[0].Desired))
		})
	}

	t.Run("the work tree has uncommitted edits", func(t *testing.T) {
		side, err := history.WorkTree(t.Context(), in)
		require.NoError(t, err)
		assert.Equal(t, "4", replicas(side.Snapshot()))
	})

	unknown := strings.Repeat("1", len(ids[0]))
	for name, pair := range map[string][2]string{"an unknown commit": {unknown, ids[0]}, "an unknown parent": {ids[0], unknown}} {
		t.Run(name+" is an error", func(t *testing.T) {
			_, err := history.Revisions(t.Context(), in, in, pair[0], pair[1])
			assert.Error(t, err)
		})
	}

	t.Run("a folder outside of git has none", func(t *testing.T) {
		_, err := pipeline.OpenHistory(t.Context(), options, outside)
		assert.EqualError(t, err, outside+": is not in a git repository")
	})
}

func TestSeriesGivesWhatSingleLoadsGive(t *testing.T) {
	// The unit's own files stay the same: only the value that it takes from another changes.
	fleet := func(size string) string {
		values := "{apiVersion: v1, kind: ConfigMap, metadata: {name: sizes}, data: {SIZE: '" + size + "'}}"
		unit := fluxKustomization("pools", "path: ./pools, postBuild: {substituteFrom: [{kind: ConfigMap, name: sizes}]}")
		return file("flux/unit.yaml", unit) + file("flux/values.yaml", values) + kustomized("pools", pool("workers", `replicas: "${SIZE}"`))
	}
	sizes := []string{"1", "2", "1"}
	inRepository(t, fleet("0"))
	var ids []string
	for _, size := range sizes {
		write(t, fleet(size))
		commit(t)
		ids = append(ids, git(t, "rev-parse", "HEAD"))
	}
	write(t, fleet("4"))

	poolsOf := func(revisions *pipeline.Revisions, err error) []string {
		require.NoError(t, err)
		change, err := revisions.Compare(pipeline.Mode{ChangedOnly: true})
		require.NoError(t, err)
		var replicas []string
		for _, side := range []*model.Snapshot{change.Scopes[0].Base, change.Scopes[0].Desired} {
			replicas = append(replicas, side.Every(pipelinetest.Pool)[0].Find("spec", "replicas").Text())
		}
		return replicas
	}
	options, in := named(".").Pipeline()
	series := pipeline.NewSeries(options)
	for i, id := range ids {
		want := []string{sizes[i], "4"}
		assert.Equal(t, want, poolsOf(pipeline.LoadRevisions(t.Context(), options, in, in, id)))
		assert.Equal(t, want, poolsOf(series.Load(t.Context(), in, in, id)))
	}
}

func TestEarlierCommitsDoNotChangeWhatALaterOneGives(t *testing.T) {
	template := func(zone string) string {
		return pipelinetest.Chart("chart", pool("workers", "replicas: 1")+"{{ if .Values.zoned }}\nzone: "+zone+"\n{{ end }}")
	}
	const build = "-- build/kustomization.yaml --\nresources: [pool.yaml]\n"
	inRepository(t, template("a")+build+"-- build/pool.yaml --\n"+pool("built", "replicas: 1"))
	ids := []string{git(t, "rev-parse", "HEAD")}
	for _, files := range []string{"-- README.md --\n1", template("b"), "-- README.md --\n2", "", "-- README.md --\n3"} {
		write(t, files)
		if files == "" {
			git(t, "rm", "-q", "build/pool.yaml")
		}
		commit(t)
		ids = append(ids, git(t, "rev-parse", "HEAD"))
	}
	options, in := named(".").Pipeline()
	open := func() *pipeline.History {
		history, err := pipeline.OpenHistory(t.Context(), options, ".")
		require.NoError(t, err)
		return history
	}
	gaps := func(history *pipeline.History, i int) (out []string) {
		revisions, err := history.Revisions(t.Context(), in, in, ids[i], ids[i-1])
		require.NoError(t, err)
		change, err := revisions.Compare(pipeline.Mode{})
		require.NoError(t, err)
		for _, u := range slices.Concat(change.Units.Base, change.Units.Head) {
			for _, gap := range u.Gaps {
				out = append(out, fmt.Sprint(gap.File, gap.Cause, gap.Reason))
			}
		}
		return out
	}
	shared := open()
	var counts []int
	for i := 1; i < len(ids); i++ {
		alone := gaps(open(), i)
		assert.Equal(t, alone, gaps(shared, i), "commit %d", i)
		counts = append(counts, len(alone))
	}
	assert.Equal(t, []int{0, 2, 0, 1, 2}, counts, "the edited template and the removed file give gaps")
}
