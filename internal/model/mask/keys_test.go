package mask

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestSecretKeys(t *testing.T) {
	keys := Keys{Secrets: new(Secrets), MaskVariables: func(text string) string {
		return Variables(text, map[string]string{"sunshine": "TENANT"})
	}}
	keys.Secrets.Add("Zq41fa09Xk7", "replicas")

	for _, test := range []struct {
		key                     string
		hasCredential, isSecret bool
	}{
		{key: "password=daylight", hasCredential: true, isSecret: true},
		{key: "https://robot:daylight@example.com", hasCredential: true, isSecret: true},
		{key: "example.com/Zq41fa09Xk7", isSecret: true},
		{key: "sunshine", isSecret: true},
		{key: "auth:oauth2", isSecret: true},
		{key: "abcdef.0123456789abcdef"}, // DigestTokens hides it.
		{key: "https://registry.example.com"},
		{key: "dedicated=gpu"},
		{key: "password"},
		{key: "replicas"},
		{key: "cluster.x-k8s.io/paused"},
	} {
		t.Run(test.key, func(t *testing.T) {
			assert.Equal(t, test.hasCredential, KeyHasCredential(test.key))
			assert.Equal(t, test.isSecret, keys.IsSecret(test.key))
		})
	}
}
