package cli

import (
	"context"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/phrase"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/realtest"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/fixture"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/program"
)

// completionProgram is the name under which kubectl asks a plugin for completions.
const completionProgram = "kubectl_complete-rollout_pin"

// complete runs the plugin under a name and returns what it prints.
func complete(t *testing.T, argv0 string, args ...string) string {
	t.Helper()
	var out, errOut strings.Builder
	code := plugin.Main(context.Background(), append([]string{argv0}, args...), strings.NewReader(""), &out, &errOut)
	require.Zero(t, code, errOut.String())
	return out.String()
}

func TestCompletionByName(t *testing.T) {
	t.Setenv("KUBECONFIG", filepath.Join(t.TempDir(), "none"))
	out := complete(t, "/some/bin/kubectl_complete-rollout_pin", "ex")
	require.Contains(t, out, "explain\t")
	require.Contains(t, out, ":4")
	require.Contains(t, complete(t, "kubectl_complete-rollout_pin", "rules", "explain", "render/m"), "render/missing-bump")
	require.Contains(t, complete(t, "kubectl_complete-rollout_pin", "explain", "--operator-"), "--operator-generation")
}

func TestCompletionOfPoolsAndContexts(t *testing.T) {
	dir := t.TempDir()
	t.Setenv("KUBECONFIG", filepath.Join(dir, "config"))
	require.NoError(t, os.WriteFile(filepath.Join(dir, "config"), []byte("apiVersion: v1\nkind: Config\ncontexts:\n- {name: blue, context: {}}\n- {name: green, context: {}}\n"), 0o600))
	pools := filepath.Join(dir, "pools.yaml")
	require.NoError(t, os.WriteFile(pools, []byte("apiVersion: hypershift.openshift.io/v1beta1\nkind: NodePool\nmetadata: {name: workers, namespace: clusters}\n---\napiVersion: v1\nkind: Secret\nmetadata: {name: other}\n"), 0o600))
	require.Equal(t, "workers", strings.Fields(complete(t, "x", "__complete", "explain", "-f", pools, ""))[0])
	require.Equal(t, []string{"blue", "green"}, strings.Fields(complete(t, "x", "__complete", "explain", "--context", ""))[:2])
	// No cluster answers: nothing is offered, and nothing is said.
	require.Equal(t, []string{":4"}, strings.Fields(complete(t, "x", "__complete", "explain", "-n", ""))[:1])
}

func TestCompletionOfKindsAndNames(t *testing.T) {
	t.Setenv("KUBECONFIG", filepath.Join(t.TempDir(), "none"))
	for _, c := range []struct {
		typed     []string
		offers    []string
		directive string
	}{
		{[]string{"sh"}, []string{"shop-cp", "shop-search", "shop-spot", "shop-web"}, ":4"},
		{[]string{"m"}, []string{"migrated", "mystery", "md/", "mp/", "machine/"}, ":6"},
		{[]string{"no"}, []string{"node/"}, ":6"},
		{[]string{"node/ip-10-0-1-"}, []string{"node/ip-10-0-1-17"}, ":4"},
		{[]string{"nodes", "gpu"}, []string{"gpu-7d9f4-a", "gpu-7d9f4-b"}, ":4"},
		{[]string{"machine/shop-web-7"}, []string{"machine/shop-web-7d9fk-q5nwz"}, ":4"},
		{[]string{"k"}, []string{"kiosk", "kcp/"}, ":6"},
		{[]string{"kcp/"}, []string{"kcp/pay-cp", "kcp/shop-cp"}, ":4"},
		{[]string{"machinedeployments/shop"}, []string{"machinedeployments/shop-search", "machinedeployments/shop-spot", "machinedeployments/shop-web"}, ":4"},
		{[]string{"cluster/"}, []string{"cluster/old", "cluster/pay", "cluster/shop"}, ":4"},
		{[]string{"np/g"}, []string{"np/general", "np/gpu"}, ":4"},
		{[]string{"mp", ""}, []string{"pay-burst"}, ":4"},
		{[]string{"md/shop-web", "md/shop-"}, []string{"md/shop-search", "md/shop-spot"}, ":4"},
		{[]string{"elsewhere/"}, nil, ":4"},
	} {
		out := strings.Fields(complete(t, "x", append([]string{"__complete", "explain", "--demo"}, c.typed...)...))
		require.Equal(t, append(c.offers, c.directive), out[:min(len(out), len(c.offers)+1)], c.typed)
	}
}

func TestCompletionOfLivePools(t *testing.T) {
	s := fixture.ClusterAPIServer(t)
	t.Setenv("KUBECONFIG", s.Kubeconfig(t, "", "east"))
	require.Equal(t, []string{"md/shop-md-0", ":4"}, strings.Fields(complete(t, "x", "__complete", "explain", "md/"))[:2])
	require.Equal(t, []string{"shop-cp", "shop-md-0", ":4"}, strings.Fields(complete(t, "x", "__complete", "explain", "s"))[:3])
	for _, r := range s.Requests() {
		require.NotContains(t, r, "secrets")
	}
}

func TestCompletionOfFlagValues(t *testing.T) {
	t.Setenv("KUBECONFIG", filepath.Join(t.TempDir(), "config"))
	kubeconfig := "apiVersion: v1\nkind: Config\ncontexts: [{name: blue}, {name: green}]\nclusters: [{name: east}]\nusers: [{name: admin}]\n"
	require.NoError(t, os.WriteFile(os.Getenv("KUBECONFIG"), []byte(kubeconfig), 0o600))
	t.Chdir(t.TempDir())
	for _, args := range []string{"init -q -b main", "-c user.name=t -c user.email=t@example.com commit -q --allow-empty -m first", "tag v1"} {
		require.NoError(t, exec.Command("git", strings.Fields(args)...).Run())
	}
	// The number is cobra's directive: 4 is no files, 2 no space, and 16 folders.
	for typed, want := range map[string]string{
		"explain -o pro":                         "prometheus :4",
		"check -o pro":                           ":4",
		"wait -o j":                              "json :4",
		"version -o custom":                      "custom-columns= custom-columns-file= :6",
		"check --report sa":                      "sarif= :6",
		"check --report sarif=":                  ":0",
		"check --fail-on=w":                      "warning :4",
		"explain --health D":                     "Degraded Deleting :4",
		"explain --health Stuck,S":               "Stuck,Suspended :4",
		"explain --sort-by w":                    "worst :4",
		"explain --upgrade cluster-a":            "cluster-api= :6",
		"explain --contexts blue,":               "blue,green :4",
		"explain --demo --cluster s":             "shop :4",
		"explain --demo --hosted-cluster prod-u": "prod-us :4",
		"check --cluster e":                      "east :4",
		"check --user a":                         "admin :4",
		"check --base-ref m":                     "main :4",
		"wait --base-ref v":                      "v1 :4",
		"approve --profile d":                    "draft-impl :4",
		"preflight flux --profile r":             "released :4",
		"init --ci git":                          "github gitlab :4",
		"fn --emit n":                            "none :4",
		"lint --runtime o":                       "opentofu :4",
		"lint --allow-warning pool/version-su":   "pool/version-suffix pool/version-suffix-lost :4",
		"check -k o":                             ":16",
		"check -f o":                             ":0",
	} {
		out := complete(t, completionProgram, strings.Fields(typed)...)
		assert.Equal(t, want, strings.Join(strings.Fields(out), " "), typed)
	}
}

// pressTab loads a completion script into bash, and returns what that offers at the end of a line.
func pressTab(t *testing.T, script, line string) []string {
	t.Helper()
	realtest.Need(t, "bash-completion")
	const library = "/usr/share/bash-completion/bash_completion"
	if _, err := os.Stat(library); err != nil {
		realtest.Skip(t, "bash-completion", err.Error())
	}
	const commands = `source "$1"; source <($2)
COMP_LINE=$3 COMP_POINT=${#3} COMP_WORDS=($3) COMP_TYPE=37
COMP_CWORD=$((${#COMP_WORDS[@]} - 1))
spec=$(complete -p "${COMP_WORDS[0]}") || exit 1
spec=${spec##*-F }
${spec%% *}
printf '%s\n' "${COMPREPLY[@]}"`
	out, err := exec.Command(realtest.Program(t, "bash"), "--norc", "-c", commands, "bash", library, script, line).Output()
	require.NoError(t, err)
	return strings.Fields(string(out))
}

func TestIntegrationCompletionInBash(t *testing.T) {
	const script = "kubectl-rollout_pin completion bash"
	require.Equal(t, []string{"render-version"}, pressTab(t, script, "kubectl-rollout_pin ren"))
	require.Equal(t, []string{"Stuck", "Suspended"}, pressTab(t, script, "kubectl-rollout_pin explain --health S"))
}

func TestCompletionScriptsNameTheProgram(t *testing.T) {
	for shell, want := range map[string]string{"bash": "-F __start_NAME NAME\n", "zsh": "#compdef NAME\n", "fish": "complete -c NAME ", "powershell": "-CommandName 'NAME'"} {
		for _, name := range []string{"kubectl-rollout_pin", "rollout-pin"} {
			assert.Contains(t, complete(t, "/bin/"+name, "completion", shell), strings.ReplaceAll(want, "NAME", name))
		}
		assert.Contains(t, complete(t, "x", "completion", shell, "--no-descriptions"), "__completeNoDesc")
	}
}

func TestIntegrationCompletionThroughKubectl(t *testing.T) {
	kubectl := realtest.Kubectl(t)
	program, err := exec.LookPath("kubectl-rollout_pin") // TestMain provides it
	require.NoError(t, err)
	dir := t.TempDir()
	require.NoError(t, os.Symlink(program, filepath.Join(dir, "kubectl-rollout_pin"))) // as Krew does
	require.NoError(t, os.Symlink(kubectl, filepath.Join(dir, "kubectl")))
	t.Setenv("PATH", dir+string(os.PathListSeparator)+os.Getenv("PATH"))
	t.Setenv("KUBECONFIG", filepath.Join(dir, "none"))

	require.Contains(t, complete(t, "kubectl-rollout_pin", "completion", "install"), filepath.Join(dir, completionProgram))
	require.Contains(t, complete(t, "kubectl-rollout_pin", "completion", "install"), phrase.CompletionCurrent)
	for line, want := range map[string][]string{
		"kubectl rollout-":                        {"rollout-pin"},
		"kubectl rollout-pin ren":                 {"render-version"},
		"kubectl rollout-pin check -o sa":         {"sarif"},
		"kubectl rollout-pin explain --demo np/g": {"np/general", "np/gpu"},
	} {
		assert.Equal(t, want, pressTab(t, "kubectl completion bash", line), line)
	}
}

func TestCompletionNeverTouchesAForeignFile(t *testing.T) {
	dir := t.TempDir()
	name := filepath.Join(dir, completionProgram)
	require.NoError(t, os.WriteFile(name, []byte("#!/bin/sh\necho mine\n"), 0o755))
	var out, errOut strings.Builder
	require.Equal(t, program.ExitFailed, plugin.Main(context.Background(), []string{"x", "completion", "install", "--dir", dir}, nil, &out, &errOut))
	require.Contains(t, errOut.String(), "was not written by this command")
	data, err := os.ReadFile(name)
	require.NoError(t, err)
	require.Equal(t, "#!/bin/sh\necho mine\n", string(data))
}

func TestHelpFollowsTheName(t *testing.T) {
	for argv0, want := range map[string]string{
		"/x/kubectl-rollout_pin": "kubectl rollout-pin [command]", "/x/flux-rollout-pin": "flux rollout-pin [command]",
		"flux-rollout_pin.exe": "flux rollout-pin [command]", "/x/rp": "rp [command]",
	} {
		var out, errOut strings.Builder
		require.Zero(t, plugin.Main(context.Background(), []string{argv0, "--help"}, nil, &out, &errOut))
		require.Contains(t, out.String(), want)
	}
}
