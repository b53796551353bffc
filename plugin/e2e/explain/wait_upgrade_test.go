package explain

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/casetest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/fakekube"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/fixture"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/program"
)

func TestWaitTellsUpgradesApart(t *testing.T) {
	const timedOut = 3
	type scene struct {
		file, pool string
		kinds      []fakekube.Kind
	}
	oldKubelet := scene{casetest.Dir(t, "old-kubelet-a") + "/input.yaml", "md/prod/web", fixture.ClusterAPIServer(t).Kinds}
	awaiting := scene{casetest.Dir(t, "awaits-control-plane-a") + "/dump.yaml", "np/clusters/orchard-apps", fakekube.Kinds()}

	// The command goes by the real time, so each scene moves to the distant past, except for a recent upgrade.
	longAgo := []string{"2026-", "2020-"}
	recentUpgrade := func(edits ...string) []string {
		return append(edits, "2026-11-03T09:", time.Now().UTC().Add(-time.Hour).Format("2006-01-02T15:"))
	}

	for name, test := range map[string]struct {
		scene    scene
		edits    []string
		wantCode int
		wantText string
	}{
		"the wanted kubelet":             {oldKubelet, []string{"v1.33.4", "v1.34.2"}, program.ExitOK, "Healthy"},
		"the old kubelet":                {oldKubelet, nil, program.ExitFindings, "v1.33.4 instead of v1.34.2"},
		"the control plane is upgrading": {awaiting, recentUpgrade(), timedOut, "waiting for the upgrade of its control plane"},
		"the release has only a digest":  {awaiting, recentUpgrade(`:4.20.3-multi"},"replicas"`, `@sha256:abc"},"replicas"`), timedOut, "waiting for the upgrade of its control plane"},
		"the release cannot be pulled":   {awaiting, recentUpgrade("latest version", "manifest is unknown"), program.ExitFindings, "Stuck"},
		"the control plane is overdue":   {awaiting, nil, program.ExitFindings, "Stuck"},
	} {
		t.Run(name, func(t *testing.T) {
			s := fakekube.New(t)
			s.Kinds = test.scene.kinds
			served := slices.DeleteFunc(dump{file: test.scene.file}.objects(t), func(o object) bool {
				return !slices.ContainsFunc(s.Kinds, func(k fakekube.Kind) bool { return k.Kind == o.GetKind() })
			})
			s.Add(t, strings.NewReplacer(slices.Concat(test.edits, longAgo)...).Replace(documents(t, served)))

			timeout := "1ms" // One poll is enough, except to confirm a success.
			if test.wantCode == program.ExitOK {
				timeout = "5m"
			}
			got := program.RunLive(t, s.Kubeconfig(t, "", "east"), "wait", test.scene.pool, "--timeout", timeout)
			assert.Equal(t, test.wantCode, got.Code, got.Stdout+got.Stderr)
			assert.Contains(t, got.Stdout, test.wantText)
		})
	}
}
