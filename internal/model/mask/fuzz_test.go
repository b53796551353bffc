package mask

import (
	"testing"

	"github.com/stretchr/testify/require"
)

// A known secret does not survive in any text around it.
func FuzzRedact(f *testing.F) {
	f.Add("password: ", "\nnext: line")
	f.Add("https://user:", "@example.com")
	f.Fuzz(func(t *testing.T, before, after string) {
		const secret = "q7Zk2vXw9LmP4tRb"
		var secrets Secrets
		secrets.Add(secret)
		require.NotContains(t, Text(secrets.Redact(before+" "+secret+" "+after)), secret)
	})
}
