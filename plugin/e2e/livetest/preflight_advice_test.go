package livetest

import (
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/fixture"
)

var (
	printedApproval = regexp.MustCompile(`(?m)^ +kubectl rollout-pin (approve .*)$`)
	printedLimit    = regexp.MustCompile(`(?i)raise\s+the\s+limit\s+to\s+(\d+)\s+\(with\s+--max-machines`)
)

func TestAdviceOfPreflightsWorks(t *testing.T) {
	server := startParityServer(t)
	for _, path := range preflights {
		for _, test := range []struct {
			name    string
			row     parityRow
			command int
		}{
			{name: "approve the last commit", row: parityRow{change: newVersion}},
			{name: "approve by digest", row: parityRow{change: newVersion}, command: 1},
			{name: "approve a deletion by digest", row: parityRow{part: "batch", remove: []string{"clusters/batch.yaml"}}, command: 1},
			{name: "approve an unknown effect", row: parityRow{part: "config-map", remove: holder}},
			{name: "accept an error", row: parityRow{change: fileEdits{"clusters/web.yaml": invalidSurge["clusters/web.yaml"][2:]}}},
		} {
			t.Run(string(path)+"/"+test.name, func(t *testing.T) {
				commit := server.prepare(t, test.row)
				commit.runPrintedApproval(t, commit.push(t, path, 1), test.command)
				commit.push(t, path, 0)
			})
		}

		t.Run(string(path)+"/raise the limit", func(t *testing.T) {
			commit := server.prepare(t, parityRow{before: fileEdits{".rollout-pin.yaml": {"maxMachines: 20", "maxMachines: 2"}}, change: newVersion})
			log := commit.push(t, path, 1)
			require.Contains(t, log, "repeat `preflight init` with `--overwrite -- FLAG`")
			require.Regexp(t, printedLimit, log)
			commit.runPrintedApproval(t, log, 1)

			target, ofTest := []string{"flux", "--kustomization", "flux-system/clusters"}, []string{"--kubeconfig", server.shipped[path]}
			if path == viaArgoCD {
				target, ofTest = []string{"argocd", "--application", "clusters"}, append(ofTest, server.argoFlags...)
			}
			limit := printedLimit.FindStringSubmatch(log)[1]
			if path == viaFlux {
				require.Contains(t, log, "needs both the flag and the setting")
				raised := strings.Replace(fixture.Read(t, ".rollout-pin.yaml"), "maxMachines: 2", "maxMachines: "+limit, 1)
				require.NoError(t, os.WriteFile(".rollout-pin.yaml", []byte(raised), 0o600))
			}
			flags := []string{"--image", "rollout-pin:1", "--offline", "--overwrite", "--", "--max-machines", limit}
			commit.commands[path] = append(generatedJobArgs(t, slices.Concat(target, flags)), ofTest...)
			commit.push(t, path, 0)
		})
	}
}

// push commits the work tree, and returns the log of the Job that checks it.
func (c parityCommit) push(t *testing.T, path gatePath, wantCode int) string {
	t.Helper()
	fixture.CommitOnMain(t, c.repository)
	c.publish(t)
	got := c.gate(t, path)
	require.Equal(t, wantCode, got.code, got.out+got.errOut)
	return got.out
}

func (c parityCommit) runPrintedApproval(t *testing.T, log string, index int) {
	t.Helper()
	commands := printedApproval.FindAllStringSubmatch(log, -1)
	require.Greater(t, len(commands), index, log)
	args, err := fixture.SplitArgs(strings.Replace(commands[index][1], "WHY", "planned", 1))
	require.NoError(t, err)
	t.Chdir(c.repository)
	got := run(t, args...)
	require.Zero(t, got.code, log+got.out+got.errOut)
}
