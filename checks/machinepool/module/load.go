package module

import (
	"fmt"
	"path"
	"slices"
	"strings"
)

// Load reads the module in a directory of the tree and the local modules it
// calls. Calls never leave dir: a source that does is a Problem of the call. It
// fails with a *ParseError when a file does not parse, and with ErrNoFiles when
// the runtime finds nothing in dir.
func Load(t *Tree, dir string, runtime Runtime) (*Module, error) {
	l := &loader{tree: t, root: path.Clean(dir), runtime: runtime, loaded: map[string]*Module{}, inProgress: map[string]bool{}}
	if !t.HasModule(l.root, runtime) {
		return nil, fmt.Errorf("%s: %w for %s", t.DisplayPath(l.root), ErrNoFiles, runtime)
	}
	return l.load(l.root)
}

type loader struct {
	tree       *Tree
	root       string
	runtime    Runtime
	loaded     map[string]*Module
	inProgress map[string]bool
}

func (l *loader) load(dir string) (*Module, error) {
	if m := l.loaded[dir]; m != nil {
		return m, nil
	}
	l.inProgress[dir] = true
	defer delete(l.inProgress, dir)
	m, err := readDirectory(l.tree, dir, l.runtime)
	if err != nil {
		return nil, err
	}
	for _, c := range m.Calls {
		if err := l.resolve(m, c); err != nil {
			return nil, err
		}
	}
	l.loaded[dir] = m
	return m, nil
}

// resolve loads the module that c calls, or records in c why it cannot be loaded.
func (l *loader) resolve(m *Module, c *Call) (err error) {
	if !isLocal(c.Source) {
		c.Remote = true
		return nil
	}
	target := path.Join(m.Dir, c.Source)
	switch {
	case !isWithinDir(target, l.root):
		c.Problem = "its source is outside the module directory"
	case l.whyNotRead(target) != "":
		c.Problem = l.whyNotRead(target)
	case l.inProgress[target]:
		c.Problem = "the module calls itself"
	case !l.tree.HasModule(target, l.runtime):
		c.Problem = "its source directory contains no Terraform files"
	default:
		c.Module, err = l.load(target)
	}
	return err
}

func (l *loader) whyNotRead(dir string) string {
	for p := dir; p != "." && p != "/"; p = path.Dir(p) {
		if why := l.tree.Refused[p]; why != "" {
			return why
		}
	}
	return ""
}

func isLocal(source string) bool {
	return source == "." || source == ".." || strings.HasPrefix(source, "./") || strings.HasPrefix(source, "../")
}

func isWithinDir(p, dir string) bool {
	if p == ".." || strings.HasPrefix(p, "../") {
		return false
	}
	return dir == "." || p == dir || strings.HasPrefix(p, dir+"/")
}

func readDirectory(t *Tree, dir string, runtime Runtime) (*Module, error) {
	set := t.selectFiles(dir, runtime)
	m := &Module{Tree: t, Dir: dir, Runtime: runtime}
	decl := &declarations{index: map[string]int{}}
	for i, p := range slices.Concat(set.primary, set.override) {
		f, err := parseFile(t, p)
		if err != nil {
			return nil, err
		}
		m.Files = append(m.Files, f)
		for _, b := range f.Blocks {
			if i < len(set.primary) {
				decl.add(b)
			} else if err := decl.override(b); err != nil {
				return nil, err
			}
		}
	}
	m.Duplicates = decl.duplicates
	m.decode(decl.blocks)
	return m, nil
}

// RuntimeOf returns want, unless only OpenTofu can read the directory.
func RuntimeOf(t *Tree, dir string, want Runtime) Runtime {
	if !t.HasModule(dir, want) && t.HasModule(dir, OpenTofu) {
		return OpenTofu
	}
	return want
}
