package approval_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/pipelinetest"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/approval"
)

// Entries that can be read can be written, and are the same when they are read again.
func FuzzManifest(f *testing.F) {
	entry := approval.Entry{Subject: "MachineDeployment/fleet/web", Digest: strings.Repeat("a", 32), Reason: "a: b"}
	seed, err := approval.Encode(approval.NewManifest("fleet", "a"), []approval.Entry{entry})
	require.NoError(f, err)
	f.Add(seed)
	parse := pipelinetest.Options().Parse
	f.Fuzz(func(t *testing.T, text []byte) {
		for _, o := range parse("a.yaml", text, 1).Objects {
			entries, err := approval.Decode(o)
			if err != nil || len(entries) == 0 {
				continue
			}
			written, err := approval.Encode(approval.NewManifest("fleet", "a"), entries)
			require.NoError(t, err)
			again, err := approval.Decode(parse("a.yaml", written, 1).Objects[0])
			require.NoError(t, err)
			require.ElementsMatch(t, entries, again)
		}
	})
}
