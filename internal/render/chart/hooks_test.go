package chart_test

import (
	"testing"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/pipelinetest"
)

func TestWhichHooksHelmTemplatePrints(t *testing.T) {
	// Argo CD's own annotation makes it run any hook that Helm prints.
	hook := func(events, options string) string {
		return applied(pipelinetest.Object(pipelinetest.Pool, "name: workers, annotations: {argocd.argoproj.io/hook: Sync, helm.sh/hook: "+events+"}", ""), options)
	}
	kept := []string{"default/workers {}"}
	pipelinetest.Run(t, pipelinetest.Options(), map[string]pipelinetest.Case{
		"a test":                     {Files: hook("test", ""), Want: kept},
		"no test with skipTests":     {Files: hook("test", "skipTests: true")},
		"other hooks with skipTests": {Files: hook("pre-delete", "skipTests: true"), Want: kept},
		"no unknown hook":            {Files: hook("later", "")},
	})
}
