package cases

import (
	"maps"
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/sweep"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/config"
)

// These tests show that no invalid setting or file can lock a repository, or open its gate.

// invalidSetting is a mistake in the settings, or in a file that they name.
type invalidSetting struct {
	name string
	// valid and invalid are the settings without and with the mistake, apart from noRollout.
	valid, invalid string
	// validFiles and invalidFiles are further files of these two states.
	validFiles, invalidFiles map[string]string
	args                     []string
	// wantError is a part of the error about the change that adds the mistake.
	wantError string
}

const (
	validLookup   = "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: facts, namespace: fleet}\n"
	emptyBaseline = "apiVersion: rollout-pin.dev/v1alpha1\nkind: Baseline\nentries: []\n"
	notYAML       = "a: [\n"
)

var invalidSettings = []invalidSetting{
	{name: "an unknown key", invalid: "noSuchSetting: 1\n", wantError: "unknown key"},
	{name: "no YAML", invalid: notYAML, wantError: config.FileName},
	{name: "a glob of unrelated", valid: "unrelated: ['{a,b}']\n", invalid: "unrelated: ['{a,b']\n", wantError: config.FileName + `:2:13: "{a,b" in unrelated`},
	{name: "a glob of ignorePaths", invalid: "ignorePaths: ['docs[']\n", wantError: "in ignorePaths is not a valid glob"},
	{name: "a glob of fetchAllow", invalid: "fetchAllow: ['[a.example.com']\n", wantError: "in fetchAllow is not a valid glob"},
	{name: "a misspelt feature gate", invalid: "featureGates: {ClusterTopolgy: true}\n", wantError: "unknown feature gate"},
	{name: "a name in set", invalid: "set: {no-name: a}\n", wantError: config.FileName + ":2:16: set:"},
	{name: "a name in set, with --config", invalid: "set: {no-name: a}\n", args: []string{"--config", config.FileName}, wantError: "set:"},
	{name: "a missing file of setFrom", invalid: "setFrom: [.variables]\n", wantError: "setFrom"},
	{name: "a folder in setFrom", invalid: "setFrom: [pools]\n", wantError: "setFrom"},
	{
		name: "a damaged file of setFrom", valid: "setFrom: [.variables]\n", invalid: "setFrom: [.variables]\n",
		validFiles: map[string]string{".variables": "A=1\n"}, invalidFiles: map[string]string{".variables": "A=1\nwrong\n"},
		wantError: ".variables:2",
	},
	{
		name: "a damaged file of --set-from", args: []string{"--set-from", ".variables"},
		validFiles: map[string]string{".variables": "A=1\n"}, invalidFiles: map[string]string{".variables": "A=1\nwrong\n"},
		wantError: ".variables:2",
	},
	{name: "a folder in lookup", invalid: "lookup: [pools]\n", wantError: "the setting lookup"},
	{
		name: "another file in lookup", invalid: "lookup: [.notes]\n",
		validFiles: map[string]string{".notes": notYAML}, invalidFiles: map[string]string{".notes": notYAML},
		wantError: ".notes",
	},
	{
		name: "a damaged file of lookup", valid: "lookup: [.facts.yaml]\n", invalid: "lookup: [.facts.yaml]\n",
		validFiles: map[string]string{".facts.yaml": validLookup}, invalidFiles: map[string]string{".facts.yaml": notYAML},
		wantError: ".facts.yaml",
	},
	{name: "a missing file of crds", invalid: "crds: [.crds.yaml]\n", wantError: "the setting crds"},
	{name: "a folder without CRDs", invalid: "crds: [pools]\n", wantError: "contains no CRD"},
	{
		name: "a damaged file of crds", valid: "crds: [.crds.yaml]\n", invalid: "crds: [.crds.yaml]\n",
		validFiles: map[string]string{".crds.yaml": savedCRD}, invalidFiles: map[string]string{".crds.yaml": savedCRD + notYAML},
		wantError: ".crds.yaml",
	},
	{
		name: "another folder as approvalsDir", valid: "approvalsDir: approved\n", invalid: "approvalsDir: .notes\n",
		validFiles: map[string]string{".notes/a.yaml": validLookup + notYAML}, invalidFiles: map[string]string{".notes/a.yaml": validLookup + notYAML},
		wantError: "the setting approvalsDir",
	},
	{
		name: "a damaged approval", invalidFiles: map[string]string{"rollout-approvals/approval-a-01234567.yaml": "<<<<<<< HEAD\n"},
		wantError: "merge conflict",
	},
	{name: "a missing baseline", invalid: "baseline: .baseline.yaml\n", wantError: ".baseline.yaml"},
	{
		name: "a damaged baseline", valid: "baseline: .baseline.yaml\n", invalid: "baseline: .baseline.yaml\n",
		validFiles: map[string]string{".baseline.yaml": emptyBaseline}, invalidFiles: map[string]string{".baseline.yaml": notYAML},
		wantError: ".baseline.yaml",
	},
	{name: "a missing module", invalid: "modules: [none]\n", args: []string{"--checks", "lint"}, wantError: "the setting modules"},
	{name: "a file in modules", invalid: "modules: [pools/a.yaml]\n", args: []string{"--checks", "lint"}, wantError: "the setting modules"},
	{
		name: "a damaged RenderPin", args: []string{"--checks", "render"},
		invalidFiles: map[string]string{"pin.yaml": "apiVersion: rollout-pin.dev/v1alpha1\nkind: RenderPin\nspec: {typo: 1}\n"},
		wantError:    "pin.yaml",
	},
	{name: "an incomplete release", invalid: "releases: [{name: a}]\n", wantError: "releases[0]"},
	{name: "an entry of ignore without a rule", invalid: "ignore: [{reason: none}]\n", wantError: "ignore[0]"},
}

// wronglyTypedSettings has a value of the wrong type for each setting, including those added later.
func wronglyTypedSettings() []invalidSetting {
	var all []invalidSetting
	for _, field := range reflect.VisibleFields(reflect.TypeFor[config.Settings]()) {
		key, _, _ := strings.Cut(field.Tag.Get("json"), ",")
		if key == "renderPin" { // It takes any value, and only the KRM function reads it.
			continue
		}
		all = append(all, invalidSetting{name: "the type of " + key, invalid: key + ": [[a]]\n", wantError: key})
	}
	return all
}

// gatedRepository returns the files of a repository with one pool, whose settings forbid rollouts.
func gatedRepository(settings string, more map[string]string) map[string]string {
	files := map[string]string{config.FileName: "noRollout: true\n" + settings, "pools/a.yaml": deliveredPool("a", "old")}
	maps.Copy(files, more)
	return files
}

func checkEdit(t *testing.T, before, after map[string]string, args ...string) (code int, output string) {
	t.Helper()
	args = slices.Concat([]string{"check", "--base-ref", "HEAD", "-o", "json"}, args)
	answer, err := pool.run(request{commitAndEdit(t, before, after), args, nil})
	require.NoError(t, err)
	return answer.Code, string(answer.Stdout) + string(answer.Stderr)
}

func TestNoInvalidSettingLocksARepositoryOrOpensItsGate(t *testing.T) {
	for _, test := range slices.Concat(invalidSettings, wronglyTypedSettings()) {
		t.Run(test.name, func(t *testing.T) {
			sweep.SkipUnlessIncluded(t)
			valid := gatedRepository(test.valid, test.validFiles)
			invalid := gatedRepository(test.invalid, test.invalidFiles)

			code, output := checkEdit(t, valid, invalid, test.args...)
			assert.Equal(t, 2, code, "the change that adds it: %s", output)
			assert.Contains(t, output, test.wantError)

			code, output = checkEdit(t, invalid, valid, test.args...)
			assert.Equal(t, 0, code, "the repair: %s", output)

			rolls := maps.Clone(valid)
			rolls["pools/a.yaml"] = deliveredPool("a", "new")
			rolls[config.FileName] = "noRollout: false\n" + test.valid
			code, output = checkEdit(t, invalid, rolls, test.args...)
			assert.Equal(t, 1, code, "a repair with a rollout: %s", output)
			assert.Contains(t, output, "rollout/not-allowed")
		})
	}
}

func TestAnInvalidGlobOfTheBaseDoesNotStopOtherChanges(t *testing.T) {
	before := gatedRepository("unrelated: ['{a,b', dns]\n", nil)
	after := gatedRepository("unrelated: ['{a,b', dns]\n", map[string]string{"README.md": "Fleet\n"})

	code, output := checkEdit(t, before, after)
	assert.Equal(t, 0, code, output)
	assert.Equal(t, 1, strings.Count(output, "of the base revision is skipped"), output)
	assert.NotContains(t, output, "after the merge")
}

func TestTheReportNamesAMisspelledKeyOfTheBase(t *testing.T) {
	before := map[string]string{config.FileName: "noRolout: true\nmaxMachine: 1\n", "pools/a.yaml": deliveredPool("a", "old")}
	after := gatedRepository("", nil)

	answer, err := pool.run(request{commitAndEdit(t, before, after), []string{"check", "--base-ref", "HEAD"}, nil})
	require.NoError(t, err)

	report := strings.Join(strings.Fields(string(answer.Stdout)), " ")
	assert.Equal(t, 0, answer.Code, "the repair must pass: %s", report)
	assert.Contains(t, report, "is not valid in the base revision, so its invalid settings (noRolout")
	assert.Contains(t, report, "maxMachine) were ignored")
	assert.Contains(t, report, `unknown key "noRolout": did you mean "noRollout"?`)
}

func TestTheReportSaysThatAnInvalidLimitOfTheBaseIsStrict(t *testing.T) {
	before := map[string]string{config.FileName: "maxMachines: many\n", "pools/a.yaml": deliveredPool("a", "old")}

	answer, err := pool.run(request{commitAndEdit(t, before, gatedRepository("", nil)), []string{"check", "--base-ref", "HEAD"}, nil})
	require.NoError(t, err)

	assert.Contains(t, string(answer.Stdout), "so maxMachines has its strictest value, 0.")
	assert.NotContains(t, string(answer.Stdout), "were ignored")
}

func TestInvalidSettingsInAFolderOfTheBaseAreSkipped(t *testing.T) {
	dir := writeFiles(t, map[string]string{
		"old/" + config.FileName: "noSuchSetting: 1\n",
		"old/a.yaml":             deliveredPool("a", "old"),
		"new/a.yaml":             deliveredPool("a", "old"),
	})

	answer, err := pool.run(request{dir, []string{"check", "-f", "new", "--base", "old", "--no-rollout"}, nil})
	require.NoError(t, err)
	assert.Equal(t, 0, answer.Code, "%s", answer.Stderr)
	assert.Contains(t, string(answer.Stderr), "is not valid in the base")
}

func TestARepairPassesAlthoughWarningsFail(t *testing.T) {
	tests := []struct {
		name, before, after string
		files               map[string]string
		wantCode            int
	}{
		{name: "a limit", before: "maxMachines: five", after: "maxMachines: 5"},
		{name: "a removed limit", before: "maxMachines: -1"},
		{name: "a boolean", before: "requireApproval: flase", after: "requireApproval: false"},
		{name: "a profile", before: "profile: relased", after: "profile: released"},
		{name: "a feature gate", before: "featureGates: {ClusterTopolgy: true}", after: "featureGates: {ClusterTopology: true}"},
		{name: "a list that is no YAML", before: "ignorePaths: [docs", after: "ignorePaths: [docs]"},
		{name: "a missing file of crds", before: "crds: [.crds.yaml]"},
		{name: "a valid limit", before: "maxMachines: 3", after: "maxMachines: 5", wantCode: 1},
		{name: "a valid limit beside a repair", before: "maxMachines: 3\nprofile: relased", after: "maxMachines: 5", wantCode: 1},
		{name: "a valid file of crds", before: "crds: [.crds.yaml]", files: map[string]string{".crds.yaml": savedCRD}, wantCode: 1},
	}
	for _, test := range tests {
		t.Run(test.name, func(t *testing.T) {
			before := gatedRepository("failOn: warning\n"+test.before+"\n", test.files)
			after := gatedRepository("failOn: warning\n"+test.after+"\n", test.files)

			code, output := checkEdit(t, before, after)
			assert.Equal(t, test.wantCode, code, output)

			after["pools/a.yaml"] = deliveredPool("a", "new")
			code, output = checkEdit(t, before, after)
			assert.Equal(t, 1, code, "with a rollout: %s", output)
		})
	}
}

func TestAChangeMayNameALookupFileThatOnlyCIHas(t *testing.T) {
	without := gatedRepository("", nil)
	with := gatedRepository("lookup: [.facts.yaml]\n", nil)

	code, output := checkEdit(t, without, with)
	assert.Equal(t, 0, code, output)

	code, output = checkEdit(t, with, without)
	assert.Equal(t, 0, code, "after the merge: %s", output)
}

func TestBlanksInAVariableOfTheBaseHideNoRollout(t *testing.T) {
	withVariable := func(line string) map[string]string {
		return gatedRepository("setFrom: [.variables]\n", map[string]string{".variables": line, "pools/a.yaml": deliveredPool("a", `"${T:=new}"`)})
	}

	code, output := checkEdit(t, withVariable("T = old\n"), withVariable("T=old\n"))
	assert.Equal(t, 0, code, output)

	code, output = checkEdit(t, withVariable("T = old\n"), withVariable("T=new\n"))
	assert.Equal(t, 1, code, output)
}
