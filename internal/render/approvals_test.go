package render_test

import (
	"go/ast"
	"go/parser"
	"go/token"
	"io/fs"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// A reviewer can then tell from the names of the edited files that a change writes to approval digests.
func TestOnlyApprovalsFilesChangeApprovalInputs(t *testing.T) {
	want := []string{"approvals.go", "argocd/approvals.go", "chart/approvals.go", "flux/approvals.go", "units/approvals.go"}
	assert.Equal(t, want, sourceFilesWhere(t, mayChangeApprovalInputs))
}

// Inside package render, a file could reach the same lists without calling Approval.
func TestNoFileBypassesApprovalInputs(t *testing.T) {
	usesFields := func(file *ast.File) bool {
		for node := range ast.Preorder(file) {
			if field, ok := node.(*ast.SelectorExpr); ok && (field.Sel.Name == "approval" || field.Sel.Name == "ignoredChanges") {
				return file.Name.Name == "render"
			}
		}
		return false
	}
	assert.Equal(t, []string{"approvals.go", "digests.go"}, sourceFilesWhere(t, usesFields))
}

// sourceFilesWhere searches this package and those below it, without their tests.
func sourceFilesWhere(t *testing.T, matches func(*ast.File) bool) []string {
	t.Helper()
	var names []string
	err := filepath.WalkDir(".", func(name string, _ fs.DirEntry, err error) error {
		if err != nil || !strings.HasSuffix(name, ".go") || strings.HasSuffix(name, "_test.go") {
			return err
		}
		file, err := parser.ParseFile(token.NewFileSet(), name, nil, parser.SkipObjectResolution)
		if err == nil && matches(file) {
			names = append(names, filepath.ToSlash(name))
		}
		return err
	})
	require.NoError(t, err)
	return names
}

// mayChangeApprovalInputs reports whether a file calls Approval() other than in Approval().Texts().
func mayChangeApprovalInputs(file *ast.File) bool {
	calls, reads := 0, 0
	for node := range ast.Preorder(file) {
		if isApprovalCall(node) {
			calls++
		}
		if selector, ok := node.(*ast.SelectorExpr); ok && selector.Sel.Name == "Texts" && isApprovalCall(selector.X) {
			reads++
		}
	}
	return calls > reads
}

func isApprovalCall(node ast.Node) bool {
	call, ok := node.(*ast.CallExpr)
	if !ok {
		return false
	}
	selector, ok := call.Fun.(*ast.SelectorExpr)
	return ok && selector.Sel.Name == "Approval"
}
