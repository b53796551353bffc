package predict

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestInvalidConfig(t *testing.T) {
	for says, c := range map[string][2]string{
		"not valid YAML":        {"config: [{name: extra}]", "kind: <|[>MachineConfig"},
		"holds a MachineConfig": {"<|tuningConfig: [{name: extra}]>", "kind: MachineConfig"},
		"runc":                  {"config: [{name: extra}], <|osImageStream: {name: rhel-10}>", "kind: ContainerRuntimeConfig\nspec: {containerRuntimeConfig: {defaultRuntime: runc}}"},
		"field persistent":      {"platform: {kubevirt: {<|rootVolume: {type: Persistent}>}}", ""},
		"name is too long":      {"<|nodeLabels: {" + strings.Repeat("a", 32) + ": b}>", ""},
		"spec.fips must be":     {"config: [{name: extra}]", "kind: MachineConfig\nspec: {fips: <true|'true'>}"},
		"not a known field":     {"tuningConfig: [{name: extra}]", "kind: Tuned\nspec: {profile<|s>: []}"},
		"isolated overlaps":     {"tuningConfig: [{name: extra}]", "kind: PerformanceProfile\nspec: {nodeSelector: {a: b}, cpu: {reserved: 0-1, isolated: <2|1>-3}}"},
		"additionalNetworks":    {"platform: {kubevirt: {<|attachDefaultNetwork: false>}}", ""},
	} {
		got, result := evaluateEdit(t, "", c[0], c[1])
		assert.EqualValues(t, "no", got.Rolls, says)
		require.Len(t, result.Findings, 1, says)
		assert.Contains(t, result.Findings[0].Message, says)
	}

	_, result := evaluateEdit(t, "release: {image: 'r:5.0.1-<multi|aarch64>'}", "platform: {type: Agent}", "")
	assert.Contains(t, fmt.Sprint(result.Findings), "is only for arm64")

	_, result = evaluateEdit(t, "", "config: [{name: extra}], replicas: <1|2>", "kind: Tuned")
	assert.Empty(t, result.Findings, "the base has the error too")
}
