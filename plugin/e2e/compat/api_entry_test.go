package compat

import (
	"go/ast"
	"go/doc"
	"go/parser"
	"go/token"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// entryPoints are the functions that docs/scripting.md recommends, by package.
var entryPoints = map[string][]string{
	"plugin":        {"Main", "NewRootCommand"},
	"checks/render": {"Verify"},
}

func TestEntryPointsHaveExamples(t *testing.T) {
	page := strings.Join(lines(t, filepath.Join(root, "docs", "scripting.md")), "\n")

	for dir, names := range entryPoints {
		pkg := documentation(t, dir)
		for _, name := range names {
			assert.Contains(t, page, pkg.Name+"."+name)
			assert.True(t, hasRunnableExample(pkg, name), "%s.%s needs an Example with output", dir, name)
		}
	}
}

func documentation(t *testing.T, dir string) *doc.Package {
	t.Helper()
	names, err := filepath.Glob(filepath.Join(root, dir, "*.go"))
	require.NoError(t, err)

	fset := token.NewFileSet()
	var files []*ast.File
	for _, name := range names {
		file, err := parser.ParseFile(fset, name, nil, parser.ParseComments|parser.SkipObjectResolution)
		require.NoError(t, err)
		files = append(files, file)
	}

	pkg, err := doc.NewFromFiles(fset, files, module+"/"+dir)
	require.NoError(t, err)
	return pkg
}

func hasRunnableExample(pkg *doc.Package, name string) bool {
	for _, function := range pkg.Funcs {
		if function.Name == name && len(function.Examples) > 0 {
			return function.Examples[0].Output != ""
		}
	}
	return false
}
