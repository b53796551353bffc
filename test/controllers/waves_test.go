package controllers

import (
	"bytes"
	"context"
	"flag"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/yaml"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/waittest"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin"
)

var running = flag.Int("running", 3, "how many of the 30 Clusters of the page on waves have machines; a multiple of 3")

const (
	fleetSize = 30
	waveSize  = 10
)

// TestMain lets the test binary stand in for kubectl with the plugin, for the page's commands.
func TestMain(m *testing.M) {
	if filepath.Base(os.Args[0]) == "kubectl" {
		os.Exit(plugin.Main(context.Background(), os.Args[1:], os.Stdin, os.Stdout, os.Stderr))
	}
	m.Run()
}

// fleet is a repository of Clusters. The test syncs it in place of a GitOps tool.
type fleet struct {
	*world
	dir, bin string
	// live are the Clusters that are applied, the same number of each wave.
	live []string
}

// commandsOfSteps gives the commands of each numbered section, without their output.
func commandsOfSteps(page string) []string {
	command := regexp.MustCompile(`(?m)^(?:\$ (.*\n)|(kubectl .*\n))`)
	numbered := regexp.MustCompile(`^\d+\. `)
	var steps []string
	for _, section := range strings.Split(page, "\n## ")[1:] {
		if !numbered.MatchString(section) {
			continue
		}
		var script strings.Builder
		for _, m := range command.FindAllStringSubmatch(section, -1) {
			script.WriteString(m[1] + m[2])
		}
		steps = append(steps, script.String())
	}
	return steps
}

// testWaves runs the commands of docs/waves.md.
func (p *plane) testWaves(t *testing.T) {
	t.Parallel()
	page, err := os.ReadFile("../../docs/waves.md")
	require.NoError(t, err)
	blocks := commandsOfSteps(string(page))
	require.Len(t, blocks, 4)
	copyClass, moveWave, waitForWave, removeClass := blocks[0], blocks[1], blocks[2], blocks[3]
	_, moveWave, _ = strings.Cut(moveWave, "\n") // the line that names the wave
	const change = `sed -i 's|/node:|/hardened-node:|' classes/`
	const merge = "branch=$(git branch --show-current); git switch main; git merge $branch"

	f, names := p.newFleet(t)
	f.sync(t)
	f.settle(t)

	refused := f.shell(t, change+"general.yaml; ! kubectl rollout-pin check -f . --base-ref main -o json; git checkout -q .")
	require.Regexp(t, `"rule": "rollout/too-many",[^}]*"message": "[^"]*\b30\b`, refused)
	require.Contains(t, refused, "docs/waves.md")

	f.shell(t, copyClass+merge)
	f.sync(t)
	for wave := range slices.Chunk(names, waveSize) {
		before := f.machines(t.Context())
		files := "clusters/" + strings.Join(wave, ".yaml clusters/") + ".yaml"
		previous := strings.TrimSpace(f.shell(t, "git rev-parse main"))
		f.shell(t, fmt.Sprintf("wave=%q\n%s%s", files, moveWave, merge))
		live := slices.DeleteFunc(slices.Clone(wave), func(name string) bool { return !slices.Contains(f.live, name) })
		script := func(ctx context.Context, argv []string, _ io.Reader, out, _ io.Writer) int {
			cmd := f.command(ctx, fmt.Sprintf("previous=%s; exec %s -l live --interval 200ms %s", previous, strings.TrimSpace(waitForWave), strings.Join(argv[1:], " ")))
			cmd.Stdout, cmd.Stderr = out, out
			_ = cmd.Run() // the exit code tells
			return cmd.ProcessState.ExitCode()
		}
		run := waittest.Start(t, script, &waittest.Cluster{URL: f.server, Transport: f.memory, Lockstep: true})
		require.True(t, run.Running(), "the commit is not applied:\n%s", run.Output())
		f.sync(t)
		require.True(t, run.Running(), "no controller has acted:\n%s", run.Output())
		f.until(t, func() bool { return !run.Running() })
		run.Exits(0)
		for pool, answer := range became(before, f.machines(t.Context())) {
			want := rollout.No
			if slices.Contains(live, strings.TrimPrefix(pool, "MachineDeployment/")) {
				want = rollout.Yes
			}
			require.Equal(t, want, answer, pool)
		}
	}
	require.NotContains(t, f.shell(t, "cat clusters/*"), "name: general\n")
	f.shell(t, removeClass)
}

// newFleet makes Clusters with one worker each, whose pool is named after its Cluster.
func (p *plane) newFleet(t *testing.T) (*fleet, []string) {
	f := &fleet{dir: t.TempDir(), bin: t.TempDir()}
	var names []string
	for i := range fleetSize {
		names = append(names, fmt.Sprintf("shop-%02d", i+1))
		if i%waveSize < *running*waveSize/fleetSize {
			f.live = append(f.live, names[i])
		}
	}
	f.world = p.world(t, f.live...)
	self, err := os.Executable()
	require.NoError(t, err)
	require.NoError(t, os.Symlink(self, filepath.Join(f.bin, "kubectl")))
	f.shell(t, "git init -b main; mkdir classes clusters templates; printf 'requireApproval: true\nmaxMachines: 10\n' > .rollout-pin.yaml")
	save := func(file string, o *unstructured.Unstructured) {
		o.SetNamespace(f.namespace)
		text, err := yaml.Marshal(o.Object)
		require.NoError(t, err)
		require.NoError(t, os.WriteFile(filepath.Join(f.dir, file+".yaml"), text, 0o600))
	}
	for _, o := range complete(decode(t, []byte(managed(t)))) {
		switch o.GetKind() {
		case "ClusterClass":
			save("classes/general", o)
		case "Cluster":
			for _, name := range names {
				o.SetName(name)
				if o.SetLabels(nil); slices.Contains(f.live, name) {
					o.SetLabels(map[string]string{"live": "true"})
				}
				put(o.Object, strings.Split(workers, "."), []any{map[string]any{"class": "default-worker", "name": name, "replicas": 1}})
				save("clusters/"+name, o)
			}
		default:
			save("templates/"+o.GetKind()+"-"+o.GetName(), o)
		}
	}
	f.shell(t, "git add -A; git commit -m fleet")
	return f, names
}

// sync applies the work tree.
func (f *fleet) sync(t *testing.T) {
	t.Helper()
	var objects []*unstructured.Unstructured
	for _, folder := range []string{"templates", "classes", "clusters"} {
		for _, o := range readFolder(t, filepath.Join(f.dir, folder)) {
			if folder != "clusters" || slices.Contains(f.live, o.GetName()) {
				objects = append(objects, o)
			}
		}
	}
	require.NoError(t, f.apply(t.Context(), objects))
}

func (f *fleet) command(ctx context.Context, script string) *exec.Cmd {
	cmd := exec.CommandContext(ctx, "bash", "-euc", script)
	cmd.Dir = f.dir
	cmd.Env = append(os.Environ(), "PATH="+f.bin+":"+os.Getenv("PATH"),
		"GIT_AUTHOR_NAME=test", "GIT_AUTHOR_EMAIL=test@example.com", "GIT_COMMITTER_NAME=test", "GIT_COMMITTER_EMAIL=test@example.com")
	return cmd
}

// shell returns the standard output of commands that must succeed.
func (f *fleet) shell(t *testing.T, script string) string {
	t.Helper()
	var out, errOut bytes.Buffer
	cmd := f.command(t.Context(), script)
	cmd.Stdout, cmd.Stderr = &out, &errOut
	require.NoError(t, cmd.Run(), "%s\n%s%s", script, &out, &errOut)
	return out.String()
}
