package chart_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/pipelinetest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/partial"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/shortcut"
)

// writeToManyMaps makes the evaluator give up if the value zone is unknown.
const writeToManyMaps = `{{ $zones := dict }}{{ range until 201 }}{{ $_ := set $zones (print "z" .) dict }}{{ end }}
{{ $_ := set (get $zones (.Values.zone | default "z1")) "used" true }}
`

func gapsSaying(u *render.Unit, text string) []render.Gap {
	return lists.Filter(u.Gaps, func(gap render.Gap) bool { return strings.Contains(gap.Reason, text) })
}

func TestLimitOfLookupsIsNamed(t *testing.T) {
	after := func(calls int, answer partial.Answer) *render.Unit {
		earlier := fmt.Sprintf(`{{ range until %d }}{{ $_ := lookup "v1" "ConfigMap" "a" (print .) }}{{ end }}`, calls)
		options := withCluster(render.Cluster{Get: func(partial.Call) partial.Answer { return answer }})
		return pipelinetest.Unit(t, options, released(earlier+"\n"+pool("size: "+lookedUp), ""), "u")
	}
	assert.Empty(t, after(199, partial.Answer{Known: true}).Gaps)
	assert.Empty(t, gapsSaying(after(199, partial.Answer{}), "limit"))

	u := after(200, partial.Answer{Known: true})
	gaps := gapsSaying(u, "limit of 200 different `lookup` calls")
	require.Len(t, gaps, 1, "%v", u.Gaps)
	assert.Contains(t, gaps[0].Advice.Text(), model.ReviewAdvice)
	assert.NotContains(t, gaps[0].Advice.Text(), "--lookup")
	assert.Equal(t, "depends on a `lookup` of ConfigMap default/facts", u.Objects[0].Opaque[0].Reason.Key(), "baselines store the key")
}

func TestLimitWithAllAPIsIsNamed(t *testing.T) {
	template := when(`.Capabilities.APIVersions.Has "example.com/v1"`, pool(`zones: [{{ repeat 410000 "a," }}]`))
	assert.Len(t, gapsSaying(unitOf(t, released(template, "")), "its own limits"), 1)

	// Helm's engine fails without the token, so its output cannot replace that of the evaluator.
	u := unitOf(t, released(`{{ $_ := required "a token" .Values.token }}`+template, hiddenValues))
	gaps := gapsSaying(u, "with all APIs served")
	require.Len(t, gaps, 1, "%v", u.Gaps)
	assert.Contains(t, gaps[0].Reason, "the plugin stopped at one of its own limits")
	assert.Contains(t, gaps[0].Advice.Text(), model.ReviewAdvice)
}

func TestLimitWithTheVersionSuffixIsNamed(t *testing.T) {
	const limit = "more than 200 maps"
	files := released(when(`contains "+" .Chart.Version`, writeToManyMaps)+pool("size: a"), hiddenValues)
	assert.Empty(t, gapsSaying(unitOf(t, files), limit))

	files = strings.Replace(files, "chart: ./pool", "chart: ./pool, reconcileStrategy: Revision", 1)
	assert.Len(t, gapsSaying(unitOf(t, files), limit), 1)
	fast := everythingRendered(t, files)
	shortcut.Without(func() { assert.Equal(t, everythingRendered(t, files), fast) })
}

func TestAdviceToReorderValueFilesWorks(t *testing.T) {
	gapsWith := func(valueFiles string) []render.Gap {
		files := applied(writeToManyMaps+pool("size: a"), "valueFiles: ["+valueFiles+"]") +
			file("pool/open.yaml", "zone: z2") + file("pool/hidden.yaml", `{"data": "`+ciphertext+`", "sops": {"version": "3.9.0"}}`)
		return gapsSaying(unitOf(t, files), "more than 200 maps")
	}
	gaps := gapsWith("open.yaml, hidden.yaml")
	require.Len(t, gaps, 1)
	assert.Contains(t, gaps[0].Advice.Text(), "first in helm.valueFiles")
	assert.Empty(t, gapsWith("hidden.yaml, open.yaml"))
}
