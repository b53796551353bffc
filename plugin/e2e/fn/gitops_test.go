package fn

import (
	"bytes"
	"errors"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"go.yaml.in/yaml/v3"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/realtest"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/fixture"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/program"
)

func manifests(t *testing.T, parts ...string) []map[string]any {
	t.Helper()
	data, err := os.ReadFile(filepath.Join(append([]string{"../../..", "gitops"}, parts...)...))
	require.NoError(t, err)
	var out []map[string]any
	dec := yaml.NewDecoder(bytes.NewReader(data))
	for {
		var doc map[string]any
		err := dec.Decode(&doc)
		if errors.Is(err, io.EOF) {
			return out
		}
		require.NoError(t, err)
		out = append(out, doc)
	}
}

// at follows keys and list indexes.
func at(v any, path ...any) any {
	for _, p := range path {
		switch key := p.(type) {
		case string:
			m, _ := v.(map[string]any)
			v = m[key]
		case int:
			list, _ := v.([]any)
			if key >= len(list) {
				return nil
			}
			v = list[key]
		}
	}
	return v
}

// TestIntegrationConfigManagementPlugin runs the generate script as Argo CD does.
func TestIntegrationConfigManagementPlugin(t *testing.T) {
	kustomize := realtest.Kustomize(t)
	plugin := manifests(t, "argocd", "cmp", "plugin.yaml")[0]
	script, _ := at(plugin, "spec", "generate", "args", 0).(string)
	require.NotEmpty(t, script)
	for _, shell := range []string{"sh", "bash"} {
		for version, want := range map[string]bool{goodVersion: true, badVersion: false} {
			t.Run(shell+"/"+version, func(t *testing.T) {
				dir := t.TempDir()
				require.NoError(t, os.CopyFS(dir, os.DirFS(filepath.Join("../../..", "gitops", "kustomize", "cluster"))))
				fixture.Unpack(t, dir, "-- .rollout-pin-base --\n"+fixture.Read(t, filepath.Join(dir, "cluster.yaml")))
				rewrite(t, filepath.Join(dir, "cluster.yaml"), goodVersion, version)
				cmd := exec.Command(realtest.Program(t, shell), "-c", script)
				cmd.Dir = dir
				cmd.Env = append(os.Environ(), "TMPDIR="+dir, "KUBECONFIG="+dir+"/none",
					"PATH="+strings.Join([]string{program.InPath(t), filepath.Dir(kustomize), os.Getenv("PATH")}, string(os.PathListSeparator)))
				var stdout, stderr bytes.Buffer
				cmd.Stdout, cmd.Stderr = &stdout, &stderr
				err := cmd.Run()
				require.Equal(t, want, err == nil, stderr.String())
				if !want {
					require.Empty(t, stdout.String())
					require.Contains(t, stderr.String(), "topology/version-syntax")
					return
				}
				var doc map[string]any
				require.NoError(t, yaml.Unmarshal(stdout.Bytes(), &doc), "only manifests on standard output")
				require.Equal(t, "Cluster", doc["kind"])
			})
		}
	}
}

// This starts without any file of the plugin, and does what each failure advises.
func TestIntegrationConfigManagementPluginAsAGate(t *testing.T) {
	searchPath := strings.Join([]string{program.InPath(t), filepath.Dir(realtest.Kustomize(t)), os.Getenv("PATH")}, string(os.PathListSeparator))
	generate, _ := at(manifests(t, "argocd", "cmp", "plugin.yaml")[0], "spec", "generate", "args", 0).(string)
	guide := fixture.Read(t, "../../../docs/guides/argocd.md")
	pools := fixture.Read(t, "../../../gitops/kustomize/gate/pools.yaml")
	nodePool, _, _ := strings.Cut(pools, "---")
	other := strings.Replace(nodePool, "name: workers", "name: other", 1)

	for name, changed := range map[string]string{
		"a rollout":      strings.Replace(nodePool, "4.18.5", "4.18.6", 1) + "---\n" + other,
		"a removed pool": other,
	} {
		t.Run(name, func(t *testing.T) {
			repository := t.TempDir()
			dir := filepath.Join(repository, "clusters")
			shell := func(script string, wantCode int) string {
				cmd := exec.Command(realtest.Program(t, "sh"), "-c", script)
				cmd.Dir, cmd.Env = dir, append(os.Environ(), "PATH="+searchPath)
				out, _ := cmd.CombinedOutput()
				require.Equal(t, wantCode, cmd.ProcessState.ExitCode(), "%s", out)
				return string(out)
			}
			fixture.Unpack(t, dir, "-- kustomization.yaml --\nresources:\n- pools.yaml\n-- pools.yaml --\n"+nodePool+"---\n"+other)
			fixture.CommitOnMain(t, repository)
			advised := func(failure, start string) string {
				line := regexp.MustCompile(`(?m)^  (` + regexp.QuoteMeta(start) + `.*)`).FindStringSubmatch(failure)
				require.NotNil(t, line, failure)
				assert.Contains(t, guide, line[1])
				return strings.NewReplacer("kubectl rollout-pin", "kubectl-rollout_pin", "WHY", "patch release").Replace(line[1])
			}
			shell(advised(shell(generate, 2), "kustomize build . >"), 0)
			shell(generate, 0)

			fixture.Unpack(t, dir, "-- pools.yaml --\n"+changed)
			shell(strings.Replace(generate, "--no-rollout", "--no-rollout=false", 1), 0)
			failure := shell(generate, 1)
			require.Contains(t, failure, "rollout/not-allowed")

			fixture.Unpack(t, dir, "-- .rollout-pin.yaml --\n"+advised(failure, "approvalsDir:")+"\n")
			require.NotContains(t, shell(generate, 1), "approvalsDir")
			shell(advised(failure, "kustomize build . |"), 0)
			require.NoError(t, os.RemoveAll(filepath.Join(repository, ".git"))) // The sidecar need not get it.
			shell(generate, 0)
		})
	}
}
