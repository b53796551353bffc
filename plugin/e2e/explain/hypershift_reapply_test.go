package explain

import (
	"encoding/json"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/reapply"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/sweep"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin"
)

func TestGateJudgesOnlyTheChange(t *testing.T) {
	files, err := filepath.Glob("testdata/hypershift/*.json.gz")
	require.NoError(t, err)
	require.NotEmpty(t, files)

	for _, file := range files {
		r := readRecording(t, file)
		for _, s := range r.Snapshots {
			t.Run(filepath.Base(file)+"/"+s.Name, func(t *testing.T) {
				sweep.SkipUnlessIncluded(t)
				live := make([]reapply.Object, len(s.Objects))
				for i, index := range s.Objects {
					require.NoError(t, json.Unmarshal(r.Objects[index], &live[i]))
				}
				applied := reapply.Manifests(t, live)
				gate := reapply.Gate{Main: plugin.Main, Args: []string{"--base", r.dump(t, s.Objects), "--now", s.Now}}
				gate.AssertLaw(t, applied, reapply.Rolling(t, applied))
			})
		}
	}
}
