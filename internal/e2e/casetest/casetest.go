// Package casetest finds the cases of testdata/cases by their content. A test that selected
// them by folder would silently run others once a case is filed elsewhere.
package casetest

import (
	"encoding/json"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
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

// Select returns the wanted cases, sorted by name. It fails if there are fewer than least.
func Select(t *testing.T, least int, wanted func(Case) bool) []Case {
	t.Helper()
	files, err := filepath.Glob(filepath.Join(root, "*", "*", "case.json"))
	require.NoError(t, err)

	var selected []Case
	for _, file := range files {
		text, err := os.ReadFile(file)
		require.NoError(t, err)

		c := Case{Dir: filepath.Dir(file)}
		c.Name = filepath.Base(c.Dir)
		require.NoError(t, json.Unmarshal(text, &c), file)

		if wanted(c) {
			selected = append(selected, c)
		}
	}
	require.GreaterOrEqual(t, len(selected), least, "too few cases fit")

	slices.SortFunc(selected, func(a, b Case) int { return strings.Compare(a.Name, b.Name) })
	return selected
}

// Dir is the folder of the case with a name.
func Dir(t *testing.T, name string) string {
	t.Helper()
	dirs, err := filepath.Glob(filepath.Join(root, "*", name))
	require.NoError(t, err)
	require.Len(t, dirs, 1, "cases named %s", name)
	return dirs[0]
}

// Copy is a copy of that folder. In place, check would read this whole repository as the case's context.
func Copy(t *testing.T, name string) string {
	t.Helper()
	dir := t.TempDir()
	require.NoError(t, os.CopyFS(dir, os.DirFS(Dir(t, name))))
	return dir
}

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
		for _, match := range kindField.FindAllSubmatch(text, -1) {
			kinds = append(kinds, string(match[1]))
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
