package chart_test

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/pipelinetest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
)

func TestWhereCapabilitiesComeFrom(t *testing.T) {
	const api = "example.com/v1"
	minor := pool(`minor: {{ .Capabilities.KubeVersion.Minor }}`)
	serves := func(api string) string { return pool(`served: {{ .Capabilities.APIVersions.Has "` + api + `" }}`) }
	discover := func() render.Capabilities {
		return render.Capabilities{KubeVersion: "1.29.0", APIVersions: []string{"v1", api}}
	}
	given := func(apis ...string) render.Cluster {
		return render.Cluster{Given: render.Capabilities{KubeVersion: "1.30.0", APIVersions: apis}, Discover: discover}
	}
	live := render.Cluster{Discover: discover}
	for name, tc := range map[string]struct {
		cluster     render.Cluster
		files, want string
	}{
		"the version of the Application first":      {given(), applied(minor, "kubeVersion: 1.31.0"), "{minor:31}"},
		"then that of the flag":                     {given(), released(minor, ""), "{minor:30}"},
		"then that of the live cluster":             {live, released(minor, ""), "{minor:29}"},
		"the APIs of the Application first":         {given("other/v1"), applied(serves(api), "apiVersions: ["+api+"]"), "{served:true}"},
		"then those of the flag":                    {given("other/v1"), released(serves(api), ""), "{served:false}"},
		"then those of the live cluster":            {live, released(serves(api), ""), "{served:true}"},
		"under Flux, only those":                    {live, released(serves("apps/v1"), ""), "{served:false}"},
		"under Argo CD, Helm's own too":             {live, applied(serves("apps/v1"), ""), "{served:true}"},
		"not for a release to another cluster":      {live, released(when(`not (.Capabilities.APIVersions.Has "`+api+`")`, pool("a: b")), "kubeConfig: {secretRef: {name: edge}}"), "{a:b} unknown: spec"},
		"Cluster API is served by default":          {render.Cluster{}, released(serves("cluster.x-k8s.io/v1beta2"), ""), "{served:true}"},
		"also if the flag lists only other APIs":    {given(api), released(serves("cluster.x-k8s.io/v1beta2"), ""), "{served:true}"},
		"not if it lists another version of it":     {given("cluster.x-k8s.io/v1beta1"), released(serves("cluster.x-k8s.io/v1beta2"), ""), "{served:false}"},
		"an API that a pool needs counts as served": {render.Cluster{}, released(when(`.Capabilities.APIVersions.Has "`+api+`"`, pool("a: b")), ""), "{a:b} unknown: spec"},
		"one that only an add-on needs does not": {
			render.Cluster{},
			released(when(`.Capabilities.APIVersions.Has "`+api+`"`, service)+pool(`a: {{ if .Capabilities.APIVersions.Has "`+api+`" }}b{{ else }}c{{ end }}`), ""),
			"{a:c} unknown: spec.a",
		},
	} {
		t.Run(name, func(t *testing.T) {
			assert.Equal(t, []string{"default/workers " + tc.want}, pipelinetest.Outline(t, withCluster(tc.cluster), tc.files))
		})
	}
}
