package lint

import (
	"errors"
	"fmt"
	"maps"
	"path"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/contract"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/suppress"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/parallel"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source"
)

// Module is one module and what was found in it.
type Module struct {
	Tree *module.Tree
	Dir  string
	// input is there until the module was evaluated: the analysis in it is large.
	input  *machinepool.Input
	module *module.Module
	// noPool says why it is a module of another kind.
	noPool string
	result checks.Result
	Err    error
}

// Modules checks the modules of the trees side by side. The order of the
// answer is that of the command line, then that of the paths.
func (o *Options) Modules(trees []*module.Tree) ([]*Module, error) {
	var list []*Module
	var failures error
	for _, t := range trees {
		if !o.Recursive {
			list = append(list, &Module{Tree: t, Dir: "."})
			continue
		}
		roots, err := o.roots(t)
		failures = errors.Join(failures, err)
		list = append(list, roots...)
	}
	o.Check(list)
	for _, m := range list {
		o.noteRuntime(m)
		var other NoPoolError
		if o.Recursive && errors.As(m.Err, &other) {
			fmt.Fprintln(o.InputOptions.ErrOut, report.Clean(other.Error()))
			continue
		}
		failures = errors.Join(failures, m.Err)
	}
	return slices.DeleteFunc(list, func(m *Module) bool { return m.Err != nil }), failures
}

// NoPoolError is a module of another kind. In a tree that is no failure.
type NoPoolError struct{ dir, because string }

// Error is one line.
func (e NoPoolError) Error() string { return e.dir + ": not a pool module, because " + e.because }

// Check loads and evaluates modules; a module on its own never depends on
// another, so the result does not depend on the number of workers.
func (o *Options) Check(list []*Module) {
	eachAtOnce(list, func(i int, m *Module) {
		if m.input == nil {
			o.load(m)
		}
		if m.Err == nil && m.noPool != "" {
			m.Err = NoPoolError{m.name(), m.noPool}
		}
		if m.Err != nil {
			return
		}
		m.result = machinepool.Evaluate(m.input)
		m.input = nil
		m.module.Forget()
		for j := range m.result.Findings {
			m.result.Findings[j].Order = i
			o.allow(&m.result.Findings[j])
		}
	})
}

// eachAtOnce does something with each module, side by side. A bug that one of
// them meets is the error of that module.
func eachAtOnce(list []*Module, do func(int, *Module)) {
	parallel.Each(parallel.Processors, list, func(i int, m *Module) {
		defer func() {
			if p := recover(); p != nil {
				m.Err = fmt.Errorf("%s: internal error (%T); this is a bug in rollout-pin", m.name(), p)
			}
		}()
		do(i, m)
	})
}

// load reads a module for its runtime, and for the other one to compare.
func (o *Options) load(m *Module) {
	want := module.Runtime(o.Runtime)
	if !o.runtimeGiven {
		want = module.RuntimeOf(m.Tree, m.Dir, want)
	}
	if m.module, m.Err = module.Load(m.Tree, m.Dir, want); m.Err != nil {
		return
	}
	m.input = &machinepool.Input{Module: m.module, Contract: contract.V1Alpha1()}
	m.noPool = machinepool.NoPool(m.module, m.input.Contract, o.Recursive)
	other := module.OpenTofu
	if want == module.OpenTofu {
		other = module.Terraform
	}
	if hasTofu(m.Tree) && m.Tree.HasModule(m.Dir, other) {
		if m.input.Other, m.Err = module.Load(m.Tree, m.Dir, other); m.Err != nil {
			m.Err = fmt.Errorf("as %s reads it: %w", other, m.Err)
		}
	}
}

// hasTofu reports whether a tree holds files of OpenTofu. Without, both runtimes
// read the same.
func hasTofu(t *module.Tree) bool {
	return slices.ContainsFunc(slices.Collect(maps.Keys(t.Files)), func(p string) bool {
		return strings.HasSuffix(p, ".tofu") || strings.HasSuffix(p, ".tofu.json")
	})
}

// noteRuntime says that a module was read for another runtime than asked.
func (o *Options) noteRuntime(m *Module) {
	if m.Err == nil && m.module.Runtime != module.Runtime(o.Runtime) {
		fmt.Fprintf(o.InputOptions.ErrOut, "%s: read as %s, it has no files for %s\n", report.Clean(m.name()), m.module.Runtime, o.Runtime)
	}
}

// roots loads the modules of a tree and returns those that no other module of
// it calls; a pool module counts even if a module of another kind calls it, an
// example for instance. Files that do not parse are told, and do not hide the
// other modules.
func (o *Options) roots(t *module.Tree) ([]*Module, error) {
	dirs := slices.DeleteFunc(t.Directories(), func(dir string) bool { return source.Ignored(o.Ignore, dir) })
	if len(dirs) == 0 {
		return nil, fmt.Errorf("%s: %w below it", t.Name, module.ErrNoFiles)
	}
	all := lists.Map(dirs, func(dir string) *Module { return &Module{Tree: t, Dir: dir} })
	eachAtOnce(all, func(_ int, m *Module) { o.load(m) })
	var failures error
	called, byPool := map[string]bool{}, map[string]bool{}
	for _, m := range all {
		if m.Err != nil {
			failures = joinNew(failures, m.Err)
			continue
		}
		for _, c := range m.module.Calls {
			if target := path.Join(m.Dir, c.Source); !c.Remote && target != m.Dir {
				called[target] = true
				byPool[target] = byPool[target] || m.noPool == ""
			}
		}
	}
	return slices.DeleteFunc(all, func(m *Module) bool {
		return m.Err != nil || byPool[m.Dir] || called[m.Dir] && m.noPool != ""
	}), failures
}

// joinNew adds an error unless it says the same as one that is there: a broken
// file of a shared module would be told once for each caller.
func joinNew(all, err error) error {
	joined, ok := all.(interface{ Unwrap() []error })
	if ok && slices.ContainsFunc(joined.Unwrap(), func(e error) bool { return e.Error() == err.Error() }) {
		return all
	}
	return errors.Join(all, err)
}

// name is the directory as the user sees it.
func (m *Module) name() string {
	if m.Dir == "." {
		return m.Tree.Name
	}
	return path.Join(m.Tree.Name, m.Dir)
}

// AddTo puts the module into a report. What another module told already about
// the same place, because it calls this one, is told once.
func (m *Module) AddTo(doc *report.Lint, told map[string]bool) {
	unknown := 0
	for _, n := range m.result.NotEvaluated {
		unknown += len(n.Rules)
	}
	doc.Modules = append(doc.Modules, report.LintModule{Dir: m.name(), Runtime: string(m.module.Runtime), Unknown: unknown})
	fresh := slices.DeleteFunc(slices.Clone(m.result.Findings), func(f checks.Finding) bool { return told[place(f)] })
	for _, f := range fresh {
		told[place(f)] = true
	}
	doc.Result.Merge(checks.Result{Findings: fresh, NotEvaluated: m.result.NotEvaluated})
}

// place identifies a finding about a file.
func place(f checks.Finding) string {
	return fmt.Sprintf("%s %s %s:%d:%d", f.Rule, f.Subject, f.File, f.Line, f.Column)
}

// comments lists those that accept findings in the module.
func (m *Module) comments() []suppress.Comment { return machinepool.Comments(m.module) }

// Comments lists those of all modules; a local module that several modules call
// is read once for each, and its comments count once.
func Comments(modules []*Module) []suppress.Comment {
	return lists.Distinct(lists.Concat(modules, (*Module).comments))
}
