package check

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/api/validation"
	"sigs.k8s.io/yaml"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/fixture"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/program"
)

func TestSnapshotFitsClientSideApply(t *testing.T) {
	var input strings.Builder
	input.WriteString(fixture.InShop(t))
	for i := range 100 {
		// JSON writes each of these characters as six bytes.
		fmt.Fprintf(&input, "---\napiVersion: infrastructure.cluster.x-k8s.io/v1beta2\nkind: DockerMachineTemplate\nmetadata: {name: t%d}\nspec: {template: {spec: {customImage: '%s'}}}\n",
			i, strings.Repeat("<", 1000))
	}
	written := program.RunPiped(t, input.String(), "snapshot -f -")
	configMaps := strings.Split(written.Stdout, "\n---\n")
	require.Len(t, configMaps, 3, written.Stderr)
	for _, text := range configMaps {
		applied, err := yaml.YAMLToJSON([]byte(text))
		require.NoError(t, err)
		require.NoError(t, validation.ValidateAnnotationsSize(map[string]string{model.LastApplied: string(applied)}))
	}
	assert.Zero(t, program.RunPiped(t, written.Stdout, "check -f - --base shop.yaml").Code)

	first := program.RunPiped(t, configMaps[0], "check -f - --base shop.yaml")
	assert.Equal(t, program.ExitFailed, first.Code)
	assert.Contains(t, first.Stderr, "ConfigMap 2 of 3")
}

func TestSnapshotChecksumsAreNoProof(t *testing.T) {
	written := program.RunPiped(t, fixture.InShop(t), "snapshot -f -").Stdout
	got := program.RunPiped(t, written, "check -f - --base shop.yaml --no-rollout")
	assert.Zero(t, got.Code, got)
	assert.Contains(t, got.Stdout, "snapshot-checksums")
	assert.Equal(t, program.ExitIncomplete, program.RunPiped(t, written, "check -f - --base shop.yaml --require-complete").Code)
}

func TestSnapshotOfNewerFormat(t *testing.T) {
	written := program.RunPiped(t, fixture.InShop(t), "snapshot -f -").Stdout
	got := program.RunPiped(t, strings.ReplaceAll(written, `format: "2"`, `format: "3"`), "check -f - --base shop.yaml")
	assert.Equal(t, program.ExitFailed, got.Code)
	assert.Contains(t, got.Stderr, `snapshot format "3" is not supported`)
}
