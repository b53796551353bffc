package tree

import (
	"testing"

	"github.com/stretchr/testify/require"
	"go.yaml.in/yaml/v3"
)

func TestPlainTagIsTheParsers(t *testing.T) {
	texts := []string{"4.15.3", "4.15", "1.2.3.4", "1e3", "12e03", "1a2b3c4d", "12345678", "1_000", "1_0.5", "1.e", "2026-09-20", "2026-09-20T10:00:00.5Z", "10:20:30.5", "1.5e+3", "9f", "1d", "5.inf", "1.0.", "1..", "0x1f", "0b1", "7e", "1.2.3-rc.1", "word", "true", ".5", "~"}
	for _, text := range texts {
		require.Equal(t, (&yaml.Node{Kind: yaml.ScalarNode, Value: text}).ShortTag(), plainTag(text), text)
	}
}

func FuzzPlainTag(f *testing.F) {
	f.Add("4.15.3")
	f.Add("1a2b3c4d")
	f.Fuzz(func(t *testing.T, text string) {
		require.Equal(t, (&yaml.Node{Kind: yaml.ScalarNode, Value: text}).ShortTag(), plainTag(text), "%q", text)
	})
}
