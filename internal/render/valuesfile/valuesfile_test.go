package valuesfile_test

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/pipelinetest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/valuesfile"
)

func keysOf(text string) valuesfile.Keys {
	return valuesfile.Read(pipelinetest.Options().Parse("values.yaml", []byte(text), 1), []byte(text))
}

func TestWhichKeyTellsThatAFileIsForAChart(t *testing.T) {
	chart := new(valuesfile.Chart)
	chart.AddFile(keysOf("controlPlane: {}\nimage: ami-1\nresources: {cpu: 1}\nsops: {mac: a}"))
	chart.AddSubchart("openstack-cluster")
	chart.AddTemplate(`{{ .Values.image }} {{ .Values.global.nodePools }} {{ index .Values "node-size" }} {{ .Values.name }}`)

	for text, want := range map[string]string{
		"controlPlane: {size: 3}":         "controlPlane",
		"openstack-cluster: {a: b}":       "openstack-cluster",
		"node-size: large":                "node-size",
		"{{ if a }}\nimage: b\n{{ end }}": "image",
		"image: ami-2\nother: 1":          "image",
		"image: nginx:1.27\nport: 80":     "",
		"image: nginx:1.27":               "image",
		"image: {tag: 2}":                 "",
		"global: {nodePools: {}}":         "global",
		"global: {imageRegistry: a}":      "",
		"resources: {cpu: 2}":             "",
		"name: prod":                      "name",
		"name: a\nauthor: b":              "",
		"sops: {mac: b}":                  "",
		"kind: A\ncontrolPlane: {}":       "",
	} {
		assert.Equal(t, want, chart.IdentifyingKey(nil, keysOf(text)), text)
	}

	whole := chart.Clone()
	whole.AddTemplate("{{ toYaml .Values | sha256sum }}")
	assert.Equal(t, "resources", whole.IdentifyingKey(nil, keysOf("resources: {cpu: 2}")))
	assert.Empty(t, chart.IdentifyingKey(nil, keysOf("resources: {cpu: 2}")), "a clone shares nothing")
}

func TestFilesOfOtherTools(t *testing.T) {
	for _, c := range []struct {
		name, text string
		want       bool
	}{
		{"mkdocs.yml", "nav: []", true},
		{"docs/site.yml", "site_name: a", true},
		{"Taskfile.yaml", "tasks: {}", true},
		{"docker-compose.override.yml", "volumes: {}", true},
		{".gitlab-ci.yml", "variables: {}", true},
		{".github/labeler.yml", "docs: []", true},
		{".github/workflows/check-values.yml", "jobs: {}", true},
		{".github/deploy/values-prod.yaml", "pools: {}", false},
		{".github/deploy/prod.yaml", "pools: {}", false},
		{".github/workflows/prod.yaml", "pools: {}", false},
		{".github/ISSUE_TEMPLATE/bug.yml", "name: Bug", true},
		{"site/.circleci/config.yml", "jobs: {}", true},
		{".circleci/prod.yml", "pools: {}", false},
		{".devcontainer/go/devcontainer.json", "image: golang", true},
		{"web/node_modules/a/b.yaml", "pools: {}", true},
		{"compose.yaml", "services: {}", true},
		{"compose.yaml", "pools: {}", false},
		{"environment.yml", "channels: []", true},
		{"environment.yml", "region: north", false},
		{"prod/values.yaml", "services: {}", false},
	} {
		assert.Equal(t, c.want, valuesfile.OfOtherTool(c.name, keysOf(c.text)), "%s with %s", c.name, c.text)
	}
}
