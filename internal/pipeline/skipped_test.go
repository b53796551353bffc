package pipeline_test

import (
	"maps"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/pipelinetest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
)

func skipped(t *testing.T, head, base []string, mode pipeline.Mode) []string {
	t.Helper()
	options, now := named(head...).Pipeline()
	_, before := named(base...).Pipeline()
	change := &pipeline.Change{Mode: mode}
	require.NoError(t, change.AddSkippedFiles(t.Context(), options, now, before))
	return slices.Sorted(maps.Keys(change.Files))
}

func TestWhichSkippedFilesOfTwoFoldersAreCompared(t *testing.T) {
	chart := pipelinetest.Chart("chart", "")
	for name, tc := range map[string]struct {
		file, beside string
		want         bool
	}{
		"a manifest in a hidden folder":         {".staging/a.yaml", "", true},
		"a hidden folder below another":         {"team/.staging/a.yaml", "", true},
		"a manifest of a Component":             {"extra/a.yaml", file("extra/kustomization.yaml", "kind: Component"), true},
		"a manifest among the files of a chart": {"chart/files/a.yaml", chart, true},

		"not a manifest that discovery finds":       {"team/a.yaml", "", false},
		"not a manifest of a kustomization":         {"extra/a.yaml", file("extra/kustomization.yaml", "kind: Kustomization"), false},
		"not the template of a chart":               {"chart/templates/a.yaml", chart, false},
		"not a text file in a hidden folder":        {".staging/a.txt", "", false},
		"not a text file of a Component":            {"extra/a.txt", file("extra/kustomization.yaml", "kind: Component"), false},
		"not a text file among the files of charts": {"chart/files/a.txt", chart, false},
		"not a file of git":                         {".git/a.yaml", "", false},
	} {
		t.Run(name, func(t *testing.T) {
			inFolder(t, "")
			for folder, content := range map[string]string{"new": workers, "old": cluster} {
				write(t, strings.ReplaceAll("\n"+tc.beside+file(tc.file, content), "\n-- ", "\n-- "+folder+"/"))
			}
			var want []string
			if tc.want {
				want = []string{"new/" + tc.file}
			}
			assert.Equal(t, want, skipped(t, []string{"new"}, []string{"old"}, pipeline.Mode{}))
		})
	}
}

func TestWhenASkippedFileCountsAsChanged(t *testing.T) {
	inFolder(t, file("with/.staging/a.yaml", workers)+file("copy/.staging/a.yaml", workers)+file("without/a.yaml", cluster))
	archive := pipelinetest.Archive(t, file(".staging/a.yaml", cluster)+file(".git/a.yaml", cluster))
	writeFile(t, "fleet.tgz", archive)
	writeFile(t, "large.tgz", archive)
	require.NoError(t, os.Truncate("large.tgz", pipeline.MaxPipedArchive+1))
	for name, tc := range map[string]struct {
		head, base string
		prune      bool
		want       []string
	}{
		"it is new":                      {head: "with", base: "without", want: []string{"with/.staging/a.yaml"}},
		"it is removed, with --prune":    {head: "without", base: "with", prune: true, want: []string{"without/.staging/a.yaml"}},
		"it is a member of an archive":   {head: "fleet.tgz", base: "with", want: []string{"fleet.tgz!/.staging/a.yaml"}},
		"paths are paired in order":      {head: "copy with", base: "with without", want: []string{"with/.staging/a.yaml"}},
		"not if it is the same":          {head: "with", base: "copy"},
		"not if it is only left out":     {head: "without", base: "with"},
		"not if paths cannot be paired":  {head: "with", base: "without without"},
		"not against a file":             {head: "with", base: "without/a.yaml"},
		"not against a large archive":    {head: "with", base: "large.tgz"},
		"not if the head is from a pipe": {head: "-", base: "with", prune: true},
	} {
		t.Run(name, func(t *testing.T) {
			assert.Equal(t, tc.want, skipped(t, strings.Fields(tc.head), strings.Fields(tc.base), pipeline.Mode{Prune: tc.prune}))
		})
	}
}
