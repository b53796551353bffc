package docs

import (
	"bytes"
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"k8s.io/client-go/tools/clientcmd"
	"k8s.io/client-go/tools/clientcmd/api"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/fakekube"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/golden"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/fixture"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/program"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/catalog"
)

var message = regexp.MustCompile("(?m)^\\| `(.+)` \\| \\d \\| .*\\|$")

// TestMessages runs the commands of the tables in messages.md, and compares exit
// codes and what is on standard error. With -update both are written.
func TestMessages(t *testing.T) {
	const page = "testdata/messages.md"
	text, err := os.ReadFile(page)
	require.NoError(t, err)
	bin, dir, clusters := program.InPath(t), docsRepository(t), newClustersOfDocs(t)
	require.NoError(t, os.WriteFile(filepath.Join(bin, "kubectl"), []byte("#!/bin/sh\nshift\nexec kubectl-rollout_pin \"$@\"\n"), 0o755))
	fixture.Unpack(t, dir, "-- broken.yaml --\nkind: Cluster\n metadata: {}\n-- chart/templates/cluster.yaml --\n{{- if .Values.enabled }}\napiVersion: cluster.x-k8s.io/v1beta2\nkind: Cluster\n{{- end }}\n")
	got := message.ReplaceAllStringFunc(string(text), func(row string) string {
		command := message.FindStringSubmatch(row)[1]
		cmd := exec.Command("bash", "-c", strings.ReplaceAll(command, `\|`, "|"))
		cmd.Dir, cmd.Env = dir, append(os.Environ(), "PATH="+bin+string(os.PathListSeparator)+os.Getenv("PATH"), "HOME="+dir, "KUBECONFIG="+clusters.kubeconfig)
		var said bytes.Buffer
		cmd.Stderr = &said
		_ = cmd.Run() // the exit code is compared
		var lines []string
		for line := range strings.Lines(clusters.names.Replace(said.String())) {
			if line = strings.TrimSpace(line); line != "" {
				quote := strings.Repeat("`", 1+min(1, strings.Count(line, "`")))
				if strings.HasSuffix(line, "`") {
					line = " " + line + " " // or it would merge with the closing quote
				}
				lines = append(lines, quote+strings.ReplaceAll(line, "|", `\|`)+quote)
			}
		}
		return fmt.Sprintf("| `%s` | %d | %s |", command, cmd.ProcessState.ExitCode(), strings.Join(lines, "<br>"))
	})
	if golden.Updating() {
		require.NoError(t, os.WriteFile(page, []byte(got), 0o644))
		return
	}
	require.Equal(t, string(text), got)
}

// clustersOfDocs are contexts of a kubeconfig that fail in different ways, none of
// them the current one. Names takes from messages what only these servers say.
type clustersOfDocs struct {
	kubeconfig string
	names      *strings.Replacer
}

func newClustersOfDocs(t *testing.T) clustersOfDocs {
	t.Helper()
	works, forbidden := fakekube.New(t), fakekube.New(t)
	forbidden.Fail = func(string, string, *http.Request) int { return http.StatusForbidden }
	expired := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) { w.WriteHeader(http.StatusUnauthorized) }))
	t.Cleanup(expired.Close)
	down := httptest.NewServer(nil)
	down.Close()
	config, replace := api.NewConfig(), []string{"the fake server answers 403", "..."}
	for name, url := range map[string]string{"works": works.URL, "forbidden": forbidden.URL, "expired": expired.URL, "down": down.URL} {
		config.Clusters[name] = &api.Cluster{Server: url}
		config.Contexts[name] = &api.Context{Cluster: name, Namespace: "clusters"}
		replace = append(replace, url, "https://"+name+".example.com", strings.TrimPrefix(url, "http://"), "192.0.2.1:443")
	}
	file := filepath.Join(t.TempDir(), "kubeconfig")
	require.NoError(t, clientcmd.WriteToFile(*config, file))
	return clustersOfDocs{file, strings.NewReplacer(replace...)}
}

// docsRepository is a git repository with one commit on main.
func docsRepository(t *testing.T) string {
	t.Helper()
	dir := t.TempDir()
	tree, err := os.ReadFile(filepath.Join("testdata", "tree.txtar"))
	require.NoError(t, err)
	fixture.Unpack(t, dir, string(tree))
	require.NoError(t, os.CopyFS(dir, os.DirFS(filepath.Join("../../..", "gitops", "flux"))))
	rules := catalog.Rules()
	i := slices.IndexFunc(rules, func(m model.Meta) bool { return m.ID == "pool/bootstrap-rolls" })
	require.GreaterOrEqual(t, i, 0)
	fixture.Unpack(t, filepath.Join(dir, "modules"), strings.ReplaceAll(rules[i].Passes.Files, "-- module/", "-- aws-pool/"))
	require.NoError(t, os.CopyFS(filepath.Join(dir, "hypershift"), os.DirFS("../../../examples/nodepool")))
	fixture.CommitOnMain(t, dir)
	return dir
}
