// Package casetest finds the cases of testdata/cases by their content. A test that selected
// them by folder would silently run others once a case is filed elsewhere.
package casetest

import (
	"encoding/json"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/stretchr/testify/require"
)

// Case is a folder with a case.json.
type Case struct {
	// Name is the folder's own name, which no other case has.
	Name string `json:"-"`
	// Dir is absolute.
	Dir string `json:"-"`
	// Git is true if before/ is the committed state, and after/ the work tree.
	Git  bool
	Runs []Run
}

// Run is one command line of a case.
type Run struct {
	Args  []string
	Stdin string
}

// root is found before a test changes the working directory.
var root = findRoot()

func findRoot() string {
	dir, _ := os.Getwd() // Select reports that there are no cases
	for dir != filepath.Dir(dir) {
		cases := filepath.Join(dir, "testdata", "cases")
		if _, err := os.Stat(filepath.Join(cases, "pending.txt")); err == nil {
			return cases
		}
		dir = filepath.Dir(dir)
	}
	return ""
}

// readAll reads the cases once for all tests of a package, and sorts them by name.
var readAll = sync.OnceValues(func() ([]Case, error) {
	files, err := filepath.Glob(filepath.Join(root, "*", "*", "case.json"))
	if err != nil {
		return nil, err
	}

	var all []Case
	for _, file := range files {
		text, err := os.ReadFile(file)
		if err != nil {
			return nil, err
		}

		c := Case{Dir: filepath.Dir(file)}
		c.Name = filepath.Base(c.Dir)
		if err := json.Unmarshal(text, &c); err != nil {
			return nil, fmt.Errorf("%s: %w", file, err)
		}
		all = append(all, c)
	}

	slices.SortFunc(all, func(a, b Case) int { return strings.Compare(a.Name, b.Name) })
	return all, nil
})

// Select returns the wanted cases, sorted by name. It fails if there are fewer than least.
// Tests share the runs of a case, so they must not change them.
func Select(t *testing.T, least int, wanted func(Case) bool) []Case {
	t.Helper()
	all, err := readAll()
	require.NoError(t, err)

	selected := slices.DeleteFunc(slices.Clone(all), func(c Case) bool { return !wanted(c) })
	require.GreaterOrEqual(t, len(selected), least, "too few cases fit")
	return selected
}

// Dir is the folder of the case with a name.
func Dir(t *testing.T, name string) string {
	t.Helper()
	named := Select(t, 0, func(c Case) bool { return c.Name == name })
	require.Len(t, named, 1, "cases named %s", name)
	return named[0].Dir
}

// Copy is a copy of that folder. In place, check would read this whole repository as the case's context.
func Copy(t *testing.T, name string) string {
	t.Helper()
	dir := t.TempDir()
	require.NoError(t, os.CopyFS(dir, os.DirFS(Dir(t, name))))
	return dir
}

// String returns the name.
func (c Case) String() string { return c.Name }

// Command is that of the first run.
func (c Case) Command() string {
	if len(c.Runs[0].Args) == 0 {
		return "fn"
	}
	return c.Runs[0].Args[0]
}

// Files lists the files and folders of the case that match a glob.
func (c Case) Files(glob string) []string {
	names, _ := fs.Glob(os.DirFS(c.Dir), glob) // a bad pattern selects too few cases
	for i, name := range names {
		names[i] = filepath.Join(c.Dir, name)
	}
	return names
}

// Has reports whether a file or folder of the case matches a glob.
func (c Case) Has(glob string) bool { return len(c.Files(glob)) > 0 }

var kindField = regexp.MustCompile(`\bkind"?: *"?([A-Z]\w*)`)

// Kinds lists the kinds that the input files define or refer to.
func (c Case) Kinds(t *testing.T) []string {
	t.Helper()
	files := os.DirFS(c.Dir)

	var kinds []string
	err := fs.WalkDir(files, ".", func(name string, entry fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		if entry.IsDir() || name == "case.json" {
			return nil
		}

		text, err := fs.ReadFile(files, name)
		for line := range strings.Lines(string(text)) {
			if !strings.Contains(line, "kind") {
				continue // The pattern is slow.
			}
			for _, match := range kindField.FindAllStringSubmatch(line, -1) {
				kinds = append(kinds, match[1])
			}
		}
		return err
	})
	require.NoError(t, err)

	slices.Sort(kinds)
	return slices.Compact(kinds)
}

// HasKind reports whether the input files define or refer to one of the kinds.
func (c Case) HasKind(t *testing.T, kinds ...string) bool {
	t.Helper()
	return slices.ContainsFunc(c.Kinds(t), func(kind string) bool { return slices.Contains(kinds, kind) })
}

// NodePoolDumps lists the YAML files of the cases that explain NodePools.
func NodePoolDumps(t *testing.T) []string {
	t.Helper()
	explainsNodePools := func(c Case) bool { return c.Command() == "explain" && c.HasKind(t, "NodePool") }

	var files []string
	for _, c := range Select(t, 200, explainsNodePools) {
		files = append(files, c.Files("*.yaml")...)
	}
	return files
}
