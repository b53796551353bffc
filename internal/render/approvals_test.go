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
	var writers []string
	err := filepath.WalkDir(".", func(name string, _ fs.DirEntry, err error) error {
		if err != nil || !strings.HasSuffix(name, ".go") || strings.HasSuffix(name, "_test.go") {
			return err
		}
		file, err := parser.ParseFile(token.NewFileSet(), name, nil, parser.SkipObjectResolution)
		if err == nil && mayChangeApprovalInputs(file) {
			writers = append(writers, filepath.ToSlash(name))
		}
		return err
	})
	require.NoError(t, err)

	want := []string{"approvals.go", "argocd/approvals.go", "chart/approvals.go", "flux/approvals.go", "units/approvals.go"}
	assert.Equal(t, want, writers)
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
