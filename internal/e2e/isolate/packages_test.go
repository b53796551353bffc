package isolate_test

import (
	"go/parser"
	"go/token"
	"io/fs"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

const (
	root       = "../../.."
	importPath = "github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/isolate"
)

func TestEveryTestPackageIsIsolated(t *testing.T) {
	var packages []string
	err := filepath.WalkDir(root, func(name string, d fs.DirEntry, err error) error {
		switch {
		case err != nil || name == root:
			return err
		case d.IsDir() && (d.Name() == "testdata" || strings.HasPrefix(d.Name(), ".")):
			return filepath.SkipDir
		case strings.HasSuffix(name, "_test.go") && !slices.Contains(packages, filepath.Dir(name)):
			packages = append(packages, filepath.Dir(name))
		}
		return nil
	})
	require.NoError(t, err)
	require.Contains(t, packages, filepath.Join(root, "test", "oracle"), "other modules count too")
	for _, dir := range packages {
		files, err := filepath.Glob(filepath.Join(dir, "*_test.go"))
		require.NoError(t, err)
		if !slices.ContainsFunc(files, importsIsolate) {
			t.Errorf("add %s with the line: import _ %q", filepath.Join(dir, "isolate_test.go"), importPath)
		}
	}
}

func importsIsolate(name string) bool {
	file, err := parser.ParseFile(token.NewFileSet(), name, nil, parser.ImportsOnly)
	if err != nil {
		return false
	}
	for _, spec := range file.Imports {
		if spec.Path.Value == strconv.Quote(importPath) {
			return true
		}
	}
	return false
}
