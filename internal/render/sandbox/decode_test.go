package sandbox

import (
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"go.yaml.in/yaml/v3"
)

func hasAlias(n *yaml.Node) bool { return n.Alias != nil || slices.ContainsFunc(n.Content, hasAlias) }

func TestEveryAliasThatTheParserFindsIsExpected(t *testing.T) {
	random, aliases := rand.New(rand.NewPCG(1, 2)), 0
	names := []string{"a", "A_1-", "ab", "a.b", "a/b", "é", "aé", "a?", "a:", "a%", "a@", "a*a", "a&a", ""}
	for range 3000 {
		pick := func(from ...string) string { return from[random.IntN(len(from))] }
		text := pick("[&NAME 1, *OTHER]", "- &NAME\n- *OTHER\n", "a: &NAME {}\n---\n*OTHER : b\n", "[&NAME,*OTHER,]")
		text = strings.NewReplacer("NAME", pick(names...), "OTHER", pick(names...)).Replace(text)
		var document yaml.Node
		for decoder := yaml.NewDecoder(strings.NewReader(text)); decoder.Decode(&document) == nil; {
			if hasAlias(&document) {
				aliases++
				require.True(t, MayHaveAlias(text), text)
			}
		}
	}
	assert.Greater(t, aliases, 30)
	assert.True(t, MayHaveAlias("\xff\xfe&\x00a\x00 \x00*\x00a\x00"))
	assert.False(t, MayHaveAlias("rule: a && b*c\nurl: ?a=1&d=2"))
}
