package chart_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/pipelinetest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/shortcut"
)

func TestSharedWorkGivesEachReleaseItsOwnResult(t *testing.T) {
	const pool = "cluster.x-k8s.io/v1beta2"
	template := object(pool, "MachineDeployment", `"{{ .Release.Name }}"`, `spec:
  from: "{{ .Release.Namespace }} {{ .Values.size }} {{ kindOf .Values.size }} {{ .Capabilities.KubeVersion }}"
  token: "{{ randAlpha 8 }}{{ if eq (toString .Values.size) "none" }}{{ fail "no size" }}{{ end }}"`) +
		when(`.Capabilities.APIVersions.Has "example.com/v1"`, object(pool, "MachinePool", "optional", ""))
	large := object("v1", "ConfigMap", "large", "data:\n  text: {{ .Values.text }}"+strings.Repeat("a", 20_000))
	const usual = "releaseName: r, valuesObject: {size: 1}"
	for name, other := range map[string]string{
		"equal":                 usual,
		"another name":          "releaseName: s, valuesObject: {size: 1}",
		"another namespace":     usual + ", namespace: n",
		"another value":         "releaseName: r, valuesObject: {size: 2}",
		"another type":          "releaseName: r, parameters: [{name: size, value: '1'}]",
		"another large output":  "releaseName: r, valuesObject: {size: 1, text: b}",
		"an encrypted value":    "releaseName: r, valuesObject: {size: '" + ciphertext + "'}",
		"a value that it fails": "releaseName: r, valuesObject: {size: none}",
		"another version":       usual + ", kubeVersion: 1.30.0",
		"other APIs":            usual + ", apiVersions: [example.com/v2]",
	} {
		t.Run(name, func(t *testing.T) {
			files := pipelinetest.Chart("pool", template) + file("pool/templates/large.yaml", large)
			for i, options := range []string{usual, other, usual, other} {
				files += file(fmt.Sprint(i, ".yaml"), pipelinetest.Object(manifest.Application, fmt.Sprint("name: u", i), "source: {path: pool, helm: {"+options+"}}"))
			}
			var want []string
			shortcut.Without(func() { want = everythingRendered(t, files) })
			require.Contains(t, strings.Join(want, ""), "optional")
			assert.Equal(t, want, everythingRendered(t, files))
		})
	}
}

// Flux edits what a chart gives, so the objects of a large output must not pass from one release to the next.
func TestSharedOutputKeepsNoEditOfAnotherRelease(t *testing.T) {
	files := pipelinetest.Chart("pool", object("cluster.x-k8s.io/v1beta2", "MachineDeployment", "web", "spec:\n  replicas: 1\n  text: "+strings.Repeat("a", 20_000)))
	for i, edit := range []string{
		"targetNamespace: first",
		"targetNamespace: second, commonMetadata: {labels: {edited: 'yes'}}",
		`postRenderers: [{kustomize: {patches: [{target: {name: web}, patch: '[{"op": "replace", "path": "/spec/replicas", "value": "patched"}]'}]}}]`,
		"interval: 1m",
	} {
		spec := "chart: {spec: {chart: ./pool}}, " + edit
		files += file(fmt.Sprint(i, ".yaml"), pipelinetest.Object(manifest.HelmRelease, fmt.Sprint("name: u", i), spec))
	}
	var want []string
	shortcut.Without(func() { want = everythingRendered(t, files) })
	pools := lists.Filter(want, func(line string) bool { return strings.Contains(line, "aaaa") })
	require.Len(t, pools, 4)
	require.Equal(t, 1, strings.Count(strings.Join(pools, ""), "patched"))
	assert.Equal(t, want, everythingRendered(t, files))
}

func everythingRendered(t *testing.T, files string) (lines []string) {
	for _, u := range pipelinetest.Units(t, pipelinetest.Options(), files) {
		for _, o := range u.Objects {
			lines = append(lines, fmt.Sprint(u.ID, o.Reference(), o.Origin, o.Opaque, manifest.Canonical(o.Value)))
		}
		for _, gap := range u.Gaps {
			lines = append(lines, fmt.Sprint(u.ID, gap.Position, gap.Cause, gap.Extent, gap.Reason, gap.Digests.Inputs))
		}
	}
	return lines
}
