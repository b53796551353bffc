package lint

import (
	"bytes"
	"errors"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"

	"github.com/rogpeppe/go-internal/diff"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/display"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/todo"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/modulelint"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/suppression"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/workdir"
)

// fixModules applies the automatic fixes, and returns the fixed modules. With --diff it prints the
// fixes instead, and returns the modules unchanged.
func (o *Options) fixModules(trees []*module.Tree, modules []*modulelint.Module) ([]*modulelint.Module, error) {
	original := map[string]*module.Tree{}
	for _, t := range trees {
		original[t.Name] = t
	}
	suppressor, err := o.Suppressor("lint", suppression.RunInputs{Clock: o.Clock})
	if err != nil {
		return nil, err
	}
	fixed, skipMessages := o.fixInMemory(modules, suppressor)
	for _, r := range skipMessages {
		fmt.Fprintln(o.InputOptions.ErrOut, display.Clean(r))
	}
	files := changedFiles(original, fixed)
	if o.diff {
		return modules, o.showDiff(files)
	}
	if err := o.writeFixes(files); err != nil {
		return nil, err
	}
	o.listWorkLeft(fixed)
	return fixed, nil
}

// listWorkLeft lists the placeholders that this or an earlier run has added. The contract allows their
// values, so the report may have no finding about them.
func (o *Options) listWorkLeft(modules []*modulelint.Module) {
	var lines []string
	for _, m := range modules {
		for _, file := range m.Loaded.Files {
			for _, item := range todo.Find(file.Source) {
				lines = append(lines, fmt.Sprintf("work left: %s:%d: %s", file.Name, item.Line, item.Text))
			}
		}
	}
	for _, line := range lists.Distinct(lines) {
		fmt.Fprintln(o.InputOptions.ErrOut, display.Clean(line))
	}
}

// fixedFile is a file before and after the fixes.
type fixedFile struct {
	name          string
	before, after []byte
}

func treesOf(modules []*modulelint.Module) []*module.Tree {
	return lists.Distinct(lists.Map(modules, func(m *modulelint.Module) *module.Tree { return m.Tree }))
}

func changedFiles(original map[string]*module.Tree, modules []*modulelint.Module) []fixedFile {
	var out []fixedFile
	for _, t := range treesOf(modules) {
		for _, p := range slices.Sorted(maps.Keys(t.Files)) {
			if before := original[t.Name].Files[p]; !bytes.Equal(before, t.Files[p]) {
				out = append(out, fixedFile{t.DisplayPath(p), before, t.Files[p]})
			}
		}
	}
	return out
}

func (o *Options) showDiff(files []fixedFile) error {
	for _, f := range files {
		text := diff.Diff(filepath.ToSlash(f.name), f.before, filepath.ToSlash(f.name)+" (fixed)", f.after)
		if _, err := o.InputOptions.Out.Write(text); err != nil {
			return err
		}
	}
	noun := "files"
	if len(files) == 1 {
		noun = "file"
	}
	_, err := fmt.Fprintf(o.InputOptions.ErrOut, "%d %s would change\n", len(files), noun)
	return err
}

// writeFixes writes the fixed files. It fails if a file changed after it was checked.
func (o *Options) writeFixes(files []fixedFile) error {
	for _, f := range files {
		info, err := os.Stat(f.name)
		if err != nil {
			return fmt.Errorf("fix: %w", err)
		}
		current, err := os.ReadFile(f.name)
		if err != nil {
			return fmt.Errorf("fix: %w", err)
		}
		if bytes.Equal(current, f.after) {
			continue // The file belongs to two directories, and is already fixed.
		}
		if !bytes.Equal(current, f.before) {
			return fmt.Errorf("fix %s: the file changed while it was being checked", f.name)
		}
		if err := errors.Join(workdir.WriteFile(f.name, f.after), os.Chmod(f.name, info.Mode().Perm())); err != nil {
			return fmt.Errorf("fix: %w", err)
		}
		fmt.Fprintf(o.InputOptions.ErrOut, "fixed %s\n", display.Clean(f.name))
	}
	return nil
}
