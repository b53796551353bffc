package cli

import (
	"bytes"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/rollout-pin/kubectl-rollout-pin/plugin"
)

// TestConsolesWithoutUTF8: what people read has no character that an old console
// shows as another one.
func TestConsolesWithoutUTF8(t *testing.T) {
	for _, args := range []string{
		"explain --demo", "explain --demo -o wide", "explain gpu --demo", "rules list", "options",
		"--help", "explain --help", "check --help", "lint --help", "render-version diff --help",
	} {
		var out, errOut bytes.Buffer
		plugin.Main(t.Context(), append([]string{"kubectl-rollout_pin"}, strings.Fields(args)...), strings.NewReader(""), &out, &errOut)
		assert.NotEmpty(t, out.String(), args)
		for _, line := range strings.Split(out.String()+errOut.String(), "\n") {
			assert.Equal(t, -1, strings.IndexFunc(line, func(r rune) bool { return r > 0x7e }), "%s: %s", args, line)
		}
	}
}
