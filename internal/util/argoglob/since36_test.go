package argoglob

import (
	"testing"

	"github.com/stretchr/testify/assert"

	_ "github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/isolate"
)

// The expectations are the answers of github.com/gobwas/glob v1.0.0, which Argo CD 3.6 uses.
func TestMatchSince36(t *testing.T) {
	for _, tc := range []struct {
		pattern, text string
		want          bool
	}{
		{"*.yaml", "pools/web.yaml", true},
		{"*.yaml", "web_yaml", false},
		{"{*/*.yaml,*.yaml}", "web.yaml", true},
		{"{*.{yaml,yml},*.json}", "web.yml", true},
		{"{**/,}pool.yaml", "pool.yaml", true},
		{"pools/*/pool.yaml", "pools/east/pool.yaml", true},
		{"pools/*/pool.yaml", "pools/pool.yaml", false},
		{"pool?.yaml", "pool1.yaml", true},
		{"pool?.yaml", "pool.yaml", false},
		{"[a-c]*", "b.yaml", true},
		{"[!a-c]*", "b.yaml", false},
		{`\*.yaml`, "*.yaml", true},
		{`\*.yaml`, "a.yaml", false},
		{"a,b}", "a,b}", true},
		{"{*.yaml", "web.yaml", false},
		{"[", "[", false},
		{"{[a-z0-9]*.yaml,web.yaml}", "web.yaml", false},
		{`*\`, "a", false},
	} {
		t.Run(tc.pattern+" on "+tc.text, func(t *testing.T) {
			assert.Equal(t, tc.want, MatchSince36(tc.pattern, tc.text))
		})
	}
}
