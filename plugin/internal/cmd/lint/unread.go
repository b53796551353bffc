package lint

import (
	"fmt"
	"io/fs"
	"path/filepath"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/contract"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/realpath"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source"
)

// unreadModules catches `lint -f DIR` where the user meant `lint DIR`. The flag reads only manifests, so
// the Terraform modules in DIR would seem to pass without being linted.
//
// It fails if DIR itself is such a module, or if the run has nothing else to check. Otherwise it returns
// a note for each MachinePool module below DIR. hasPools says whether the manifests have a MachinePool.
func (o *Options) unreadModules(hasPools bool) ([]model.NotEvaluated, error) {
	nothingElseToCheck := !hasPools && len(o.Dirs) == 0
	var out []model.NotEvaluated
	for _, name := range o.Filenames {
		for _, dir := range o.moduleFolders(name) {
			if o.isLintedDir(dir) {
				continue
			}
			if !nothingElseToCheck && !isPoolModule(dir) {
				continue
			}
			if dir == filepath.Clean(name) {
				return nil, fmt.Errorf("%s is a module, and --filename reads only manifests: use lint %s", dir, dir)
			}
			if nothingElseToCheck {
				return nil, fmt.Errorf("%s holds modules and no MachinePool, and --filename reads only manifests: use lint %s --recursive", name, name)
			}
			out = append(out, model.NotEvaluated{
				ID: "input", Because: dir + " is a pool module, and --filename reads only manifests", How: "also pass " + dir + " as an argument",
			})
		}
	}
	return out, nil
}

// moduleFolders lists the folders with module files at or below a path, sorted.
func (o *Options) moduleFolders(root string) []string {
	var out []string
	// The trailing separator makes WalkDir follow a linked root. Read errors were reported earlier.
	_ = filepath.WalkDir(root+string(filepath.Separator), func(name string, entry fs.DirEntry, err error) error {
		relative, _ := filepath.Rel(root, name)
		if err != nil || relative == "." {
			return nil //nolint:nilerr // reported already, see above
		}
		skipped := strings.HasPrefix(entry.Name(), ".") || source.Ignored(o.Ignore, filepath.ToSlash(relative))
		switch {
		case skipped && entry.IsDir():
			return fs.SkipDir
		case !skipped && !entry.IsDir() && module.IsModuleFile(entry.Name()):
			out = append(out, filepath.Dir(name))
		}
		return nil
	})
	slices.Sort(out)
	return slices.Compact(out)
}

// isLintedDir reports whether dir is one of the arguments, or below one.
func (o *Options) isLintedDir(dir string) bool {
	target, _ := realpath.Canonical(dir) // This fails only without a working directory.
	return slices.ContainsFunc(o.Dirs, func(argument string) bool {
		root, _ := realpath.Canonical(argument)
		relative, err := filepath.Rel(root, target)
		return err == nil && filepath.IsLocal(relative)
	})
}

// isPoolModule reports whether dir holds a Terraform module that implements a MachinePool.
func isPoolModule(dir string) bool {
	tree, err := source.ModuleTree(dir)
	if err != nil {
		return false
	}
	m, err := module.Load(tree, ".", module.RuntimeOf(tree, ".", module.Terraform))
	if err != nil {
		return false
	}
	const requireClearSigns = true // The user did not name this folder.
	whyNoPool := machinepool.NoPool(m, contract.V1Alpha1(), requireClearSigns)
	return whyNoPool == ""
}
