package checkrun

import (
	"errors"
	"fmt"
	"io/fs"
	"path/filepath"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/realpath"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/modulelint"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/workdir"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source"
)

// moduleSelection says which Terraform modules `--checks lint` examines. It combines the setting "modules" from
// before and after the change. A pull request that edits `modules: [a, b]` to `modules: [a]` still has b linted,
// so it cannot exempt a module that it breaks.
type moduleSelection struct {
	// current are the folders that the setting lists now, and droppedByChange those it listed before.
	current, droppedByChange []string
	// searchAll is true if either version of the setting is empty, which means "find all modules".
	searchAll bool
}

func (p Policy) selectModules() moduleSelection {
	current, base := p.revisions.Current, p.base
	named := lists.Distinct(lists.Map(current.Modules, current.Path))
	before := lists.Distinct(lists.Map(base.Modules, base.Path))
	return moduleSelection{
		current:         named,
		droppedByChange: lists.Filter(before, func(dir string) bool { return !slices.Contains(named, dir) }),
		searchAll:       len(named) == 0 || len(before) == 0,
	}
}

// lintFolders lints the modules that the setting "modules" lists, or else searches folders.
func (r reader) lintFolders(folders []folder) ([]*modulelint.Module, error) {
	if _, inHook := r.Source.(*Sync); inHook {
		return r.lintArtifacts(folders)
	}
	selection := r.Policy.selectModules()

	var modules []*modulelint.Module
	var linted []string
	for _, dir := range slices.Concat(selection.current, selection.droppedByChange) {
		found, err := r.lintFolder(dir)
		if holdsNoModule(dir, err) && slices.Contains(selection.droppedByChange, dir) {
			continue // the change removes the module with its entry
		} else if err != nil {
			return nil, fmt.Errorf("the setting modules: %w", err)
		}
		modules = append(modules, found...)
		linted = append(linted, dir)
	}
	if !selection.searchAll {
		return modules, nil
	}

	found, err := r.searchModules(folders, func(dir string) bool { return !belowAny(linted, dir) })
	return append(modules, found...), err
}

// lintArtifacts lints the modules in the repository files that a Flux or Argo CD hook has downloaded.
func (r reader) lintArtifacts(folders []folder) ([]*modulelint.Module, error) {
	named := r.Policy.revisions.Current.Modules
	return r.searchModules(folders, func(dir string) bool { return len(named) == 0 || belowAny(named, dir) })
}

func (r reader) lintFolder(dir string) ([]*modulelint.Module, error) {
	tree, err := source.ModuleTree(dir)
	if err != nil {
		return nil, err
	}
	return r.linter().Folder(tree)
}

// holdsNoModule reports whether the error of linting a path only says that no pool module is there.
func holdsNoModule(dir string, err error) bool {
	if err != nil && !realpath.IsDir(dir) {
		return true
	}
	if _, isNotPool := errors.AsType[modulelint.NoPoolError](err); isNotPool {
		return true
	}
	return errors.Is(err, fs.ErrNotExist) || errors.Is(err, module.ErrNoFiles)
}

func (r reader) searchModules(folders []folder, wanted func(dir string) bool) ([]*modulelint.Module, error) {
	var modules []*modulelint.Module
	for _, f := range folders {
		skip := func(dir string) bool { return f.ignored(dir) || !wanted(f.head.displayName(dir)) }
		found, err := r.linter().Search(f.head.tree, filepath.ToSlash(filepath.Clean(f.head.root)), skip)
		if err != nil {
			return nil, err
		}
		modules = append(modules, found...)
	}
	return modules, nil
}

func belowAny(dirs []string, name string) bool {
	return slices.ContainsFunc(dirs, func(dir string) bool {
		_, ok := workdir.PathWithin(dir, name)
		return ok
	})
}
