package render_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/pipelinetest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

func TestDestinationOfADefinition(t *testing.T) {
	for name, tc := range map[string]struct{ spec, want string }{
		"its own cluster by default":  {"", ""},
		"Argo CD's name for that":     {"destination: {name: in-cluster}", ""},
		"Argo CD's URL for that":      {"destination: {server: 'https://kubernetes.default.svc:443'}", ""},
		"another cluster by name":     {"destination: {name: edge}", "edge"},
		"another cluster by URL":      {"destination: {server: 'https://edge.example.com'}", "https://edge.example.com"},
		"a kubeconfig in a Secret":    {"kubeConfig: {secretRef: {name: edge}}", "kubeConfig team/edge"},
		"a kubeconfig in a ConfigMap": {"kubeConfig: {configMapRef: {name: edge}}", "kubeConfig team/edge"},
	} {
		t.Run(name, func(t *testing.T) {
			assert.Equal(t, tc.want, render.DestinationOf(parse(t, pipelinetest.Object(manifest.Application, "name: u, namespace: team", tc.spec))[0]))
		})
	}
}

func TestWhichValuesAreHidden(t *testing.T) {
	pipelinetest.Run(t, pipelinetest.Options(), map[string]pipelinetest.Case{
		"an encrypted one, but none beside it": {
			Files: file("a.yaml", pipelinetest.Workers("size: '"+ciphertext+"', zone: a")),
			Want:  []string{"default/workers {size:" + ciphertext + ",zone:a} unknown: spec.size"},
		},
		"not the metadata of SOPS": {Files: file("a.yaml", anyPool, "sops: {mac: '"+ciphertext+"'}"), Want: []string{"default/workers {replicas:1}"}},
	})
}

func TestTokensLeaveOutTheMetadata(t *testing.T) {
	o := render.Object{Opaque: []render.Opaque{{Field: "metadata.labels.a", Token: "label"}, {Field: "spec.size", Token: "size", Layout: "-layout"}}}
	assert.Equal(t, "size-layout", o.Tokens())
}

func TestWhatIsPublicOfAnObject(t *testing.T) {
	for name, tc := range map[string]struct {
		object      string
		placeholder model.Placeholder
		want        bool
	}{
		"the value of an ordinary variable":  {pipelinetest.Workers("size: large"), model.Placeholder{Field: "spec.size", Text: "${size}"}, true},
		"not that of a secret one":           {pipelinetest.Workers("size: large"), model.Placeholder{Field: "spec.size", Text: "${size}", Secret: true}, false},
		"not what stands for an unknown one": {pipelinetest.Workers("size: large"), model.Placeholder{Field: "spec.size", Text: "${size}", Use: model.Unsubstituted}, false},
		"the values of a ConfigMap":          {variable("large"), model.Placeholder{}, true},
		"not those of a Secret":              {core("Secret", "name: a", "stringData: {size: large}"), model.Placeholder{}, false},
	} {
		t.Run(name, func(t *testing.T) {
			o := outputOf(t, tc.object).Objects[0]
			o.Placeholders = []model.Placeholder{tc.placeholder}
			assert.Equal(t, tc.want, strings.Contains(o.PublicContent(), "large"), o.PublicContent())
		})
	}
}
