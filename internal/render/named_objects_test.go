package render_test

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/pipelinetest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

func TestMayNameAgreesWithRendering(t *testing.T) {
	cluster := func(name string) string {
		return "apiVersion: cluster.x-k8s.io/v1beta2\nkind: Cluster\nmetadata:\n  name: " + name + "\n  labels: {region: eu, twin: us-shop}\n"
	}
	overlay := func(name, kustomization, spec string) string {
		return file("flux.yaml", pipelinetest.Object(manifest.Kustomization, "name: unit", "path: ./a, sourceRef: {kind: GitRepository, name: flux-system}"+spec)) +
			file("a/kustomization.yaml", "resources: [cluster.yaml]\n"+kustomization) + file("a/cluster.yaml", cluster(name))
	}
	release := func(name, values string) string {
		spec := "chart: {spec: {chart: ./a, sourceRef: {kind: GitRepository, name: flux-system}}}, values: " + values
		return file("flux.yaml", pipelinetest.Object(manifest.HelmRelease, "name: unit", spec)) +
			file("a/Chart.yaml", "{apiVersion: v2, name: a, version: 1.0.0}") + file("a/templates/cluster.yaml", cluster(name))
	}
	secret := file("names.yaml", "{apiVersion: v1, kind: Secret, metadata: {name: names}, data: {NAME: ZXUtc2hvcA==}}")
	const replacement = `replacements:
- source: {kind: Cluster, fieldPath: metadata.labels.region}
  targets: [{select: {kind: Cluster}, fieldPaths: [metadata.name], options: {delimiter: "-"}}]`

	for name, c := range map[string]struct {
		files string
		want  bool
	}{
		"the whole name":        {overlay("eu-shop", "", ""), true},
		"a prefix":              {overlay("shop", "namePrefix: eu-", ""), true},
		"a replaced part":       {overlay("us-shop", replacement, ""), true},
		"a trimmed variable":    {overlay("eu-${TWIN#us-}", "", ", postBuild: {substitute: {TWIN: us-shop}}"), true},
		"another name":          {overlay("us-shop", "", ""), false},
		"a value":               {release("eu-{{ .Values.name }}", "{name: shop}"), true},
		"a key of the values":   {release("eu-{{ keys .Values | first }}", "{shop: 1}"), true},
		"a trimmed value":       {release(`eu-{{ trimPrefix "us-" .Values.name }}`, "{name: us-shop}"), true},
		"an encoded value":      {release("{{ .Values.name | b64dec }}", "{name: ZXUtc2hvcA==}"), true},
		"a Secret's variable":   {overlay("${NAME}", "", ", postBuild: {substituteFrom: [{kind: Secret, name: names}]}") + secret, true},
		"another name as value": {release("{{ .Values.name | quote }}", "{name: us-shop}"), false},
	} {
		t.Run(name, func(t *testing.T) {
			repo := repository{files: c.files}
			require.Equal(t, c.want, slices.Contains(pipelinetest.Delivered(named(t, repo.rendered(t), "unit")), "eu-shop"))

			g := repo.graph(t)
			assert.Equal(t, c.want, named(t, g.Units(), "unit").MayName([]model.Reference{{Namespace: g.Namespace, Name: "eu-shop"}}))
		})
	}
}
