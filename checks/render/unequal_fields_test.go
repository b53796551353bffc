package render

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestFieldsThatOnlySomeRendersHave(t *testing.T) {
	tests := []struct {
		name          string
		renders, want []string
	}{
		{name: "only a secret differs", renders: []string{"token: a", "token: b"}},
		{name: "the outermost field", renders: []string{"{token: a}", "{token: b, cluster: {auditDays: 30}}"}, want: []string{"/cluster"}},
		{name: "secrets as keys", renders: []string{"tokens: {first: x}", "tokens: {second: x}"}, want: []string{"/tokens/*"}},
	}
	for _, tt := range tests {
		t.Run(tt.name, func(t *testing.T) {
			var c Case
			for _, text := range tt.renders {
				docs, err := ParseRender("", []byte(text))
				require.NoError(t, err)
				c.Renders = append(c.Renders, docs)
			}

			assert.Equal(t, tt.want, c.Merge(Options{}).Documents[0].unequalFields)
		})
	}
}
