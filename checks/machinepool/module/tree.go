package module

import (
	"maps"
	"path"
	"slices"
	"strings"
	"sync"

	"github.com/hashicorp/hcl/v2"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// Runtime is the program that will run the module.
type Runtime string

// The runtimes.
const (
	Terraform Runtime = "terraform"
	OpenTofu  Runtime = "opentofu"
)

// Tree is a directory in memory that holds one module or many. It may be used by
// several goroutines; it must not be copied, nor changed once it was used.
type Tree struct {
	// Name is the directory as the user named it; positions begin with it.
	Name string
	// Files maps slash-separated paths relative to the directory to contents.
	Files map[string][]byte
	// Refused maps the paths that were not read to the reason, such as a symbolic link that is broken
	// or leaves the directory.
	Refused map[string]string

	// parsed caches parsed files, as several modules may call the same local module.
	parsed sync.Map
	// filesByDir holds the sorted names of the module files in each directory.
	filesByDir map[string][]string
	indexOnce  sync.Once
}

// DisplayPath is a path of the tree as users see it.
func (t *Tree) DisplayPath(p string) string {
	switch {
	case t.Name == "" || t.Name == ".":
		return p
	case p == ".":
		return t.Name
	}
	return strings.TrimSuffix(t.Name, "/") + "/" + p
}

// Position turns a range into the position of its start.
func Position(r hcl.Range) model.Position {
	return model.Position{File: r.Filename, Line: r.Start.Line, Column: r.Start.Column}
}

// suffixes lists the suffixes of module files. For OpenTofu, main.tofu hides main.tf.
var suffixes = []struct{ suffix, hides string }{
	{".tofu", ".tf"},
	{".tofu.json", ".tf.json"},
	{".tf", ""},
	{".tf.json", ""},
}

type fileSet struct {
	primary, override []string
}

// selectFiles classifies the files of one directory for a runtime, sorted in the order that it reads
// them.
func (t *Tree) selectFiles(dir string, runtime Runtime) fileSet {
	var set fileSet
	for _, name := range t.moduleFilesIn(dir) {
		base, suffix := splitSuffix(name)
		p := path.Join(dir, name)
		switch {
		case runtime == Terraform && strings.HasPrefix(suffix, ".tofu"):
			// Terraform ignores the files of OpenTofu.
		case runtime == OpenTofu && t.hiddenByTofu(dir, base, suffix):
			// A file of OpenTofu replaces this one.
		case isOverrideName(base):
			set.override = append(set.override, p)
		default:
			set.primary = append(set.primary, p)
		}
	}
	return set
}

func (t *Tree) moduleFilesIn(dir string) []string {
	t.indexOnce.Do(func() {
		t.filesByDir = map[string][]string{}
		for p := range t.Files {
			if IsModuleFile(p) {
				t.filesByDir[path.Dir(p)] = append(t.filesByDir[path.Dir(p)], path.Base(p))
			}
		}
		for _, names := range t.filesByDir {
			slices.Sort(names)
		}
	})
	return t.filesByDir[dir]
}

func (t *Tree) hiddenByTofu(dir, base, suffix string) bool {
	for _, s := range suffixes {
		if s.hides == suffix {
			_, ok := t.Files[path.Join(dir, base+s.suffix)]
			return ok
		}
	}
	return false
}

// splitSuffix cuts a module file name into base name and suffix; the suffix is
// empty for other files.
func splitSuffix(name string) (base, suffix string) {
	for _, s := range suffixes {
		if b, ok := strings.CutSuffix(name, s.suffix); ok {
			return b, s.suffix
		}
	}
	return name, ""
}

func isOverrideName(base string) bool {
	return base == "override" || strings.HasSuffix(base, "_override")
}

// isIgnoredName reports whether the runtimes skip a file: a dotfile or an editor's backup.
func isIgnoredName(name string) bool {
	return strings.HasPrefix(name, ".") || strings.HasSuffix(name, "~") ||
		(strings.HasPrefix(name, "#") && strings.HasSuffix(name, "#"))
}

// HasModule reports whether a directory of the tree holds files that the
// runtime reads.
func (t *Tree) HasModule(dir string, runtime Runtime) bool {
	set := t.selectFiles(path.Clean(dir), runtime)
	return len(set.primary)+len(set.override) > 0
}

// IsModuleFile reports whether a runtime reads files of this name.
func IsModuleFile(name string) bool {
	_, suffix := splitSuffix(path.Base(name))
	return suffix != "" && !isIgnoredName(path.Base(name))
}

// Directories lists the directories of the tree that hold module files of
// either runtime, sorted.
func (t *Tree) Directories() []string {
	t.moduleFilesIn(".") // Fills t.filesByDir.
	return slices.Sorted(maps.Keys(t.filesByDir))
}
