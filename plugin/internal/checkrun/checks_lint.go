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

// checkLint judges the pool modules in folders and in ConfigMaps.
func (r reader) checkLint(ctx context.Context, all *contents, entry *coverage.Entry) (otherChecks, error) {
	inFolders, err := r.lintFolders(ctx, all.folders)
	if err != nil {
		return otherChecks{}, err
	}
	inConfigMaps, _, err := r.linter().ConfigMaps(all.manifests())
	if err != nil {
		return otherChecks{}, err
	}

	modules := slices.Concat(inFolders, inConfigMaps)
	out := otherChecks{Result: modulelint.Report(modules).Result}
	out.linted = lists.Map(inFolders, func(m *modulelint.Module) string { return workdir.RelativePath(m.Name()) })
	out.head.Comments = modulelint.Comments(modules)
	out.head.Symptoms = modulelint.Symptoms(modules)
	for _, m := range modules {
		out.base.Comments = append(out.base.Comments, m.CommentsIn(func(file string) string { return all.baseText(m, file) })...)
	}

	entry.Examined(len(modules))
	for _, part := range all.unseen {
		entry.Missed(model.NotEvaluated{ID: "lint-check", Because: "modules are not linted in " + part.what, How: part.how})
	}
	return out, nil
}

func (r reader) linter() modulelint.Linter {
	return modulelint.Linter{Runtime: module.Terraform, Ignore: r.Policy.options.Ignore, Log: io.Discard}
}

// moduleChoice says which modules are linted. It joins the setting modules of both sides, so that
// a change can neither take a module out nor end the search.
type moduleChoice struct {
	// named are in the current settings, and dropped only in those of the base.
	named, dropped []string
	// search is true if a side names none.
	search bool
}

func (p Policy) modules(ctx context.Context) (moduleChoice, error) {
	current := p.revisions.Current
	base := p.base
	if p.revisions.Named {
		var err error
		if base, err = p.revisions.InputAt(ctx, p.baseRef); err != nil {
			return moduleChoice{}, err
		}
	}

	named := lists.Distinct(lists.Map(current.Modules, current.Path))
	before := lists.Distinct(lists.Map(base.Modules, base.Path))
	return moduleChoice{
		named:   named,
		dropped: lists.Filter(before, func(dir string) bool { return !slices.Contains(named, dir) }),
		search:  len(named) == 0 || len(before) == 0,
	}, nil
}

func (r reader) lintFolders(ctx context.Context, folders []folder) ([]*modulelint.Module, error) {
	if _, inHook := r.Source.(*Sync); inHook {
		return r.lintArtifacts(folders)
	}
	choice, err := r.Policy.modules(ctx)
	if err != nil {
		return nil, err
	}

	var modules []*modulelint.Module
	var linted []string
	for _, dir := range slices.Concat(choice.named, choice.dropped) {
		found, err := r.lintFolder(dir)
		if isNoModule(err) && slices.Contains(choice.dropped, dir) {
			continue // the change removes the module with its entry
		} else if err != nil {
			return nil, fmt.Errorf("the setting modules: %w", err)
		}
		modules = append(modules, found...)
		linted = append(linted, dir)
	}
	if !choice.search {
		return modules, nil
	}

	found, err := r.searchModules(folders, func(dir string) bool { return !belowAny(linted, dir) })
	return append(modules, found...), err
}

// lintArtifacts takes the setting modules of a hook as paths in the repository.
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

func isNoModule(err error) bool {
	if _, other := errors.AsType[modulelint.NoPoolError](err); other {
		return true
	}
	return errors.Is(err, fs.ErrNotExist) || errors.Is(err, module.ErrNoFiles)
}

func (r reader) searchModules(folders []folder, wanted func(dir string) bool) ([]*modulelint.Module, error) {
	var modules []*modulelint.Module
	for _, f := range folders {
		skip := func(dir string) bool { return f.ignored(dir) || !wanted(f.head.name(dir)) }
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
		_, ok := workdir.Below(dir, name)
		return ok
	})
}

// baseText is a file of a module as the base has it, "" if it is new.
func (c *contents) baseText(m *modulelint.Module, file string) string {
	if m.ConfigMap != nil {
		i := slices.IndexFunc(c.objects, func(o objectChange) bool { return o.head.Object == m.ConfigMap })
		return c.objects[i].baseText(file)
	}
	for _, f := range c.folders {
		if inside, ok := workdir.Below(f.head.root, m.Tree.DisplayPath(file)); ok && f.base.tree != nil {
			return f.baseText(inside)
		}
	}
	return ""
}

// baseText looks for the file of a ConfigMap with a new name in those that the change removes.
func (o objectChange) baseText(file string) string {
	if o.base != nil {
		return string(modulelint.FilesOf(o.base.Object)[file])
	}
	var text []byte
	for _, removed := range o.removed {
		text = append(text, modulelint.FilesOf(removed.Object)[file]...)
	}
	return string(text)
}

// baseText looks for the file of a module that moves among the removed files of that name.
func (f folder) baseText(name string) string {
	if text, err := f.base.tree.ReadFile(name); err == nil {
		return string(text)
	}
	var text []byte
	for _, other := range f.base.tree.Files(".") {
		if path.Base(other) == path.Base(name) && !f.head.tree.Exists(other) {
			removed, _ := f.base.tree.ReadFile(other) // what cannot be read vouches for nothing
			text = append(text, removed...)
		}
	}
	return string(text)
}
