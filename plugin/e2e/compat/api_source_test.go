package compat

import (
	"archive/zip"
	"fmt"
	"go/ast"
	"go/build"
	"go/importer"
	"go/parser"
	"go/token"
	"go/types"
	"io"
	"io/fs"
	"os"
	"os/exec"
	"path"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// All revisions share the dependencies of the work tree, because importing them costs more
// than checking this module. The apidiff command would compile each release with its own
// versions of Kubernetes, which takes minutes.
var (
	fileSet      = token.NewFileSet()
	dependencies = importer.ForCompiler(fileSet, "gc", exportFiles{}.open)
)

// releasedSource returns the Go files of a release, without its tests.
func releasedSource(t *testing.T, release string) fs.FS {
	t.Helper()
	archive := output(t, "git", "archive", "--format=zip", "-0", release, "*.go", ":!*_test.go")
	source, err := zip.NewReader(strings.NewReader(archive), int64(len(archive)))
	require.NoError(t, err)
	return source
}

// loadAPI type-checks packages of this module, and flattens them into one.
func loadAPI(t *testing.T, source fs.FS, dirs []string) *types.Package {
	t.Helper()
	loader := &sourceImporter{source: source, loaded: map[string]*types.Package{}}

	var public []*types.Package
	for _, dir := range dirs {
		pkg, err := loader.Import(module + "/" + dir)
		require.NoError(t, err)
		public = append(public, pkg)
	}
	return flatten(public, loader.loaded)
}

// exportFiles maps import paths to compiled packages in the build cache.
type exportFiles map[string]string

func (files exportFiles) open(name string) (io.ReadCloser, error) {
	if files[name] != "" {
		return os.Open(files[name])
	}

	// One call for everything that the product imports. A release may import a few more.
	list := exec.Command("go", "list", "-export", "-deps", "-f", "{{.ImportPath}} {{.Export}}", name, "./plugin")
	list.Dir = root
	list.Stderr = os.Stderr
	listing, err := list.Output()
	if err != nil {
		return nil, fmt.Errorf("go list %s: %w", name, err)
	}

	for line := range strings.Lines(string(listing)) {
		pkg, file, _ := strings.Cut(strings.TrimSpace(line), " ")
		files[pkg] = file
	}
	return os.Open(files[name])
}

// sourceImporter type-checks only the declarations of this module.
type sourceImporter struct {
	source fs.FS
	loaded map[string]*types.Package
}

func (s *sourceImporter) Import(name string) (*types.Package, error) {
	dir, ours := strings.CutPrefix(name, module+"/")
	if !ours {
		return dependencies.Import(name)
	}
	if pkg := s.loaded[name]; pkg != nil {
		return pkg, nil
	}

	files, err := s.parse(dir)
	if err != nil {
		return nil, fmt.Errorf("package %s: %w", name, err)
	}

	config := types.Config{Importer: s, IgnoreFuncBodies: true}
	s.loaded[name], err = config.Check(name, fileSet, files, nil)
	return s.loaded[name], err
}

// parse reads the files of a package that are built on this system.
func (s *sourceImporter) parse(dir string) ([]*ast.File, error) {
	names, err := fs.Glob(s.source, path.Join(dir, "*.go"))
	if err != nil {
		return nil, err
	}

	system := build.Default
	system.JoinPath = path.Join
	system.OpenFile = func(name string) (io.ReadCloser, error) { return s.source.Open(name) }

	var files []*ast.File
	for _, name := range names {
		if strings.HasSuffix(name, "_test.go") {
			continue
		}
		built, err := system.MatchFile(dir, path.Base(name))
		if err != nil {
			return nil, err
		}
		if !built {
			continue
		}

		text, err := fs.ReadFile(s.source, name)
		if err != nil {
			return nil, err
		}
		file, err := parser.ParseFile(fileSet, name, text, parser.SkipObjectResolution)
		if err != nil {
			return nil, err
		}
		files = append(files, file)
	}

	if len(files) == 0 {
		return nil, fs.ErrNotExist
	}
	return files, nil
}
