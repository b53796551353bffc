package compat

import (
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// TestStoredKeys sees only the reasons that a case reaches. This test reads the keys from the source, so
// that a search and replace of a message cannot change any of them unnoticed.
func TestReasonKeys(t *testing.T) {
	const list = "testdata/reason-keys.txt"
	listed := slices.DeleteFunc(lines(t, list), func(line string) bool { return strings.HasPrefix(line, "#") })

	inSource := map[string]bool{}
	files := output(t, "git", "grep", "--untracked", "-lE", `wording\.(New|Format|Phrase)`, "--", "*.go", ":!*_test.go")
	for file := range strings.FieldsSeq(files) {
		for _, key := range reasonKeysIn(t, file) {
			inSource[key] = true
			if !slices.Contains(listed, key) {
				t.Errorf("%s has the unlisted key %s: if the reason is new, add its key to %s", file, key, list)
			}
		}
	}

	for _, key := range listed {
		if !inSource[key] {
			t.Errorf("the key %s is gone, but users' files store its hash: restore it, and reword only the text", key)
		}
	}
}

// reasonKeysIn returns the string literals that a Go file uses as keys of reasons, with their quotes.
func reasonKeysIn(t *testing.T, file string) []string {
	t.Helper()
	parsed, err := parser.ParseFile(token.NewFileSet(), filepath.Join(root, file), nil, parser.SkipObjectResolution)
	require.NoError(t, err)

	var keys []string
	for node := range ast.Preorder(parsed) {
		if literal, isLiteral := keyOfReason(node).(*ast.BasicLit); isLiteral {
			keys = append(keys, literal.Value)
		}
	}
	return keys
}

// keyOfReason returns the key if the node makes a reason or a phrase, and otherwise nil.
func keyOfReason(node ast.Node) ast.Expr {
	switch node := node.(type) {
	case *ast.CallExpr:
		if name := types.ExprString(node.Fun); name == "wording.New" || name == "wording.Format" {
			return node.Args[0]
		}
	case *ast.CompositeLit:
		if types.ExprString(node.Type) != "wording.Phrase" {
			return nil
		}
		for _, element := range node.Elts {
			if field, isNamed := element.(*ast.KeyValueExpr); isNamed && types.ExprString(field.Key) == "Key" {
				return field.Value
			}
		}
	}
	return nil
}
