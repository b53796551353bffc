package fetch

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestSourceFlagNamesOnlyURLsWithoutTokens(t *testing.T) {
	for _, address := range []string{
		"https://charts.k8s-01.example.com/stable",
		"oci://registry.example.com/cluster-api-provider-aws",
		"https://git.example.com/team/fleet.git",
	} {
		assert.Equal(t, "--source "+address+"=PATH", SourceFlag(address))
	}
	for _, token := range []string{"3f2a9c1e-7b4d-4e8a-9c21-5d6e7f8a9b0c", "aB3dE-fG7hJ9kLm2", "abcdefghijklmnop"} {
		assert.Equal(t, "--source URL=PATH", SourceFlag("https://charts.example.com/"+token+"/helm"))
	}
}
