package manifest

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestProviderIDListIsLimited(t *testing.T) {
	for count, want := range map[int]int{maxProviderIDs: 0, maxProviderIDs + 1: 1} {
		ids := strings.Repeat("  - a:///1\n", count)
		text := "apiVersion: infrastructure.cluster.x-k8s.io/v1alpha1\nkind: TerraformMachinePool\nmetadata: {name: a}\nspec:\n  providerIDList:\n" + ids
		require.Len(t, Evaluate(&Input{New: snapshot(t, "a.yaml", []byte(text))}).Findings, want)
	}
}
