package flux

import (
	"slices"
	"testing"

	"github.com/fluxcd/pkg/envsubst"
	"github.com/stretchr/testify/assert"
)

func TestRequiredVariablesAreThoseThatFluxRefuses(t *testing.T) {
	texts := []string{"", "$a", "$${a}", "${a} ${b}", "${#a}", "${a^^}", "${a,}", "${a:1:2}", "${a/x/${b}}"}
	for _, operator := range []string{"-", "+", "=", "?", ":-", ":+", ":=", ":?", "#", "%%"} {
		texts = append(texts, "${a"+operator+"x}", "${a"+operator+"${b}}", "${a"+operator+"x} ${a}")
	}

	for _, text := range texts {
		for _, unset := range []string{"a", "b"} {
			_, err := envsubst.Eval(text, func(name string) (string, bool) { return "value", name != unset })
			refused := err != nil && parses(text)
			assert.Equal(t, refused, slices.Contains(requiredVariables(text), unset), "%s without %s", text, unset)
		}
	}
}
