package chart_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/pipelinetest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

func TestWhichDownloadsASummaryCovers(t *testing.T) {
	const base = "{name: base, version: 1.0.0, repository: 'https://charts.example.com'}"
	local := released(service, "")
	published := file("app.yaml", pipelinetest.Object(manifest.Application, "name: u", "source: {repoURL: 'https://charts.example.com', chart: base, targetRevision: 1.0.0}"))
	for name, tc := range map[string]struct {
		files string
		// want is true if the summary is lost when base is published again.
		want bool
	}{
		"a published chart":          {published, true},
		"a remote dependency":        {local + dependingOn(base), true},
		"not a vendored one":         {local + dependingOn(base) + strings.ReplaceAll(pipelinetest.Chart("base", workload), "-- base/", "-- pool/charts/base/"), false},
		"not one in this repository": {local + dependingOn("{name: base, version: 1.0.0, repository: 'file://../base'}") + pipelinetest.Chart("base", workload), false},
	} {
		t.Run(name, func(t *testing.T) {
			key := func(template string) (stored string) {
				options := pipelinetest.Options()
				options.Remote = pipelinetest.Published(t, map[string]string{"base": template})
				options.Summaries = &render.Summaries{Load: func(string) []byte { return nil }, Store: func(key string, _ []byte) { stored = key }}
				pipelinetest.Units(t, options, tc.files)
				require.NotEmpty(t, stored)
				return stored
			}
			assert.Equal(t, tc.want, key(workload) != key(workload+"# edited"))
		})
	}
}
