package fn

import (
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"golang.org/x/tools/txtar"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/phrase"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/realtest"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/program"
)

var findingLine = regexp.MustCompile(`(?m)^(error|warning|info) (\S+) `)

// TestIntegrationFunctionEqualsCheckOfTheBuild runs the function inside the real kustomize, where it
// sees unfinished names, and check on what that build prints.
func TestIntegrationFunctionEqualsCheckOfTheBuild(t *testing.T) {
	kustomize, bin := realtest.Kustomize(t), program.InPath(t)
	fixture, err := txtar.ParseFile("testdata/final-names.txtar")
	require.NoError(t, err)
	const references = "components: [../references]\n"
	overlays := map[string]string{
		"generators":    references,
		"prefix":        references + "namePrefix: prod-\n",
		"namespace":     references + "namespace: other\n",
		"all":           references + "namePrefix: prod-\nnameSuffix: -eu\nnamespace: other\n",
		"no references": "nameSuffix: -eu\n",
	}
	edits := []struct{ name, old, text, rule string }{
		{"unchanged", "", "", ""},
		{"skew", "version: v1.33.4 # workers", "version: v1.34.1", "rollout/plain-skew"},
		{"generated secret", "motd=hello", "motd=welcome", "rollout/not-allowed"},
	}
	for name, overlay := range overlays {
		for _, edit := range edits {
			t.Run(name+"/"+edit.name, func(t *testing.T) {
				t.Parallel()
				dir := t.TempDir()
				write := func(name, content string) {
					require.NoError(t, os.MkdirAll(filepath.Dir(filepath.Join(dir, name)), 0o755))
					require.NoError(t, os.WriteFile(filepath.Join(dir, name), []byte(content), 0o644))
				}
				build := func(kustomization string) (stdout, stderr string, err error) {
					write("overlay/kustomization.yaml", "resources: [../base]\n"+kustomization)
					cmd := exec.Command(kustomize, append([]string{"build", filepath.Join(dir, "overlay")}, withExec...)...)
					cmd.Env = append(os.Environ(), "PATH="+bin)
					var errOut strings.Builder
					cmd.Stderr = &errOut
					out, err := cmd.Output()
					return string(out), errOut.String(), err
				}
				for _, f := range fixture.Files {
					write(f.Name, string(f.Data))
				}
				previous, stderr, err := build(overlay)
				require.NoError(t, err, stderr)
				write("overlay/previous.yaml", previous)
				for _, f := range fixture.Files {
					write(f.Name, strings.Replace(string(f.Data), edit.old, edit.text, 1))
				}
				built, stderr, err := build(overlay)
				require.NoError(t, err, stderr)

				args := []string{"check", "-f", "-", "--base", filepath.Join(dir, "overlay", "previous.yaml"), "--no-rollout", "--prune"}
				page := program.RunWithInput(t, built, args...)
				report := program.RunWithInput(t, built, append(args, "-o", "json")...)
				var checked struct {
					Findings []struct{ Severity, Rule, Message string }
				}
				require.NoError(t, json.Unmarshal([]byte(report.Stdout), &checked))
				var want, got []string
				for _, f := range checked.Findings {
					want = append(want, fmt.Sprint(f.Severity, " ", f.Rule))
				}

				_, stderr, err = build(overlay + "validators: [rollout-pin.yaml]\n")
				for _, match := range findingLine.FindAllStringSubmatch(stderr, -1) {
					got = append(got, match[1]+" "+match[2])
				}
				assert.ElementsMatch(t, want, got, stderr)
				assert.Equal(t, page.Code != 0, err != nil, stderr)
				verdict, _, _ := strings.Cut(stderr, "\n")
				assert.Contains(t, verdict, phrase.Verdict)
				assert.Contains(t, strings.Join(strings.Fields(page.Stdout), " "), verdict)
				if strings.Contains(overlay, references) {
					assert.Equal(t, edit.rule != "", err != nil, stderr)
					assert.Contains(t, stderr, edit.rule)
					assert.Equal(t, edit.rule != "", strings.Contains(stderr, "\n  fix: "), stderr)
				}
			})
		}
	}
}
