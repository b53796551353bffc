package phrase

import (
	"go/scanner"
	"go/token"
	"os"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestProductHasEachPhrase(t *testing.T) {
	for source, phrases := range bySource {
		t.Run(source, func(t *testing.T) {
			messages := messagesOf(t, filepath.Join("../../..", source))
			for _, text := range phrases {
				if !strings.Contains(messages, text) {
					t.Errorf("no message of %s has %q: put the new words or their new place into phrase.go", source, text)
				}
			}
		})
	}
}

var commentLine = regexp.MustCompile(`(?m)^\s*#.*`)

// messagesOf returns the text that a source can print. Comments and tests do not count, because they
// often keep the old words.
func messagesOf(t *testing.T, source string) string {
	if filepath.Ext(source) != "" {
		text, err := os.ReadFile(source)
		require.NoError(t, err)
		return commentLine.ReplaceAllString(string(text), "")
	}

	files, err := filepath.Glob(filepath.Join(source, "*.go"))
	require.NoError(t, err)
	var messages []string
	for _, file := range files {
		if !strings.HasSuffix(file, "_test.go") {
			messages = append(messages, stringLiterals(t, file)...)
		}
	}
	return strings.Join(messages, "\n")
}

// stringLiterals omits literals that span several lines, which are help texts.
func stringLiterals(t *testing.T, file string) []string {
	code, err := os.ReadFile(file)
	require.NoError(t, err)
	var tokens scanner.Scanner
	tokens.Init(token.NewFileSet().AddFile(file, -1, len(code)), code, nil, 0)

	var literals []string
	for {
		_, kind, literal := tokens.Scan()
		if kind == token.EOF {
			return literals
		}
		if kind == token.STRING && !strings.Contains(literal, "\n") {
			text, err := strconv.Unquote(literal)
			require.NoError(t, err)
			literals = append(literals, text)
		}
	}
}
