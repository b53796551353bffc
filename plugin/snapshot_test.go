package plugin

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/api/validation"
	"sigs.k8s.io/yaml"

	"github.com/rollout-pin/kubectl-rollout-pin/checks"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/cli"
)

func TestSnapshotFitsClientSideApply(t *testing.T) {
	var input strings.Builder
	input.WriteString(inShop(t))
	for i := range 100 {
		// JSON writes each of these characters as six bytes.
		fmt.Fprintf(&input, "---\napiVersion: infrastructure.cluster.x-k8s.io/v1beta2\nkind: DockerMachineTemplate\nmetadata: {name: t%d}\nspec: {template: {spec: {customImage: '%s'}}}\n",
			i, strings.Repeat("<", 1000))
	}
	written := runPiped(t, input.String(), "snapshot -f -")
	configMaps := strings.Split(written.out, "\n---\n")
	require.Len(t, configMaps, 3, written.errOut)
	for _, text := range configMaps {
		applied, err := yaml.YAMLToJSON([]byte(text))
		require.NoError(t, err)
		require.NoError(t, validation.ValidateAnnotationsSize(map[string]string{checks.LastApplied: string(applied)}))
	}
	assert.Zero(t, runPiped(t, written.out, "check -f - --base shop.yaml").code)

	first := runPiped(t, configMaps[0], "check -f - --base shop.yaml")
	assert.Equal(t, cli.ExitFailed, first.code)
	assert.Contains(t, first.errOut, "ConfigMap 2 of 3")
}

func TestSnapshotChecksumsAreNoProof(t *testing.T) {
	written := runPiped(t, inShop(t), "snapshot -f -").out
	got := runPiped(t, written, "check -f - --base shop.yaml --no-rollout")
	assert.Zero(t, got.code, got)
	assert.Contains(t, got.out, "snapshot-checksums")
	assert.Equal(t, cli.ExitIncomplete, runPiped(t, written, "check -f - --base shop.yaml --require-complete").code)
}

func TestSnapshotOfNewerFormat(t *testing.T) {
	written := runPiped(t, inShop(t), "snapshot -f -").out
	got := runPiped(t, strings.ReplaceAll(written, `format: "2"`, `format: "3"`), "check -f - --base shop.yaml")
	assert.Equal(t, cli.ExitFailed, got.code)
	assert.Contains(t, got.errOut, `snapshot format "3" is not supported`)
}
