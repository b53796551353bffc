package check

import (
	"encoding/json"
	"io"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"github.com/spf13/cobra"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"k8s.io/cli-runtime/pkg/genericclioptions"
	"k8s.io/cli-runtime/pkg/genericiooptions"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/gate"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/gate/approval"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/cli"
)

// The digest leaves out fields that are believed to roll nothing. The cases check that
// belief: wherever an edit rolls a pool, an approval of the base must not match.
func TestEveryRollingEditInvalidatesAnApproval(t *testing.T) {
	pools := 0
	for _, group := range []string{"check", "rollouts", "providers", "nodepool-changes"} {
		files, err := filepath.Glob(filepath.Join("..", "..", "..", "testdata", "cases", group, "*", "case.json"))
		require.NoError(t, err)
		for _, file := range files {
			t.Run(filepath.Base(filepath.Dir(file)), func(t *testing.T) {
				for _, after := range gateTargets(t, file) {
					before := &approval.Matcher{Change: &gate.Input{New: after.Change.Base}, Mask: after.Mask}
					for _, r := range after.Change.Rollouts {
						if r.Replaces() && gate.NeedsApproval(r) && r.How != rollout.Deleted {
							pools++
							assert.NotEmpty(t, after.PoolSubject(r).Mismatch(before.PoolSubject(r).Entry(), true), "%s: %s", r.Label(), r.Cause())
						}
					}
				}
			})
		}
	}
	assert.Greater(t, pools, 30)
}

// gateTargets runs the first command of a case, if that compares two sets of files.
func gateTargets(t *testing.T, file string) []*approval.Matcher {
	t.Helper()
	var c struct {
		Runs []struct {
			Args []string
			Exit json.RawMessage
		}
	}
	data, err := os.ReadFile(file)
	require.NoError(t, err)
	require.NoError(t, json.Unmarshal(data, &c))
	args := c.Runs[0].Args
	if args[0] != "check" || string(c.Runs[0].Exit) == "2" || !slices.Contains(args, "--base") || slices.Contains(args, "live") || slices.Contains(args, "-") {
		return nil
	}
	t.Chdir(filepath.Dir(file))
	sh := &cli.Shared{IOStreams: genericiooptions.IOStreams{Out: io.Discard, ErrOut: io.Discard}, Config: genericclioptions.NewConfigFlags(true)}
	o, cmd := NewOptions(sh), &cobra.Command{}
	o.AddFlags(cmd.Flags())
	sh.Config.AddFlags(cmd.Flags())
	require.NoError(t, cmd.ParseFlags(append(args[1:], "--require-approval")))
	require.NoError(t, o.Complete(cmd))
	_, err = o.Report(t.Context())
	require.NoError(t, err)
	return o.Approvals.Targets
}
