package check

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/program"
)

const (
	releaseOfMeadow = `apiVersion: source.toolkit.fluxcd.io/v1
kind: GitRepository
metadata: {name: fleet, namespace: farm}
spec: {url: "https://git.example.com/fleet", ref: {branch: main}}
---
apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {name: meadow, namespace: farm}
spec:
  chart:
    spec: {chart: ./chart, sourceRef: {kind: GitRepository, name: fleet}}
`
	valuesFromSizes = "  valuesFrom:\n  - {kind: ConfigMap, name: sizes}\n"
	sizesConfigMap  = "{apiVersion: v1, kind: ConfigMap, metadata: {name: sizes, namespace: farm}, data: {values.yaml: 'version: v1.32.4'}}\n"
)

var chartOfMeadow = edits{
	"chart/Chart.yaml":          "{apiVersion: v2, name: meadow, version: 1.0.0}\n",
	"chart/values.yaml":         "version: v1.31.0\n",
	"chart/templates/pool.yaml": strings.Replace(meadowPool, "v1.32.0", "{{ .Values.version }}", 1),
}

func TestARequiredSourceOfValuesIsLost(t *testing.T) {
	withConfigMap := chartOfMeadow.and(edits{
		"clusters/kustomization.yaml": "resources: [release.yaml, sizes.yaml]\n",
		"clusters/release.yaml":       releaseOfMeadow + valuesFromSizes,
		"clusters/sizes.yaml":         sizesConfigMap,
	})
	removeConfigMap := edits{"clusters/kustomization.yaml": "resources: [release.yaml]\n", "clusters/sizes.yaml": ""}

	for _, tc := range []struct {
		name           string
		base, change   edits
		wantCode       int
		want, wantNone string
	}{
		{
			name: "the ConfigMap is removed", base: withConfigMap, change: removeConfigMap,
			wantCode: 1, want: "the change removes ConfigMap sizes, whose values it needs", wantNone: "rolls 3 machines",
		},
		{
			name: "inline values move into a generator with a hash",
			base: chartOfMeadow.and(edits{
				"clusters/kustomization.yaml": "resources: [release.yaml]\n",
				"clusters/release.yaml":       releaseOfMeadow + "  values: {version: v1.32.4}\n",
			}),
			change: edits{
				"clusters/kustomization.yaml": "resources: [release.yaml]\nconfigMapGenerator: [{name: sizes, namespace: farm, files: [values.yaml]}]\n",
				"clusters/release.yaml":       releaseOfMeadow + valuesFromSizes,
				"clusters/values.yaml":        "version: v1.32.4\n",
			},
			wantCode: 1, want: "set disableNameSuffixHash: true", wantNone: "rolls 3 machines",
		},
		{
			name: "a further source from outside git hides no rollout", base: withConfigMap,
			change:   edits{"clusters/release.yaml": releaseOfMeadow + valuesFromSizes + "  - {kind: Secret, name: login}\n  values: {version: v1.32.5}\n"},
			wantCode: 1, want: "rolls 3 machines", wantNone: "was not rendered",
		},
		{
			name: "an add-on still passes", change: removeConfigMap,
			base:     withConfigMap.and(edits{"chart/templates/pool.yaml": account, "pools/pool.yaml": meadowPool}),
			wantCode: 0, want: "nothing rolls", wantNone: "was not rendered",
		},
	} {
		t.Run(tc.name, func(t *testing.T) {
			enterHistory(t, tc.base)
			tc.change.write(t)
			for _, report := range []string{gateSince(t, "HEAD", tc.wantCode), gateSince(t, "HEAD", tc.wantCode, "--changed-only", "--unrelated", "meadow")} {
				assert.Contains(t, report, tc.want)
				assert.NotContains(t, report, tc.wantNone)
			}
		})
	}
}

func TestAPlaceThatManyCausesShareIsPrintedOnce(t *testing.T) {
	const files = `
    files:
    {{- range list "a" "b" "c" "d" }}
    - {path: /etc/{{ . }}, content: "{{ $.Values.tag }}"}
    {{- end }}
`
	template := strings.Replace(meadowControlPlane, " {clusterConfiguration: {dns: {imageTag: v1.11.1}}}\n", files, 1)
	enterHistory(t, chartOfMeadow.and(edits{"chart/templates/pool.yaml": template, "chart/values.yaml": "tag: v1.11.1\n"}))
	edits{"chart/values.yaml": "tag: v1.11.2\n"}.write(t)

	for format, want := range map[string]string{
		"table":    "source: chart/values.yaml:1:1 via chart/templates/pool.yaml",
		"markdown": "- source: `chart/values.yaml:1` via `chart/templates/pool.yaml`",
	} {
		report := gateSince(t, "HEAD", 1, "-o", format)
		assert.Contains(t, report, want)
		assert.Contains(t, report, "/etc/d")
		assert.Equal(t, 1, strings.Count(report, "chart/values.yaml"), report)
	}
}

func TestAnEditOfWhiteSpaceIsNamedAndLocated(t *testing.T) {
	files := "\n    files:\n    - path: /etc/motd\n      content: {{ include \"motd\" . | quote }}\n"
	enterHistory(t, chartOfMeadow.and(edits{
		"chart/templates/pool.yaml":  strings.Replace(meadowControlPlane, " {clusterConfiguration: {dns: {imageTag: v1.11.1}}}\n", files, 1),
		"chart/templates/_motd.tpl":  "{{- define \"motd\" -}}\nhello\n{{ end -}}\n",
		"chart/templates/_other.tpl": "{{- define \"other\" -}}\none\n{{- end -}}\n",
	}))
	applyReplacements(t, replacement{"chart/templates/_motd.tpl", "{{ end", "{{- end"}, replacement{"chart/templates/_other.tpl", "one", "two"})

	assert.Contains(t, gateSince(t, "HEAD", 1), "content changed, only in white space (chart/templates/_motd.tpl:3")
}

func TestFilesThatDeployNothingAreNoCaveat(t *testing.T) {
	const gateJob, deployJob = "jobs: {gate: {steps: [{uses: ./.github/actions/rollout-pin}]}}\n", "jobs: {docs: {steps: [{run: make docs}]}}\n"
	for _, tc := range []struct {
		name, file, text string
		wantCaveat       bool
	}{
		{name: "the workflow", file: ".github/workflows/rollouts.yml", text: gateJob},
		{name: "the copied action", file: ".github/actions/rollout-pin/action.yml", text: "runs: {using: composite}\n"},
		{name: "the include of GitLab", file: ".gitlab-ci.yml", text: "include: [{local: .gitlab/rollout-pin.yml}]\n"},
		{name: "a test in Python", file: "tests/renovate_harness.py", text: "import json\n"},
		{name: "the settings of Renovate", file: "renovate.json5", text: "{extends: ['config:recommended']}\n"},
		{name: "another program in Python", file: "deploy/latest_cluster.py", text: "import json\n", wantCaveat: true},
		{name: "a shell script among the tests", file: "tests/create.sh", text: "make cluster\n", wantCaveat: true},
		{name: "another workflow", file: ".github/workflows/docs.yml", text: deployJob, wantCaveat: true},
	} {
		t.Run(tc.name, func(t *testing.T) {
			enterHistory(t, edits{"pools/pool.yaml": meadowPool})
			edits{tc.file: tc.text}.write(t)
			report := gateSince(t, "HEAD", 0)
			assert.Equal(t, tc.wantCaveat, strings.Contains(report, "1 changed file was not read"), report)
		})
	}
}

func TestInitTakesTheRepositoryItselfForNoNewHost(t *testing.T) {
	enterHistory(t, edits{"pools/pool.yaml": meadowPool}, edits{"argo/pools.yaml": argoApplication})

	got := program.Run(t, "init")

	require.Contains(t, got.Stdout, "commit", got.Stderr)
	assert.NotContains(t, strings.Join(strings.Fields(got.Stdout), " "), "new host")
}

func TestInitDoesNotAdviseCommittingAnIgnoredFile(t *testing.T) {
	enterHistory(t, edits{".gitignore": "login.yaml\n"}, edits{
		"pools/pool.yaml":          meadowPool,
		"pools/kustomization.yaml": "resources: [pool.yaml, login.yaml]\n",
	})

	report := strings.Join(strings.Fields(program.Run(t, "init").Stdout), " ")

	assert.Contains(t, report, "git ignores that file")
	assert.NotContains(t, report, "commit that file")
}

func TestApproveNamesTheObjectOfAWarningOnce(t *testing.T) {
	enterHistory(t, edits{"pools/pool.yaml": meadowPool})
	applyReplacements(t, replacement{"pools/pool.yaml", "v1.32.0", "v1.31.0"})

	got := program.Run(t, "approve", "--base-ref", "HEAD", "--reason", "roll back")

	assert.Contains(t, got.Stderr, "rollout/version-lowered: MachineDeployment apps would be downgraded")
}
