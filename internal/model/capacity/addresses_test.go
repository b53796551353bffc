package capacity

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"go.yaml.in/yaml/v3"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

const unknown = -1

func sizeOf(t *testing.T, size func(any) (int, bool), spec string) int {
	t.Helper()
	var doc yaml.Node
	require.NoError(t, yaml.Unmarshal([]byte(spec), &doc))
	data, err := model.NewValue(doc.Content[0]).Plain()
	require.NoError(t, err)

	n, known := size(data)
	if !known {
		return unknown
	}
	return n
}

func TestInClusterSize(t *testing.T) {
	for spec, want := range map[string]int{
		"{addresses: [10.0.0.10-10.0.0.12], prefix: 24, gateway: 10.0.0.1}":                        3,
		"{addresses: [10.0.0.0/24], prefix: 24, gateway: 10.0.0.1}":                                253,
		"{addresses: [10.0.0.0/24], prefix: 24, allocateReservedIPAddresses: true}":                256,
		"{addresses: [10.0.0.16/30], prefix: 24}":                                                  4,
		"{addresses: [10.0.0.5, 10.0.0.4-10.0.0.6, 10.0.0.6-10.0.0.7], prefix: 24}":                4,
		"{addresses: [10.0.0.4-10.0.0.9], prefix: 24, excludedAddresses: [10.0.0.8/29, 10.0.0.4]}": 3,
		"{addresses: ['fd00::/126'], prefix: 64}":                                                  3,
		"{addresses: ['fd00::/64'], prefix: 64}":                                                   MaxCount,
		"{start: 10.0.0.4, end: 10.0.0.5, prefix: 24}":                                             2,
		"{addresses: ['${RANGE}'], prefix: 24}":                                                    unknown,
		"{addresses: [10.0.0.9-10.0.0.4], prefix: 24}":                                             unknown,
		"{addresses: [10.0.0.4], prefix: 99}":                                                      unknown,
		"{}":                                                                                       unknown,
	} {
		assert.Equal(t, want, sizeOf(t, InClusterSize, spec), spec)
	}
}

func TestMetal3Size(t *testing.T) {
	for spec, want := range map[string]int{
		"{pools: [{start: 10.0.0.4, end: 10.0.0.6}, {start: 10.0.1.4, end: 10.0.1.4}]}": 4,
		"{pools: [{subnet: 10.0.0.0/29}]}":                                              7,
		"{pools: [{start: 10.0.0.6, subnet: 10.0.0.0/29}]}":                             2,
		"{pools: [{start: 10.0.0.6}]}":                                                  unknown,
		"{}":                                                                            unknown,
	} {
		assert.Equal(t, want, sizeOf(t, Metal3Size, spec), spec)
	}
}
