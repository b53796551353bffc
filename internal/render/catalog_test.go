package render_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/pipelinetest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

func withCatalog() *render.Remote {
	return &render.Remote{Cluster: render.Cluster{ParserFor: func(model.GroupKind) manifest.Parser { return pipelinetest.Options().Parse }}}
}

func TestWhichDeliveredObjectALookupFinds(t *testing.T) {
	sized := func(size string) string {
		return pipelinetest.Object(widget, "name: w, namespace: team", "size: "+size)
	}
	delivered := func(unit, spec, content string) string {
		return file("units/"+unit+".yaml", fluxUnit(unit, "path: ./"+unit+", "+spec)) + file(unit+"/a.yaml", content)
	}
	loose, nested := file("units/probe.yaml", probe), delivered("parent", "", probe)
	small := delivered("a", "", sized("small"))
	const nothing, twice = "nothing", "is defined twice"
	for name, tc := range map[string]struct{ files, namespace, want string }{
		"one that another unit delivers":             {loose + small, "team", "small"},
		"one of any namespace, if none is named":     {loose + small, "", "small"},
		"none of another namespace":                  {loose + small, "other", nothing},
		"none of another name":                       {loose + delivered("a", "", pipelinetest.Object(widget, "name: other", "")), "", nothing},
		"none of another kind":                       {loose + delivered("a", "", pipelinetest.Object(widget, "name: other", "")+core("ConfigMap", "name: w", "")), "", nothing},
		"none if no file has the kind":               {loose, "team", nothing},
		"none that goes to another cluster":          {loose + delivered("a", "kubeConfig: {secretRef: {name: edge}}", sized("small")), "team", nothing},
		"a loose one, for a loose unit":              {loose + file("w.yaml", sized("loose")), "team", "loose"},
		"no loose one, for a delivered unit":         {nested + file("w.yaml", sized("loose")), "team", nothing},
		"a delivered one, for a delivered unit":      {nested + small, "team", "small"},
		"a delivered one before a loose one":         {loose + small + file("w.yaml", sized("loose")), "team", "small"},
		"the one in the file of the unit":            {file("units/probe.yaml", probe, sized("beside")) + small, "team", "beside"},
		"either of two that are equal":               {loose + small + delivered("b", "", sized("small")), "team", "small"},
		"neither of two that differ and are as near": {loose + small + delivered("b", "", sized("large")), "team", twice},
	} {
		t.Run(name, func(t *testing.T) {
			r := repository{files: tc.files, remote: withCatalog()}.recipe(t)
			got := nothing
			if o := r.DeliveredObject(model.Reference{GroupKind: widget, Namespace: tc.namespace, Name: "w"}); o != nil {
				got = o.Find("spec", "size").Text()
				if len(o.Opaque) > 0 {
					got = o.Opaque[0].Reason.String()
				}
			}
			assert.Equal(t, tc.want, got)
		})
	}
}

func TestALookupFindsAGeneratedConfigMap(t *testing.T) {
	files := file("flux.yaml", probe, fluxUnit("settings", "path: ./settings")) +
		file("settings/kustomization.yaml", "configMapGenerator: [{name: sizes, literals: [replicas=3], options: {disableNameSuffixHash: true}}]")
	o := repository{files: files, remote: withCatalog()}.recipe(t).DeliveredObject(sizes)
	require.NotNil(t, o)
	assert.Equal(t, "3", o.Find("data", "replicas").Text())

	assert.Nil(t, repository{files: files, remote: &render.Remote{}}.recipe(t).DeliveredObject(sizes), "without a parser for the kind")
}

func TestManifestsWithNeedsEveryWord(t *testing.T) {
	g := repository{files: file("both.yaml", "a: red blue") + file("one.yaml", "a: red") + file("notes.txt", "red blue")}.graph(t)
	assert.Equal(t, []string{"both.yaml"}, g.ManifestsWith("red", "blue"))
}
