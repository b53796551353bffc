package chart_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/pipelinetest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/chart"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/partial"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

func TestWhatAnswersALookup(t *testing.T) {
	reading := func(kind, field, spec string) string {
		return released(pool(`a: {{ dig `+field+` "none" (lookup "v1" "`+kind+`" "default" "facts") }}`), spec)
	}
	const size, uid, phase = `"data" "size"`, `"metadata" "uid"`, `"status" "phase"`
	facts := func(apiVersion, data string) string {
		return "---\n{apiVersion: " + apiVersion + ", kind: ConfigMap, metadata: {name: facts, namespace: default}, data: {" + data + "}}\n"
	}
	writer := func(start string) string {
		return pipelinetest.Chart("writer", start+facts("v1", "size: chart")) + file("a.yaml", pipelinetest.Object(manifest.HelmRelease, "name: writer", "chart: {spec: {chart: ./writer}}"))
	}
	live := func(partial.Call) partial.Answer {
		return partial.Answer{Known: true, Object: chart.Values{
			"metadata": chart.Values{"uid": "live"}, "data": chart.Values{"size": "live"}, "status": chart.Values{"phase": "live"},
		}}
	}
	const unknown = "ENC[not known]"
	for name, tc := range map[string]struct {
		files, dump string
		get         func(partial.Call) partial.Answer
		want        string
	}{
		"a dump":                             {reading("ConfigMap", size, ""), facts("v1", "size: dump"), live, "dump"},
		"else the live cluster":              {reading("ConfigMap", size, ""), "", live, "live"},
		"not for a release to another one":   {reading("ConfigMap", size, "kubeConfig: {secretRef: {name: edge}}"), "", live, unknown},
		"never for a Secret":                 {reading("Secret", size, ""), "", live, unknown},
		"what the repository delivers":       {reading("ConfigMap", size, "") + facts("v1", "size: git"), "", nil, "git"},
		"what another chart delivers":        {reading("ConfigMap", size, "") + writer(""), "", nil, "chart"},
		"not if that has a lookup itself":    {reading("ConfigMap", size, "") + writer(lookup), "", nil, unknown},
		"no server-set field of a manifest":  {reading("ConfigMap", uid, "") + facts("v1", ""), "", nil, unknown},
		"not if it is encrypted":             {reading("ConfigMap", size, "") + facts("v1", "size: '"+ciphertext+"'"), "", live, unknown},
		"not in another version":             {reading("ConfigMap", size, "") + facts("v2", "size: git"), "", nil, unknown},
		"the repository before the cluster":  {reading("ConfigMap", size, "") + facts("v1", "size: git"), "", live, "git"},
		"without the fields that it removes": {reading("ConfigMap", size, "") + facts("v1", ""), "", live, "none"},
		"with the metadata of the cluster":   {reading("ConfigMap", uid, "") + facts("v1", ""), "", live, "live"},
		"with the status of the cluster":     {reading("ConfigMap", phase, "") + facts("v1", ""), "", live, "live"},
		"nothing is found under Argo CD":     {applied(pool(`a: {{ dig `+size+` "none" (lookup "v1" "ConfigMap" "default" "facts") }}`), ""), "", live, "none"},
	} {
		t.Run(name, func(t *testing.T) {
			options := withCluster(render.Cluster{Get: tc.get, ParserFor: func(model.GroupKind) manifest.Parser { return pipelinetest.Options().Parse }})
			all := renderInput(t, options, render.Input{Tree: pipelinetest.Tree(tc.files), Lookup: []render.File{{Text: []byte(tc.dump)}}})
			u := all[len(all)-1]
			require.Len(t, u.Objects, 1, "%v", u.Gaps)
			assert.Equal(t, tc.want, u.Objects[0].Find("spec", "a").Text())
		})
	}
}

func TestAnAnswerIsAnInputOfTheUnit(t *testing.T) {
	digest := func(answer partial.Answer) string {
		options := withCluster(render.Cluster{Get: func(partial.Call) partial.Answer { return answer }})
		return pipelinetest.Unit(t, options, released(lookup+service, ""), "u").ChangeDigest
	}
	absent := digest(partial.Answer{Known: true})
	assert.Equal(t, absent, digest(partial.Answer{Known: true}))
	assert.NotEqual(t, absent, digest(partial.Answer{Known: true, Object: chart.Values{"a": "b"}}))
	assert.NotEqual(t, absent, digest(partial.Answer{}))
}

func TestHowToAnswerALookup(t *testing.T) {
	for name, tc := range map[string]struct{ arguments, subject, advice string }{
		"an object":                       {`"v1" "ConfigMap" "team" "a"`, "ConfigMap team/a", "`kubectl get ConfigMap a -n team -o yaml`"},
		"a cluster-wide one":              {`"example.com/v1" "Widget" "" "a"`, "Widget a", "`kubectl get Widget.v1.example.com a -o yaml`"},
		"a list":                          {`"v1" "Pod" "team" ""`, "the list of Pod objects", "`kubectl get Pod -n team -o yaml`"},
		"one of all namespaces":           {`"v1" "Pod" "" ""`, "the list of Pod objects", "`kubectl get Pod -A -o yaml`"},
		"no command for a Secret":         {`"v1" "Secret" "team" "a"`, "Secret team/a", "review the change and approve it"},
		"no command with a name to quote": {`"v1" "Pod" "" "a b"`, "Pod a b", "review the change and approve it"},
		"no command without the name":     {`"v1" "Pod" "" (dig "data" "a" "" (lookup "v1" "Secret" "team" "a"))`, "a Pod whose name is not known", "review the change and approve it"},
	} {
		t.Run(name, func(t *testing.T) {
			gaps := unitOf(t, released(pool("size: {{ if lookup "+tc.arguments+" }}a{{ else }}b{{ end }}"), "")).Gaps
			require.Len(t, gaps, 1)
			assert.Contains(t, gaps[0].Reason, tc.subject)
			assert.Contains(t, gaps[0].Advice.Text(), tc.advice)
		})
	}
}
