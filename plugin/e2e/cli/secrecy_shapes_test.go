package cli

import (
	"os"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/fixture"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/program"
)

// These secrets sit under harmless keys, so only their content gives them away.
func TestSecretsAreMaskedByContent(t *testing.T) {
	shop := fixture.InShop(t)
	const value = "planted7f3a9c0de"
	pem := "-----BEGIN EC PRIVATE KEY-----\n" + value + "\n-----END EC PRIVATE KEY-----\n"
	for _, secret := range []string{
		pem, b64(pem), zipped(pem), "data:;base64," + zipped(pem), "abcdef." + value, "https://me:" + value + "@example.com",
		b64("kind: Config\nusers: [{user: {client-key-data: " + value + "}}]"),
	} {
		p, quoted := plant{values: []string{value, secret}}, strconv.Quote(secret)
		edited := strings.NewReplacer("node:1", quoted, "failureDomain: a", "failureDomain: "+quoted, "v1.11.3", quoted).Replace(shop)
		require.NoError(t, os.WriteFile("new.yaml", []byte(edited), 0o600))
		for _, line := range []string{"check -f new.yaml --base shop.yaml", "explain -f new.yaml", "render-version diff shop.yaml new.yaml"} {
			for _, format := range program.FormatNames(strings.Fields(line)[0]) {
				got := program.RunPiped(t, "", line+" -o "+format)
				assert.NotEqual(t, program.ExitFailed, got.Code, got.Stderr)
				p.absentFrom(t, got.Stdout+got.Stderr, line+" -o "+format)
			}
		}
		p.absentFrom(t, program.RunPiped(t, "", "snapshot -f new.yaml").Stdout, "snapshot")
	}
	assert.NotContains(t, program.RunPiped(t, "", "check --base none -f https://me:"+value+"@example.com/a.yaml").Stderr, value)
}
