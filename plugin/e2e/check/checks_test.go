package check

import (
	"encoding/json"
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/casetest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/fakekube"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/sweep"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/fixture"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/program"
)

func versionedObject(version, value string) string {
	annotations := ""
	if version != "" {
		annotations = `rollout-pin.dev/render-version: "` + version + `"`
	}
	return fmt.Sprintf("apiVersion: example.com/v1\nkind: Tuning\nmetadata:\n  name: node\n  annotations: {%s}\nspec: {value: %s}\n", annotations, value)
}

func pinnedChart(version, value string) string {
	return "-- chart/Chart.yaml --\napiVersion: v2\nname: node\nversion: " + version + "\n-- chart/templates/node.yaml --\n" + versionedObject("", value)
}

func generated(dir, version, value string) string {
	return "-- " + dir + "/kustomization.yaml --\nconfigMapGenerator:\n- name: kubelet\n  literals: [maxPods=" + value + "]\n" +
		"  options: {annotations: {rollout-pin.dev/render-version: \"" + version + "\"}}\n"
}

// incompleteModule is a pool module that lacks most of the contract.
const incompleteModule = "variable \"machinepool_name\" {\n  type = string\n}\n"

// failingRules runs check, and returns the rules of the errors that count.
func failingRules(t *testing.T, stdin, args string) []string {
	t.Helper()
	got := program.RunPiped(t, stdin, "check -o json "+args)
	var doc struct {
		Findings []struct {
			Rule, Severity string
			Suppressed     *struct{ By string }
		}
	}
	require.NoError(t, json.Unmarshal([]byte(got.Stdout), &doc), got.Stderr)

	var rules []string
	for _, f := range doc.Findings {
		if f.Severity == "error" && f.Suppressed == nil {
			rules = append(rules, f.Rule)
		}
	}
	assert.Equal(t, min(1, len(rules)), got.Code, got.Stderr)
	return rules
}

func TestChecksJudgeAChangeOfARepository(t *testing.T) {
	const bump, contract = "render/missing-bump", "input/required"
	object := func(version, value string) string { return "-- node.yaml --\n" + versionedObject(version, value) }
	const module = "-- modules/pool/main.tf --\n" + incompleteModule
	// A gate fails on a repository that has nothing for it to judge.
	const anyManifest = "-- namespace.yaml --\napiVersion: v1\nkind: Namespace\nmetadata: {name: apps}\n"
	const network = "-- other/network/main.tf --\nvariable \"cidr\" {}\n"
	const accepted = "-- .rollout-pin.yaml --\nignore: [{rule: render/missing-bump, reason: no node reads it}]\n"

	for name, test := range map[string]struct{ before, after, removed, fails string }{
		"any kind lacks a bump":           {before: object("1", "a"), after: object("1", "b"), fails: bump},
		"a bump":                          {before: object("1", "a"), after: object("2", "b")},
		"the version goes with an edit":   {before: object("1", "a"), after: object("", "b"), fails: "render/version-unreadable"},
		"the version goes by itself":      {before: object("1", "a"), after: object("", "a")},
		"the object moves":                {before: object("1", "a"), after: "-- moved.yaml --\n" + versionedObject("1", "b"), removed: "node.yaml", fails: bump},
		"a generated name":                {before: generated("a", "1", "1") + generated("b", "1", "1"), after: generated("a", "1", "2"), fails: bump},
		"overlays have their own version": {before: generated("a", "1", "1") + generated("b", "5", "2"), after: generated("a", "2", "2")},
		"the change suppresses":           {before: object("1", "a"), after: object("1", "b") + accepted, fails: bump},
		"the base suppresses":             {before: object("1", "a") + accepted, after: object("1", "b")},

		"a pinned chart stays":        {before: pinnedChart("1.0.0", "a")},
		"a pinned chart changes":      {before: pinnedChart("1.0.0", "a"), after: pinnedChart("1.0.0", "b"), fails: bump},
		"the pin is stale":            {before: pinnedChart("1.0.0", "a"), after: pinnedChart("1.1.0", "b"), fails: "render/stale-pin"},
		"the pin goes with an edit":   {before: pinnedChart("1.0.0", "a"), after: pinnedChart("1.0.0", "b"), removed: "renderpin.yaml", fails: bump},
		"the pin goes with a bump":    {before: pinnedChart("1.0.0", "a"), after: pinnedChart("1.1.0", "b"), removed: "renderpin.yaml"},
		"the pin goes with its chart": {before: pinnedChart("1.0.0", "a"), removed: "renderpin.yaml chart"},

		"an unchanged module":           {before: module, fails: contract},
		"broken code of another kind":   {before: "-- dns/main.tf --\nresource {{\n"},
		"an ignored module":             {before: module + "-- .rollout-pin.yaml --\nignorePaths: [modules]\n"},
		"the base names other modules":  {before: module + network + "-- .rollout-pin.yaml --\nmodules: [other]\n"},
		"the change ends the search":    {before: module + network, after: "-- .rollout-pin.yaml --\nmodules: [other]\n", fails: contract},
		"the change takes a module out": {before: module + network + "-- .rollout-pin.yaml --\nmodules: [modules/pool]\n", after: "-- .rollout-pin.yaml --\nmodules: [other]\n", fails: contract},
		"a module goes with its entry":  {before: module + "-- .rollout-pin.yaml --\nmodules: [modules/pool]\n", removed: "modules .rollout-pin.yaml"},
		"a module in a ConfigMap":       {before: fmt.Sprintf("-- module.yaml --\napiVersion: v1\nkind: ConfigMap\nmetadata: {name: pool}\ndata: {main.tf: %q}\n", incompleteModule), fails: contract},
	} {
		t.Run(name, func(t *testing.T) {
			sweep.SkipUnlessIncluded(t)
			t.Chdir(t.TempDir())
			fixture.Unpack(t, ".", anyManifest+test.before)
			if strings.Contains(test.before, "Chart.yaml") {
				require.Zero(t, program.RunPiped(t, "", "render-version init --chart chart").Code)
			}
			fixture.CommitOnMain(t, ".")
			fixture.Unpack(t, ".", test.after)
			for name := range strings.FieldsSeq(test.removed) {
				require.NoError(t, os.RemoveAll(name))
			}

			const gate = "--base-ref HEAD --require-approval"
			assert.Empty(t, failingRules(t, "", gate))
			rules := failingRules(t, "", gate+" --checks render,lint")
			if test.fails == "" {
				assert.Empty(t, rules)
			} else {
				assert.Contains(t, rules, test.fails)
			}

			// By itself, render reads only the changed units.
			apart := slices.Concat(failingRules(t, "", gate+" --changed-only --checks render"), failingRules(t, "", gate+" --changed-only --checks lint"))
			assert.ElementsMatch(t, rules, apart)
		})
	}
}

func TestChecksHoldAChartToThePinOfTheBase(t *testing.T) {
	const needsValue = "-- chart/templates/more.yaml --\n{{ required \"set zone\" .Values.zone }}\n"
	const bump = "render/missing-bump"
	original := pinnedChart("1.0.0", "a")
	edited := pinnedChart("1.0.0", "b")
	copied := strings.ReplaceAll(original, "-- chart/", "-- copy/")

	for name, test := range map[string]struct {
		after, removed, repinned string
		code                     int
		says                     string
	}{
		"the pin goes with its values":   {removed: "case.yaml"},
		"and the chart is edited":        {after: edited, removed: "case.yaml", code: 1, says: bump},
		"the chart no longer renders":    {after: needsValue, code: 2, says: "remove the RenderPin in a separate change"},
		"that comes with a bump":         {after: pinnedChart("2.0.0", "a") + needsValue, says: "cannot be compared"},
		"the pin follows its chart":      {after: copied, removed: "chart", repinned: "copy"},
		"the pin leaves an edited chart": {after: copied + edited, repinned: "copy", code: 1, says: bump},
	} {
		t.Run(name, func(t *testing.T) {
			const pin = "render-version init --values case.yaml --chart "
			t.Chdir(t.TempDir())
			fixture.Unpack(t, ".", original+"-- case.yaml --\nsize: 1\n")
			require.Zero(t, program.RunPiped(t, "", pin+"chart").Code)
			fixture.CommitOnMain(t, ".")

			fixture.Unpack(t, ".", test.after)
			for name := range strings.FieldsSeq("renderpin.yaml " + test.removed) {
				require.NoError(t, os.RemoveAll(name))
			}
			if test.repinned != "" {
				require.Zero(t, program.RunPiped(t, "", pin+test.repinned).Code)
			}

			got := program.RunPiped(t, "", "check --base-ref HEAD --checks render")
			assert.Equal(t, test.code, got.Code, got.Stdout+got.Stderr)
			assert.Contains(t, got.Stdout+got.Stderr, test.says)
		})
	}
}

func TestChecksTrustOnlyTheCommentsOfTheBase(t *testing.T) {
	const comment = "# rollout-pin:ignore input/type it is converted\n"
	const variable = "variable \"machinepool_name\" {\n  type = bool\n}\n"
	for before, fails := range map[string]bool{variable: true, comment + variable: false} {
		t.Chdir(t.TempDir())
		fixture.Unpack(t, ".", "-- pool/main.tf --\n"+before)
		fixture.CommitOnMain(t, ".")
		fixture.Unpack(t, ".", "-- pool/main.tf --\n\n"+comment+variable)

		assert.Equal(t, fails, slices.Contains(failingRules(t, "", "--base-ref HEAD --require-approval --checks lint"), "input/type"))
	}
}

func TestChecksReadStandardInputAndNameTheFailure(t *testing.T) {
	t.Chdir(t.TempDir())
	const other = "---\napiVersion: v1\nkind: ConfigMap\nmetadata: {name: other}\n"
	fixture.Unpack(t, ".", "-- old.yaml --\n"+versionedObject("1", "a")+other)

	got := program.RunPiped(t, versionedObject("1", "b")+other, "check -f - --base old.yaml --checks render")
	assert.Equal(t, 1, got.Code, got.Stderr)
	assert.Regexp(t, `Verdict: .*output changed without a version bump`, got.Stdout)
	assert.NotContains(t, got.Stderr, "Nothing to check")

	got = program.RunPiped(t, "", "check -f old.yaml --base none --checks rendr")
	assert.Equal(t, 2, got.Code)
	assert.Contains(t, got.Stderr, `--checks "rendr": use `)
}

func TestChecksDoNotCallALintedFileUnread(t *testing.T) {
	t.Chdir(t.TempDir())
	fixture.Unpack(t, ".", "-- web.yaml --\n"+hookPool)
	fixture.CommitOnMain(t, ".")
	fixture.Unpack(t, ".", "-- pool/main.tf --\n"+incompleteModule)

	got := program.RunPiped(t, "", "check --base-ref HEAD --checks lint")
	assert.Regexp(t, `Verdict: fails with [a-z ]+: a pool module fails lint; nothing rolls\n`, got.Stdout)

	fixture.Unpack(t, ".", "-- pool/deploy.sh --\ntrue\n")
	got = program.RunPiped(t, "", "check --base-ref HEAD --checks lint")
	assert.Regexp(t, `Verdict: .*not read`, got.Stdout)
}

func TestChecksExplainThePoolsOfADump(t *testing.T) {
	dump := casetest.Copy(t, "user-data-missing")
	args := "-f " + dump + " --base " + dump + " --now 2026-09-20T10:30:00Z"
	const rule = "nodepool/user-data-missing"
	assert.NotContains(t, failingRules(t, "", args), rule)
	assert.Contains(t, failingRules(t, "", args+" --checks explain"), rule)
}

func TestChecksExplainThePoolsOfACluster(t *testing.T) {
	dump := casetest.Copy(t, "user-data-missing") + "/input.yaml"
	const rule = "nodepool/user-data-missing"
	server := fakekube.New(t)
	// New machines always need the pool's current Secret.
	server.Add(t, strings.Replace(fixture.Read(t, dump), "    name: user-data-workers-c3481e6f", "    name: renamed", 1))

	args := "-f " + dump + " --base live --now 2026-09-20T10:30:00Z --kubeconfig " + server.Kubeconfig(t, "", "hub")
	assert.NotContains(t, failingRules(t, "", args), rule)
	assert.Contains(t, failingRules(t, "", args+" --checks explain"), rule)
}

func TestInitAddsTheChecksOfTheRepository(t *testing.T) {
	for ci, job := range map[string]string{"github": ".github/workflows/rollouts.yml", "gitlab": ".gitlab/rollout-pin.yml"} {
		t.Chdir(t.TempDir())
		fixture.Unpack(t, ".", pinnedChart("1.0.0", "a")+"-- pool/main.tf --\n"+incompleteModule)
		require.Zero(t, program.RunPiped(t, "", "render-version init --chart chart").Code)
		fixture.CommitOnMain(t, ".")

		got := program.RunPiped(t, "", "init --write --plugin-repository https://example.com/plugin --plugin-version v1.0.0 --ci "+ci)
		require.Zero(t, got.Code, got.Stderr)
		assert.Contains(t, fixture.Read(t, job), "--require-approval --checks render,lint")
	}
}
