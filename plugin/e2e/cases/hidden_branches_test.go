package cases

import (
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/textedit"
)

// hiddenRelease has one template, and takes its values from a wholly encrypted Secret.
func hiddenRelease(template string) map[string]string {
	files := randomRelease{defaults: map[string]any{"big": false}, inline: map[string]any{}}.files(encryptedFile)
	files["chart/templates/pool.yaml"] = template
	return files
}

func withFile(files map[string]string, name, text string) map[string]string {
	files = maps.Clone(files)
	files[name] = text
	return files
}

func poolWithBranches(hidden, shown string) string {
	return fmt.Sprintf(randomPool, "web", "{{ if .Values.big }}"+hidden+"{{ else }}"+shown+"{{ end }}")
}

// poolWithForms is a MachineDeployment unless hidden values make it a MachinePool.
func poolWithForms(hidden, shown string) string {
	other := textedit.First(fmt.Sprintf(randomPool, "web", hidden), "MachineDeployment", "MachinePool")
	return "{{ if .Values.big }}\n" + other + "{{ else }}\n" + fmt.Sprintf(randomPool, "web", shown) + "{{ end }}\n"
}

func TestApprovalCoversNoLaterEditOfAHiddenBranch(t *testing.T) {
	for name, template := range map[string]func(hidden, shown string) string{"field": poolWithBranches, "kind": poolWithForms} {
		for _, approved := range [][2]string{{"a", "y"}, {"b", "x"}, {"b", "y"}} {
			t.Run(fmt.Sprint(name, approved), func(t *testing.T) {
				t.Parallel()
				dir := commitAndEdit(t, hiddenRelease(template("a", "x")), hiddenRelease(template(approved[0], approved[1])))
				assert.Len(t, runGate(t, dir).errors(), 1, "the pool is all that needs an approval")

				approveAndEdit(t, dir, template("c", approved[1]))
			})
		}
	}
}

func TestApprovalCoversNoLaterEditAroundAStandIn(t *testing.T) {
	template := func(suffix string) string { return fmt.Sprintf(randomPool, "web", "{{ .Values.a }}"+suffix) }
	files := randomRelease{defaults: map[string]any{}, inline: map[string]any{}, secret: map[string]any{"a": "x"}}.files(encryptedValues)
	const name = "chart/templates/pool.yaml"
	approveAndEdit(t, commitAndEdit(t, withFile(files, name, template("1")), withFile(files, name, template("2"))), template("3"))
}

// approveAndEdit expects an approval of the pool to pass the gate until the template is replaced.
func approveAndEdit(t *testing.T, dir, template string) {
	answer, err := pool.run(request{dir, []string{"approve", "-f", ".", "--base-ref", "HEAD", "--reason", "planned", "web"}, nil})
	require.NoError(t, err)
	require.Zero(t, answer.Code, "%s", answer.Stderr)
	require.Empty(t, runGate(t, dir).errors())

	require.NoError(t, os.WriteFile(filepath.Join(dir, "chart/templates/pool.yaml"), []byte(template), 0o600))
	assert.Equal(t, 1, runGate(t, dir).code)
}

func TestOtherFormOfAPool(t *testing.T) {
	before := poolWithForms("a", "x")
	scaled := strings.ReplaceAll(before, "replicas: 3", "replicas: 4")
	assert.Empty(t, runGate(t, commitAndEdit(t, hiddenRelease(before), hiddenRelease(scaled))).errors())

	// Only the form that is rendered has no machines.
	empty := func(text string) string {
		i := strings.LastIndex(text, "replicas: 3")
		return text[:i] + strings.Replace(text[i:], "replicas: 3", "replicas: 0", 1)
	}
	assert.Equal(t, 1, runGate(t, commitAndEdit(t, hiddenRelease(empty(before)), hiddenRelease(empty(poolWithForms("b", "x"))))).code)
}

func TestHiddenBranchOfAnotherPool(t *testing.T) {
	jobs := fmt.Sprintf(randomPool, "jobs", "a")
	report := runGate(t, commitAndEdit(t, hiddenRelease(poolWithBranches("a", "x")+jobs), hiddenRelease(poolWithBranches("b", "x")+jobs)))
	require.Len(t, report.errors(), 1)
	assert.Contains(t, report.errors()[0]["message"], "web")
}

func TestPoolThatExistsForCertain(t *testing.T) {
	always := fmt.Sprintf(randomPool, "web", "a")
	perhaps := "{{ if not .Values.big }}\n" + always + "{{ end }}\n"
	assert.Empty(t, runGate(t, commitAndEdit(t, hiddenRelease(perhaps), hiddenRelease(always))).errors())
	assert.Equal(t, 1, runGate(t, commitAndEdit(t, hiddenRelease(always), hiddenRelease(perhaps))).code)
}

func TestMachineKindsInHiddenBranches(t *testing.T) {
	const farm = "apiVersion: example.com/v1\nkind: Farm\nmetadata: {name: web}\nspec:\n  size: small\n"
	plain := hiddenRelease(farm + "  zone: {{ .Values.zone }}\n")
	guarded := hiddenRelease("{{ if .Values.big }}\n" + farm + "{{ end }}\n")
	lookedUp := hiddenRelease(farm + `  zone: {{ dig "data" "zone" "none" (lookup "v1" "ConfigMap" "fleet" "site") }}` + "\n")
	failing := hiddenRelease(farm + "  zone: {{ .Values.zone | b64dec | fail }}\n")
	edited := func(files map[string]string, name, old, changed string) [2]map[string]string {
		require.Contains(t, files[name], old)
		return [2]map[string]string{files, withFile(files, name, strings.Replace(files[name], old, changed, 1))}
	}
	for name, sides := range map[string][2]map[string]string{
		"an object that was not rendered":      edited(guarded, "chart/templates/pool.yaml", "small", "large"),
		"new ciphertext":                       edited(plain, "live/values.yaml", "iv:aXY=", "iv:bmV3"),
		"new ciphertext, and a hidden object":  edited(guarded, "live/values.yaml", "iv:aXY=", "iv:bmV3"),
		"any change with an unanswered lookup": edited(lookedUp, "chart/values.yaml", "false", "true"),
		"a chart that does not render":         edited(failing, "chart/templates/pool.yaml", "small", "large"),
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			for kind, code := range map[string]int{"Farm.example.com": 1, "Barn.example.com": 0} {
				const settings = ".rollout-pin.yaml"
				text := "machineKinds: [" + kind + "]\n"
				report := runGate(t, commitAndEdit(t, withFile(sides[0], settings, text), withFile(sides[1], settings, text)))
				assert.Equal(t, code, report.code, "%s: %v", kind, report.errors())
			}
		})
	}
}
