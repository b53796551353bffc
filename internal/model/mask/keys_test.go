package mask

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestSecretKeys(t *testing.T) {
	keys := Keys{Secrets: new(Secrets), MaskVariables: func(text string) string {
		return Variables(text, map[string]string{"Hh55fa09Pp9": "TENANT", "cluster": "KIND"})
	}}
	keys.Secrets.Add("Zq41fa09Xk7", "replicas")

	for key, want := range map[string]bool{
		"password=sunshine":                  true,
		"https://robot:sunshine@example.com": true,
		"example.com/Zq41fa09Xk7":            true,
		"owner-Hh55fa09Pp9":                  true,
		"abcdef.0123456789abcdef":            false, // DigestTokens hides it.
		"password":                           false,
		"replicas":                           false,
		"cluster.x-k8s.io/paused":            false,
		"cluster.x-k8s.io/cluster-name":      false,
	} {
		t.Run(key, func(t *testing.T) { assert.Equal(t, want, keys.IsSecret(key)) })
	}
}
