package check

import (
	"cmp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/textedit"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/program"
)

var setOfPools = textedit.First(siteSet,
	"{clusters: {}}", `{git: {repoURL: "https://example.com/fleet.git", directories: [{path: pools}]}}`,
	`"sites/{{name}}"`, `"{{path}}"`, "{{name}}", "pools", "{{server}}", "https://kubernetes.default.svc")

func TestAnObjectOutsideANamedFolderMayReadFromIt(t *testing.T) {
	// Each definition sets the pool's version, and the change raises it.
	const argoPatch = `kustomize: {patches: [{target: {kind: MachineDeployment}, patch: '[{"op": "replace", "path": "/spec/template/spec/version", "value": "v1.32.5"}]'}]}, `
	const release = `apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {name: pools, namespace: flux-system}
spec:
  chart: {spec: {chart: ./chart, sourceRef: {kind: GitRepository, name: flux-system}}}
  values: {version: v1.32.5}
`
	kustomization := fluxUnit("pools", "./pools", patchedVersion)
	published := textedit.First(kustomization, "GitRepository, name: flux-system", "GitRepository, name: fleet")
	application := textedit.First(argoApplication, "source: {", "source: {"+argoPatch)
	bootstrap := edits{"hub/sync.yaml": fluxUnit("flux-system", "./hub", "")}
	for name, tc := range map[string]struct {
		file, text string
		others     edits
		dir, args  string
	}{
		"a Kustomization":                   {file: "hub/pools.yaml", text: kustomization},
		"one at the top":                    {file: "pools.yaml", text: kustomization},
		"one in a folder named as its path": {file: "hub/pools/pool.yaml", text: kustomization},
		"a child of one":                    {file: "fleet/hub/pools.yaml", text: kustomization, others: edits{"flux/pools/root.yaml": fluxUnit("root", "./hub", "")}},
		"another source starts at the top":  {file: "hub/pools.yaml", text: published, others: bootstrap},
		"both folders are named":            {file: "hub/pools.yaml", text: published, others: bootstrap, args: "-f hub -f fleet"},
		"the root is the working directory": {file: "hub/pools.yaml", text: kustomization, dir: "fleet", args: "-f pools"},
		"an Application":                    {file: "hub/pools.yaml", text: application},
		"an ApplicationSet":                 {file: "hub/pools.yaml", text: textedit.First(setOfPools, "source: {", "source: {"+argoPatch)},
		"a chart of Applications": {
			file: "hub/templates/pools.yaml", text: textedit.First(application, "path: pools", `path: "{{ .Values.folder }}"`),
			others: edits{"hub/Chart.yaml": "{apiVersion: v2, name: apps, version: 1.0.0}\n", "hub/values.yaml": "folder: pools\n"},
		},
		"a HelmRelease": {
			file: "hub/pools.yaml", text: release,
			others: edits{
				"fleet/pools/pool.yaml":           account,
				"fleet/chart/Chart.yaml":          "{apiVersion: v2, name: pools, version: 1.0.0}\n",
				"fleet/chart/templates/pool.yaml": poolAt("{{ .Values.version }}"),
			},
		},
	} {
		t.Run(name, func(t *testing.T) {
			enterHistory(t, plainFleet.below("fleet").and(tc.others).and(edits{tc.file: textedit.First(tc.text, "v1.32.5", "v1.32.1")}))
			edits{tc.file: tc.text}.write(t)
			t.Chdir(cmp.Or(tc.dir, "."))
			run := func(command string) program.Result {
				return program.Run(t, strings.Fields(command+" --base-ref HEAD "+cmp.Or(tc.args, "-f fleet"))...)
			}

			got := run("check --require-approval")
			assert.Equal(t, 1, got.Code, got.Stderr)
			assert.Contains(t, got.Stdout, poolRolls)

			run("approve --reason upgrade")
			got = run("check --require-approval")
			assert.Equal(t, 0, got.Code, got.Stdout+got.Stderr)
			assert.Contains(t, got.Stdout, poolRolls)
		})
	}
}

func TestAWrongPathOutsideANamedFolderIsNotOverlooked(t *testing.T) {
	kustomization := edits{"hub/pools.yaml": fluxUnit("pools", "./pools", "")}
	withBootstrap := kustomization.and(edits{"hub/sync.yaml": fluxUnit("flux-system", "./hub", "")})
	for name, tc := range map[string]struct {
		base, change edits
		wantCode     int
	}{
		"the path now exists nowhere":  {kustomization, edits{"hub/pools.yaml": fluxUnit("pools", "./pols", "")}, 1},
		"its source starts at the top": {withBootstrap, edits{"hub/pools.yaml": fluxUnit("pools", "./pools", patchedVersion)}, 1},
		"its source is a git remote":   {edits{}, edits{"hub/pools.yaml": argoApplication}, 1},
		"the change is elsewhere":      {withBootstrap, edits{"fleet/account.yaml": account}, 0},
	} {
		t.Run(name, func(t *testing.T) {
			enterHistory(t, plainFleet.below("fleet").and(tc.base))
			runGit(t, "remote", "add", "origin", "https://example.com/fleet.git")
			tc.change.write(t)
			got := program.Run(t, "check", "-f", "fleet", "--base-ref", "HEAD", "--no-rollout")
			assert.Equal(t, tc.wantCode, got.Code, got.Stdout+got.Stderr)
		})
	}
}

func TestAMistakenPathIsToldFromAnotherRoot(t *testing.T) {
	withSource := func(name, path string) edits {
		return edits{
			"hub/pools.yaml": textedit.First(fluxUnit("pools", path, ""), "GitRepository, name: flux-system", "GitRepository, name: "+name),
			"hub/source.yaml": "apiVersion: source.toolkit.fluxcd.io/v1\nkind: GitRepository\nmetadata: {name: " + name +
				", namespace: flux-system}\nspec: {url: 'https://example.com/fleet.git'}\n",
		}
	}
	fleet := plainFleet.below("fleet").and(withSource("flux-system", "./fleet/pools"))
	for name, tc := range map[string]struct {
		base, change edits
		wantCode     int
	}{
		"the source is renamed":                 {fleet, withSource("fleet", "./fleet/pools"), 0},
		"the source is renamed, with a mistake": {fleet, withSource("fleet", "./pools"), 1},
		"the folder moves without the path": {
			plainFleet.and(withSource("flux-system", "./pools")).and(edits{"fleet/account.yaml": account}),
			plainFleet.below("fleet").and(edits{"pools": ""}), 1,
		},
		"an example with its own folder is edited": {
			fleet.and(edits{"example/flux/demo.yaml": fluxUnit("demo", "./pools", ""), "example/pools/account.yaml": account}),
			edits{"example/flux/demo.yaml": fluxUnit("demo", "./pools", "  targetNamespace: demo\n")},
			0,
		},
		"a mistake beside a folder of that name": {fleet.and(edits{"hub/pools/account.yaml": account}), withSource("flux-system", "./pools"), 1},
	} {
		t.Run(name, func(t *testing.T) {
			enterHistory(t, tc.base)
			tc.change.write(t)
			got := program.Run(t, "check", "-f", "fleet", "--base-ref", "HEAD", "--no-rollout")
			assert.Equal(t, tc.wantCode, got.Code, got.Stdout+got.Stderr)
		})
	}
}

func TestTheReportProposesTheFolderOfACopy(t *testing.T) {
	enterHistory(t, plainFleet.and(edits{"hub/pools.yaml": fluxUnit("pools", "./pools", "")}).below("fleet"))
	edits{"fleet/hub/pools.yaml": fluxUnit("pools", "./pools", patchedVersion)}.write(t)

	assert.Contains(t, program.Run(t, "check", "--base-ref", "HEAD", "--no-rollout").Stdout, "run with -f fleet ")
	assert.Contains(t, program.Run(t, "check", "--base-ref", "HEAD", "--no-rollout", "-f", "fleet").Stdout, poolRolls)
}

func TestTheReportProposesNoFolderForAMistypedPath(t *testing.T) {
	enterHistory(t, plainFleet.and(edits{"hub/pools.yaml": fluxUnit("pools", "./fleet/pools", "")}).below("fleet"))
	edits{"fleet/hub/pools.yaml": fluxUnit("pools", "./pools", "")}.write(t)

	got := program.Run(t, "check", "--base-ref", "HEAD", "--no-rollout")
	assert.Equal(t, 1, got.Code)
	assert.NotContains(t, got.Stdout, "-f fleet")
}
