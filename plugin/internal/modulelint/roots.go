package modulelint

import (
	"errors"
	"fmt"
	"path"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source"
)

// loadRootModules loads the Terraform modules of a tree, and returns those to lint on their own:
//
//	examples/basic  calls pool       returned, because nothing calls it
//	pool            calls pool/disk  returned, because it implements a MachinePool and its caller does not
//	pool/disk                        left out, because it is linted as a part of pool
//
// A module that fails to load adds an error, but does not stop the others.
func (l Linter) loadRootModules(t *module.Tree) ([]*Module, error) {
	dirs := slices.DeleteFunc(t.Directories(), func(dir string) bool { return isFixture(dir) || source.Ignored(l.Ignore, dir) })
	if l.onlyDirs != nil {
		dirs = l.onlyDirs
	}
	if len(dirs) == 0 {
		return nil, fmt.Errorf("%s: %w below it", t.Name, module.ErrNoFiles)
	}
	all := lists.Map(dirs, func(dir string) *Module { return &Module{Tree: t, Dir: dir} })
	forEachInParallel(all, func(_ int, m *Module) { l.load(m) })

	var failures []error
	called := map[string]bool{}
	calledByPool := map[string]bool{}
	for _, m := range all {
		if m.Err != nil {
			failures = appendDistinct(failures, m.Err)
			continue
		}
		for _, c := range m.Loaded.Calls {
			if target := path.Join(m.Dir, c.Source); !c.Remote && target != m.Dir {
				called[target] = true
				calledByPool[target] = calledByPool[target] || m.isPool()
			}
		}
	}
	return slices.DeleteFunc(all, func(m *Module) bool {
		switch {
		case m.Err != nil:
			return true
		case m.isPool():
			return calledByPool[m.Dir]
		default:
			return called[m.Dir]
		}
	}), errors.Join(failures...)
}

// isFixture reports whether a folder is in or below testdata, where tools keep modules that are wrong on purpose.
// dir is relative to the folder that is searched, so a user can still name such a folder.
func isFixture(dir string) bool { return slices.Contains(strings.Split(dir, "/"), "testdata") }

// appendDistinct appends err to all, unless all has an error with the same text. A broken file in a shared
// module would otherwise be reported once for each caller.
func appendDistinct(all []error, err error) []error {
	if slices.ContainsFunc(all, func(e error) bool { return e.Error() == err.Error() }) {
		return all
	}
	return append(all, err)
}
