package mask

import (
	"math/rand/v2"
	"regexp"
	"regexp/syntax"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// matchesOf makes up texts that an expression matches, through all of its alternatives.
func matchesOf(t *testing.T, pattern *regexp.Regexp) []string {
	t.Helper()
	tree, err := syntax.Parse(pattern.String(), syntax.Perl)
	require.NoError(t, err)

	random := rand.New(rand.NewPCG(1, 0))
	var texts []string
	for range 1000 {
		if text := madeUpText(tree, random); pattern.MatchString(text) {
			texts = append(texts, text)
		}
	}
	require.NotEmpty(t, texts, pattern.String())
	return texts
}

// madeUpText ignores assertions such as \b, so the text may not match.
func madeUpText(part *syntax.Regexp, random *rand.Rand) string {
	times := 1
	switch part.Op {
	case syntax.OpLiteral:
		return string(part.Rune)
	case syntax.OpAnyChar, syntax.OpAnyCharNotNL:
		return " "
	case syntax.OpCharClass:
		bounds := part.Rune[2*random.IntN(len(part.Rune)/2):]
		return string(min(bounds[0]+random.Int32N(bounds[1]-bounds[0]+1), '~'))
	case syntax.OpAlternate:
		return madeUpText(part.Sub[random.IntN(len(part.Sub))], random)
	case syntax.OpQuest, syntax.OpStar:
		times = random.IntN(2)
	case syntax.OpPlus:
		times += random.IntN(2)
	case syntax.OpRepeat:
		times = part.Min
	default:
	}

	var text strings.Builder
	for range times {
		for _, sub := range part.Sub {
			text.WriteString(madeUpText(sub, random))
		}
	}
	return text.String()
}

func TestHintsMissNoMatch(t *testing.T) {
	expressions := []hintedRegexp{assignment, kubeconfig, credentialEnding, selectorKey, scriptName, neutralSuffix, innerPassword, innerToken}
	for _, ending := range classesByEnding {
		expressions = append(expressions, ending.names)
	}

	for _, h := range expressions {
		for _, text := range matchesOf(t, h.pattern) {
			require.True(t, h.mayMatch(text), "%s matches %q", h.pattern, text)
		}
	}
}

func TestTheHintsOfAPlaceMissNoMatch(t *testing.T) {
	for _, p := range credentialPatterns {
		for _, text := range matchesOf(t, p.pattern) {
			require.True(t, p.mayBeIn(textForHints(text)), "%s matches %q", p.pattern, text)
		}
	}
}

func TestEverySignHasAKnownStart(t *testing.T) {
	for _, sign := range []*regexp.Regexp{assignmentSeparator, colonSeparator, flagSeparator, sentenceSeparator} {
		for _, text := range matchesOf(t, sign) {
			require.True(t, mayBeginWithSeparator(text), "%s matches %q", sign, text)
		}
	}
}

func TestTheIndexOfNamesFindsWhatASearchFinds(t *testing.T) {
	var s Secrets
	require.False(t, s.isPartOfObjectName("shop"))

	name := "shop-eu"
	s.addObjectNames(name, "", "web")
	for _, part := range []string{"shop", "shop-eu", "p-eu", "euweb", "eu\nweb", "shop-us"} {
		require.Equal(t, strings.Contains(name, part), s.isPartOfObjectName(part), part)
	}

	s.addObjectNames("shop-us")
	require.True(t, s.isPartOfObjectName("shop-us"))
}
