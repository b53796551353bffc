package chart

import (
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

type namesKindKey struct {
	chart *Chart
	kind  string
}

// NamesKind reports whether a text of the chart has the name of a kind. It is true if the chart is
// unavailable.
func (c *Chart) NamesKind(g *render.Graph, kind string) bool {
	if c.anyTextMatches == nil {
		return true
	}

	matches := func(text string) bool { return NamesKind(text, kind) }
	return render.OncePerRenderer(g, namesKindKey{c, kind}, func() bool { return c.anyTextMatches(matches) })
}

// SpecNamesKind is NamesKind for the spec of a Flux or Argo CD object.
func SpecNamesKind(spec model.Value, kind string) (found bool) {
	manifest.VisitScalars(spec, func(v model.Value) { found = found || NamesKind(v.Text(), kind) })
	return found
}

// NamesKind reports whether a text has the name of a kind as a whole word, so that keys such as
// existingSecret and imagePullSecrets do not count.
func NamesKind(text, kind string) bool {
	for {
		before, after, found := strings.Cut(text, kind)
		if !found {
			return false
		}

		previous, _ := utf8.DecodeLastRuneInString(before)
		next, _ := utf8.DecodeRuneInString(after)
		followsEscape := strings.HasSuffix(before, `\t`) || strings.HasSuffix(before, `\n`)
		beginsWord := followsEscape || !unicode.IsLetter(previous)
		if beginsWord && !unicode.IsLetter(next) {
			return true
		}
		text = after
	}
}
