package fn

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/phrase"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/realtest"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/fixture"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/program"
)

// kustomizeRun is what one build did.
type kustomizeRun struct {
	failed         bool
	stdout, stderr string
}

// buildWith runs the real kustomize over a copy of an example of gitops/kustomize,
// with our program in PATH and the cluster's version replaced.
func buildWith(t *testing.T, example, version string, edit func(dir string), flags ...string) kustomizeRun {
	t.Helper()
	kustomize := realtest.Kustomize(t)
	dir := t.TempDir()
	require.NoError(t, os.CopyFS(dir, os.DirFS(filepath.Join("../../..", "gitops", "kustomize"))))
	rewrite(t, filepath.Join(dir, "cluster", "cluster.yaml"), "v1.32.1", version)
	if edit != nil {
		edit(dir)
	}
	cmd := exec.Command(kustomize, append([]string{"build", filepath.Join(dir, example)}, flags...)...)
	cmd.Env = append(os.Environ(), "PATH="+program.InPath(t)+string(os.PathListSeparator)+os.Getenv("PATH"), "KUBECONFIG="+filepath.Join(dir, "none"), "HOME="+dir)
	var stdout, stderr strings.Builder
	cmd.Stdout, cmd.Stderr = &stdout, &stderr
	err := cmd.Run()
	return kustomizeRun{err != nil, stdout.String(), stderr.String()}
}

func rewrite(t *testing.T, file, old, text string) {
	t.Helper()
	data, err := os.ReadFile(file)
	require.NoError(t, err)
	require.Contains(t, string(data), old)
	require.NoError(t, os.WriteFile(file, []byte(strings.Replace(string(data), old, text, 1)), 0o644))
}

var withExec = []string{"--enable-alpha-plugins", "--enable-exec"}

const (
	goodVersion = "v1.32.1"
	badVersion  = "1.32"
)

// matrixRow is one way to wire the function and what kustomize makes of it.
type matrixRow struct {
	Wiring, Input, Flags string
	// Want is "passes", "fails" or "passes unchecked"; Note says why.
	Want, Note string

	example, version string
	flags            []string
	edit             func(dir string)
	stderr           string
}

// matrix lists the ways to wire the function; TestIntegrationKustomizeMatrix runs each row.
func matrix(t *testing.T) []matrixRow {
	echo := func(dir string) {
		rewrite(t, filepath.Join(dir, "validator", "rollout-pin.yaml"), "emit: none", "emit: items")
	}
	none := func(dir string) {
		rewrite(t, filepath.Join(dir, "transformer", "rollout-pin.yaml"), "emit: items\n  stamp: true", "emit: none")
	}
	missing := func(dir string) {
		rewrite(t, filepath.Join(dir, "validator", "rollout-pin.yaml"), "path: kubectl-rollout_pin", "path: kubectl-rollout_absent")
	}
	alpha := []string{"--enable-alpha-plugins"}
	return []matrixRow{
		{"`validators:`, `emit: none`", "good", "both", "passes", "recommended", "validator", goodVersion, withExec, nil, ""},
		{"`validators:`, `emit: none`", "bad", "both", "fails", "the finding is printed", "validator", badVersion, withExec, nil, "error topology/version-syntax Cluster clusters/prod"},
		{"`validators:`, `emit: none`", "bad", "no `--enable-exec`", "fails", "fails closed, with a confusing message", "validator", badVersion, alpha, nil, ""},
		{"`validators:`, `emit: none`", "bad", "none", "fails", "fails closed", "validator", badVersion, nil, nil, "external plugins disabled"},
		{"`validators:`, `emit: none`", "good", "both, program missing", "fails", "fails closed", "validator", goodVersion, withExec, missing, ""},
		{"`validators:`, `emit: items`", "good", "both", "fails", "kustomize treats returned items as modified", "validator", goodVersion, withExec, echo, "modify the resource map"},
		{"`transformers:`, `emit: items`, `stamp: true`", "good", "both", "passes", "items are stamped", "transformer", goodVersion, withExec, nil, ""},
		{"`transformers:`, `emit: items`, `stamp: true`", "bad", "both", "fails", "the finding is printed", "transformer", badVersion, withExec, nil, "error topology/version-syntax Cluster clusters/prod"},
		{"`transformers:`, `emit: items`, `stamp: true`", "bad", "no `--enable-exec`", "passes unchecked", "**silently skipped**: look for the stamp", "transformer", badVersion, alpha, nil, ""},
		{"`transformers:`, `emit: items`, `stamp: true`", "bad", "none", "fails", "fails closed", "transformer", badVersion, nil, nil, "external plugins disabled"},
		{"`transformers:`, `emit: none`", "good", "both", "passes unchecked", "**every object is deleted** from the output", "transformer", goodVersion, withExec, none, ""},
	}
}

func TestIntegrationKustomizeMatrix(t *testing.T) {
	for _, row := range matrix(t) {
		t.Run(fmt.Sprintf("%s/%s/%s", row.Wiring, row.Input, row.Flags), func(t *testing.T) {
			run := buildWith(t, row.example, row.version, row.edit, row.flags...)
			require.Equal(t, row.Want == "fails", run.failed, "%s\n%s\n%s", row.Note, run.stdout, run.stderr)
			require.Contains(t, run.stderr, row.stderr)
			stamped := strings.Contains(run.stdout, stampKey)
			require.Equal(t, row.example == "transformer" && row.Want == "passes", stamped, run.stdout)
			if row.Want == "passes" {
				require.Contains(t, run.stdout, "name: prod")
			}
		})
	}
}

// TestIntegrationKustomizeComponentMissesPatches shows why docs/kustomize.md rules out a Component.
func TestIntegrationKustomizeComponentMissesPatches(t *testing.T) {
	const patched = `-- validator/kustomization.yaml --
resources: [../cluster]
patches:
- target: {kind: Cluster}
  patch: '- {op: replace, path: /spec/topology/version, value: "` + badVersion + `"}'
`
	outermost := buildWith(t, "validator", goodVersion, func(dir string) {
		fixture.Unpack(t, dir, patched+"validators: [rollout-pin.yaml]\n")
	}, withExec...)
	require.True(t, outermost.failed, outermost.stderr)
	require.Contains(t, outermost.stderr, "error topology/version-syntax")

	component := buildWith(t, "validator", goodVersion, func(dir string) {
		fixture.Unpack(t, dir, patched+`components: [../component]
-- component/kustomization.yaml --
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
validators: [rollout-pin.yaml]
`)
		// The function gives a verdict only with a base.
		require.NoError(t, os.WriteFile(filepath.Join(dir, "component", "base.yaml"), []byte(fixture.Read(t, filepath.Join(dir, "cluster", "cluster.yaml"))), 0o644))
		rewrite(t, filepath.Join(dir, "validator", "rollout-pin.yaml"), "emit: none", "emit: none\n  base: {files: [base.yaml]}")
		require.NoError(t, os.Rename(filepath.Join(dir, "validator", "rollout-pin.yaml"), filepath.Join(dir, "component", "rollout-pin.yaml")))
	}, withExec...)
	require.False(t, component.failed, component.stderr)
	require.Contains(t, component.stderr, phrase.Verdict, "the function ran")
	require.Contains(t, component.stdout, `version: "`+badVersion+`"`)
}

// TestIntegrationKustomizeHandsDaysOver accepts a finding until a day, which kustomize writes as a time.
func TestIntegrationKustomizeHandsDaysOver(t *testing.T) {
	run := buildWith(t, "validator", badVersion, func(dir string) {
		rewrite(t, filepath.Join(dir, "validator", "rollout-pin.yaml"), "emit: none", "emit: none\n  ignore: [{rule: topology/version-syntax, reason: agreed, until: 2999-12-31}]")
	}, withExec...)
	require.False(t, run.failed, run.stderr)
}

// TestIntegrationKustomizeGroups builds the example of each group as it is, and with a fault.
func TestIntegrationKustomizeGroups(t *testing.T) {
	for _, c := range []struct{ group, example, file, old, fault, passing, failing string }{
		{"topology", "gate", "../cluster/cluster.yaml", goodVersion, "v1.30.0", "", "error topology/version-downgrade"},
		{"machinepool", "gate", "pools.yaml", `min-size: "1"`, `min-size: "9"`, "", "error machinepool/autoscaling-annotations"},
		{"nodepool", "gate", "pools.yaml", "4.18.5", "4.18.6", "", "error rollout/not-allowed NodePool clusters/workers"},
		{"render", "render", "node-config.yaml", "110", "250", "", "error render/missing-bump ConfigMap clusters/node-config"},
		{"explain", "explain", "dump.yaml", "name: user-data-workers-c", "name: user-data-workers-0", "secret NodePool clusters/workers: token-workers-c3481e6f kept", "error nodepool/user-data-missing"},
		{"lint", "lint", "module/main.tf", `output "health"`, `output "healthy"`, "", "error output/health ConfigMap/pool-module/main.tf"},
	} {
		t.Run(c.group, func(t *testing.T) {
			run := buildWith(t, c.example, goodVersion, nil, withExec...)
			require.False(t, run.failed, run.stderr)
			require.Contains(t, run.stderr, c.passing)
			require.NotContains(t, run.stdout, "pool-module")
			run = buildWith(t, c.example, goodVersion, func(dir string) { rewrite(t, filepath.Join(dir, c.example, c.file), c.old, c.fault) }, withExec...)
			require.True(t, run.failed, run.stderr)
			require.Contains(t, run.stderr, c.failing)
		})
	}
}

// TestIntegrationKustomizePipe is the third wiring: the finished stream, after all names are
// resolved.
func TestIntegrationKustomizePipe(t *testing.T) {
	for version, failed := range map[string]bool{goodVersion: false, badVersion: true} {
		run := buildWith(t, "cluster", version, nil)
		require.False(t, run.failed, run.stderr)
		cmd := exec.Command(filepath.Join(program.InPath(t), "kubectl-rollout_pin"), "check", "--base", "none", "-f", "-")
		cmd.Stdin = strings.NewReader(run.stdout)
		cmd.Env = append(os.Environ(), "KUBECONFIG="+filepath.Join(t.TempDir(), "none"))
		out, err := cmd.CombinedOutput()
		require.Equal(t, failed, err != nil, string(out))
	}
}

// BenchmarkKustomizeBuild compares a build of 300 resources without and with the
// validator, in one run.
func BenchmarkKustomizeBuild(b *testing.B) {
	kustomize := realtest.Kustomize(b)
	dir := b.TempDir()
	require.NoError(b, os.CopyFS(dir, os.DirFS(filepath.Join("../../..", "gitops", "kustomize"))))
	var many strings.Builder
	for i := range 300 {
		fmt.Fprintf(&many, "---\napiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: c-%d\ndata:\n  a: b\n", i)
	}
	file := filepath.Join(dir, "cluster", "cluster.yaml")
	old, err := os.ReadFile(file)
	require.NoError(b, err)
	require.NoError(b, os.WriteFile(file, append(old, []byte(many.String())...), 0o644))
	self, err := os.Executable()
	require.NoError(b, err)
	require.NoError(b, os.Symlink(self, filepath.Join(dir, "kubectl-rollout_pin")))
	for _, example := range []string{"cluster", "validator"} {
		b.Run(example, func(b *testing.B) {
			for b.Loop() {
				cmd := exec.Command(kustomize, append([]string{"build", filepath.Join(dir, example)}, withExec...)...)
				cmd.Env = append(os.Environ(), "PATH="+dir, "KUBECONFIG="+dir+"/none", "HOME="+dir)
				if out, err := cmd.CombinedOutput(); err != nil {
					b.Fatal(string(out))
				}
			}
		})
	}
}
