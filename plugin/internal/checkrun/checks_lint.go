package checkrun

import (
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"path"
	"path/filepath"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/coverage"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/modulelint"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/workdir"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source"
)

// checkLint lints the Terraform pool modules in folders and in ConfigMaps.
func (r reader) checkLint(ctx context.Context, all *contents) (groupResult, error) {
	inFolders, err := r.lintFolders(ctx, all.folders)
	if err != nil {
		return groupResult{}, err
	}
	inConfigMaps, _, err := r.linter().ConfigMaps(all.manifests())
	if err != nil {
		return groupResult{}, err
	}

	modules := slices.Concat(inFolders, inConfigMaps)
	out := groupResult{Result: modulelint.Report(modules).Result}
	out.lintedDirs = lists.Map(inFolders, func(m *modulelint.Module) string { return workdir.RelativePath(m.Name()) })
	// A change must not suppress its own findings, so collect the suppression comments from both before
	// and after it. Symptoms are findings that lint withholds because others explain them.
	out.headSuppressions.Comments = modulelint.Comments(modules)
	out.headSuppressions.Symptoms = modulelint.Symptoms(modules)
	for _, m := range modules {
		out.baseSuppressions.Comments = append(out.baseSuppressions.Comments, m.CommentsIn(func(file string) string { return all.baseText(m, file) })...)
	}

	var missed []model.NotEvaluated
	for _, part := range all.unreadParts {
		missed = append(missed, model.NotEvaluated{ID: "lint-check", Because: "Terraform modules are not linted in " + part.what, How: part.how})
	}
	out.coverage = coverage.Result{Examined: len(modules), Gaps: coverage.NewGaps(coverage.Subject, missed...)}
	return out, nil
}

func (r reader) linter() modulelint.Linter {
	return modulelint.Linter{Runtime: module.Terraform, Ignore: r.Policy.options.Ignore, Log: io.Discard}
}

// moduleSelection says which modules are linted. It combines the setting "modules" from before and
// after the change, so that a change cannot exempt a module.
type moduleSelection struct {
	// current are the folders that the setting lists now, and droppedByChange those it listed before.
	current, droppedByChange []string
	// searchAll is true if either version of the setting is empty, which means "find all modules".
	searchAll bool
}

func (p Policy) selectModules(ctx context.Context) (moduleSelection, error) {
	current := p.revisions.Current
	base := p.base
	if p.revisions.FromConfigFlag {
		var err error
		if base, err = p.revisions.InputAt(ctx, p.baseRef); err != nil {
			return moduleSelection{}, err
		}
	}

	named := lists.Distinct(lists.Map(current.Modules, current.Path))
	before := lists.Distinct(lists.Map(base.Modules, base.Path))
	return moduleSelection{
		current:         named,
		droppedByChange: lists.Filter(before, func(dir string) bool { return !slices.Contains(named, dir) }),
		searchAll:       len(named) == 0 || len(before) == 0,
	}, nil
}

// lintFolders lints the modules that the setting "modules" lists, or else searches folders.
func (r reader) lintFolders(ctx context.Context, folders []folder) ([]*modulelint.Module, error) {
	if _, inHook := r.Source.(*Sync); inHook {
		return r.lintArtifacts(folders)
	}
	selection, err := r.Policy.selectModules(ctx)
	if err != nil {
		return nil, err
	}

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
	if err != nil && !isFolder(dir) {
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

// baseText returns a module's file as it was before the change, or "" if the file is new.
func (c *contents) baseText(m *modulelint.Module, file string) string {
	if m.ConfigMap != nil {
		i := slices.IndexFunc(c.objects, func(o objectChange) bool { return o.head.Object == m.ConfigMap })
		return c.objects[i].baseConfigMapText(file)
	}
	for _, f := range c.folders {
		if inside, ok := workdir.PathWithin(f.head.root, m.Tree.DisplayPath(file)); ok && f.base.tree != nil {
			return f.baseFileText(inside)
		}
	}
	return ""
}

// baseConfigMapText returns the previous text of a ConfigMap's file. If the ConfigMap is renamed, it joins that
// file from all removed ones.
func (o objectChange) baseConfigMapText(file string) string {
	if o.base != nil {
		return string(modulelint.FilesOf(o.base.Object)[file])
	}
	var text []byte
	for _, removed := range o.removed {
		text = append(text, modulelint.FilesOf(removed.Object)[file]...)
	}
	return string(text)
}

// baseFileText returns the previous text of a file. If the file is new, it joins the removed files of the
// same name, since the module may have moved.
func (f folder) baseFileText(name string) string {
	if text, err := f.base.tree.ReadFile(name); err == nil {
		return string(text)
	}
	var text []byte
	for _, other := range f.base.tree.Files(".") {
		if path.Base(other) == path.Base(name) && !f.head.tree.Exists(other) {
			removed, _ := f.base.tree.ReadFile(other) // an unreadable file contributes no suppressions
			text = append(text, removed...)
		}
	}
	return string(text)
}
