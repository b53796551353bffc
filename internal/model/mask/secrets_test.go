package mask

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"go.yaml.in/yaml/v3"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

func collected(t *testing.T, documents ...string) *Secrets {
	t.Helper()
	var roots []model.Value
	for _, text := range documents {
		var node yaml.Node
		require.NoError(t, yaml.Unmarshal([]byte(text), &node))
		roots = append(roots, model.NewValue(&node))
	}
	s := new(Secrets)
	s.Collect(roots)
	return s
}

func TestCollect(t *testing.T) {
	for _, c := range []struct {
		document, value string
		hidden          bool
	}{
		{"spec: {password: hunter22}", "tag-hunter22", true},
		{"spec: {password: hunter22}", "HUNTER22", true},
		{"spec: {password: hunter22}", "aHVudGVyMjI=", true},
		{"spec: {password: swordfish}", "id-swordfish", true},
		{"spec: {password: 73920184}", "73920184", true},
		{"spec: {metadata: [{key: DB_PASS, value: fish}]}", "fish", true},
		{"spec: {metadata: [{key: DB_PASS, value: fish}]}", "fishing", false},
		{"spec: {metadata: [{key: user-data, value: IyEvYmlu}]}", "IyEvYmlu", true},
		{"spec: {metadata: [{key: team, value: red-1}]}", "red-1", false},
		{"spec: {patches: [{path: /auth/password, value: hunter22}]}", "hunter22", true},
		{"spec: {protectedSettings: {workspace: hunter22}}", "hunter22", true},
		{"spec: {pullSecret: {name: pull-1}}", "pull-1", false},
		{"spec: {auth: {database: shop-1}, bypass: edge-1, topologyKey: zone-1}", "shop-1 edge-1 zone-1", false},
		{"spec: {tokenVersion: v1.32.1}", "v1.32.1", false},
		{"spec: {commands: [login --token abc123]}", "abc123", true},
		{"spec: {commands: [register Zebra1Quilt]}", "Zebra1Quilt", true},
		{"spec: {commands: [kubectl create secret generic m5.large ubuntu2204]}", "generic m5.large ubuntu2204", false},
		{"spec: {description: Zebra1Quilt, subscription: Zebra1Quilt}", "Zebra1Quilt", false},
		{"{kind: Secret, data: {password: aHVudGVyMjI=}}", "hunter22", true},
		{"{kind: Secret, data: {region: ZXUtd2VzdC0x}}", "eu-west-1", false},
	} {
		assert.Equal(t, c.hidden, collected(t, c.document).Hides(c.value), "%s in %s", c.value, c.document)
	}
}

func TestVariablesThatFeedScripts(t *testing.T) {
	s := collected(t, `
kind: Cluster
spec:
  topology:
    variables:
    - {name: login, value: open-sesame}
    - {name: size, value: m5.large}
    - {name: proxy, value: {user: joe-1, zone: zone-1}}
    workers: {machineDeployments: [{variables: {overrides: [{name: login, value: other-sesame}]}}]}
`, `
kind: ClusterClass
spec:
  variables: [{name: login, schema: {openAPIV3Schema: {default: first-sesame}}}]
  patches:
  - definitions:
    - jsonPatches:
      - {path: /spec/template/spec/preKubeadmCommands/-, valueFrom: {template: "run {{ .login }} {{ .size }}"}}
      - {path: /spec/template/spec/files, valueFrom: {template: "- content: {{ $.proxy.user | quote }}"}}
      - {path: /spec/template/spec/instanceType, valueFrom: {variable: size}}
`)
	for value, hidden := range map[string]bool{
		"open-sesame": true, "other-sesame": true, "first-sesame": true, "joe-1": true, "zone-1": false, "m5.large": false,
	} {
		assert.Equal(t, hidden, s.Hides(value), value)
	}
}

func TestRedactKeepsSentencesAndNames(t *testing.T) {
	s := collected(t, "{metadata: {name: shop-eu-1}, spec: {httpTokens: required, secretRegion: shop-eu-1, password: hunter22}}")
	for text, want := range map[string]string{
		"an approval is required for shop-eu-1": "an approval is required for shop-eu-1",
		"tag optional -> required, and more":    "tag REDACTED -> REDACTED, and more",
		"tag set to required":                   "tag set to REDACTED",
		`unsupported value "required"`:          `unsupported value "REDACTED"`,
		"cannot read /hunter22/a":               "cannot read /REDACTED/a",
	} {
		assert.Equal(t, want, s.Redact(text))
	}
}

func TestReplace(t *testing.T) {
	values := []string{"a", "one\n\"two\" lines", "key averylongsingleword"}
	assert.Equal(t, "X, an X, X and X", Replace(`a, an one\n\"two\" lines, "two" lines and averylongsingleword`, values, "X"))
}

// The digests of approvals are made of this text.
func TestVariables(t *testing.T) {
	names := map[string]string{"hunter2": "A", "hunter2-long": "B", "abc": "C", "true": "D"}
	assert.Equal(t, "${B} ${A} abc true", Variables("hunter2-long hunter2 abc true", names))
}

func TestCredentials(t *testing.T) {
	var values map[string]any
	require.NoError(t, yaml.Unmarshal([]byte("{db: {password: a, host: b}, env: [{name: API_TOKEN, value: c}, {name: ZONE, value: d}], secretName: e}"), &values))
	assert.ElementsMatch(t, []string{"a", "c"}, Credentials(values))
}

func TestField(t *testing.T) {
	const machines = "infrastructure.cluster.x-k8s.io"
	for _, c := range []struct {
		group, path, text string
		hidden            bool
	}{
		{"", "spec/sshKey", "a", true},
		{"", "spec/postInstallScript", "a", true},
		{"", "storage/files/0/contents/source", "a", true},
		{"", "spec/description", "two words", false},
		{"", "spec/taints/0/key", "a", false},
		{machines, "spec/note", "two words", true},
		{machines, "spec/flavor", "large", false},
		{"bootstrap.cluster.x-k8s.io", "spec/anything", "a", true},
	} {
		assert.Equal(t, c.hidden, Field{Group: c.group, Path: strings.Split(c.path, "/"), Text: c.text}.Hidden(), c.path)
	}
}
