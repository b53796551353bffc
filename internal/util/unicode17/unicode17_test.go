package unicode17

import (
	"strconv"
	"testing"
	"unicode"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"golang.org/x/text/unicode/rangetable"

	_ "github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/isolate"
)

func TestTableIsThatOfUnicode17(t *testing.T) {
	assigned := rangetable.Assigned("17.0.0")
	require.NotNil(t, assigned)
	for r := range rune(unicode.MaxRune + 1) {
		if want := strconv.IsPrint(r) && unicode.Is(assigned, r); isUnprintable(r) == want {
			t.Fatalf("%U: printable should be %t", r, want)
		}
	}
}

func TestQuote(t *testing.T) {
	assert.Equal(t, "\"é\U0001FAE9\\n\\xff\\U0001faeb\"", Quote("é\U0001FAE9\n\xff\U0001FAEB"))
	assert.Equal(t, `map["a":"\U0001faeb" "b":""]`, Quote(map[string]string{"b": "", "a": "\U0001FAEB"}))
}

// A Go that knows U+1FAEB and U+0378 leaves them in the quoted text.
func TestNewerCharactersAreEscaped(t *testing.T) {
	assert.Equal(t, `"é'\U0001faeb\u0378\n"`, escapeNewer("\"é'\U0001FAEB\u0378\\n\""))
}
