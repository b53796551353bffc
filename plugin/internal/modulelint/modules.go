package modulelint

import (
	"errors"
	"fmt"
	"io"
	"path"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/contract"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/display"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/symptom"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/panics"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/parallel"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/project"
)

// Linter holds the options for finding and linting pool modules (Terraform modules that implement a
// MachinePool).
type Linter struct {
	// Runtime is Terraform or OpenTofu. Unless RuntimeExplicit is set, a module that has files only for
	// the other runtime is read with that one.
	Runtime         module.Runtime
	RuntimeExplicit bool
	// Recursive searches a tree for modules, except in testdata and in the folders that Ignore matches.
	Recursive bool
	Ignore    []string
	// AllowWarnings are the rules whose warnings become infos.
	AllowWarnings []string
	// Log receives a line for each module that is skipped or read with the other runtime.
	Log io.Writer

	// onlyDirs, if set, limits the search to these folders.
	onlyDirs []string
}

// Module is one Terraform module and the result of linting it.
type Module struct {
	// Tree has the files, and Dir is the module's folder among them.
	Tree *module.Tree
	Dir  string
	// ConfigMap holds the files, if they are not in a folder.
	ConfigMap *model.Object

	// Loading sets these. input is what the rules read, and is released after they have run.
	input      *machinepool.Input
	Loaded     *module.Module
	whyNotPool string // empty for a pool module

	// Linting sets these. Err is also set if loading fails.
	Result model.Result
	Err    error
	// symptoms are findings that are withheld from Result, because other findings explain them.
	symptoms []symptom.Symptom
}

func (m *Module) isPool() bool { return m.whyNotPool == "" }

// Modules lints the modules of the trees. It returns those that could be linted, ordered by tree and
// then by path, and the errors of the others.
func (l Linter) Modules(trees []*module.Tree) ([]*Module, error) {
	var list []*Module
	var failures error
	for _, t := range trees {
		if !l.Recursive {
			list = append(list, &Module{Tree: t, Dir: "."})
			continue
		}
		roots, err := l.loadRootModules(t)
		failures = errors.Join(failures, err)
		list = append(list, roots...)
	}

	l.Check(list)
	for _, m := range list {
		l.logRuntimeFallback(m)
		var notPool NoPoolError
		if l.Recursive && errors.As(m.Err, &notPool) {
			fmt.Fprintln(l.Log, display.Clean(notPool.reason()))
			continue
		}
		failures = errors.Join(failures, m.Err)
	}
	return slices.DeleteFunc(list, func(m *Module) bool { return m.Err != nil }), failures
}

// NoPoolError reports a module that is not a pool module. A recursive search skips such modules.
type NoPoolError struct{ dir, because string }

// Error returns the reason and the advice on one line.
func (e NoPoolError) Error() string {
	return e.reason() + ". lint checks only modules that implement a MachinePool for the Cluster API Terraform provider. To adapt an ordinary module, wrap it as in " +
		project.FileURL("examples/wrapped-module/main.tf")
}

func (e NoPoolError) reason() string { return e.dir + ": not a pool module, because " + e.because }

// Check loads and evaluates the modules in parallel. They are independent, so the result does not
// depend on the number of workers.
func (l Linter) Check(list []*Module) {
	rules := machinepool.Rules()
	forEachInParallel(list, func(i int, m *Module) {
		if m.input == nil { // A recursive search has loaded its modules already.
			l.load(m)
		}
		if m.Err == nil && !m.isPool() {
			m.Err = NoPoolError{dir: m.Name(), because: m.whyNotPool}
		}
		if m.Err != nil {
			return
		}

		m.Result = machinepool.Evaluate(m.input)
		m.symptoms = symptom.HiddenBy(m.Result.Findings, rules, m.input)
		m.input = nil
		m.Loaded.Forget() // Free the memory of the analysis.

		// Order sorts the findings of a report by module.
		for j := range m.Result.Findings {
			m.Result.Findings[j].Order = i
		}
		for j := range m.symptoms {
			m.symptoms[j].Finding.Order = i
		}
		l.allowWarnings(m)
	})
}

// forEachInParallel calls do for each module. A panic becomes the error of that module.
func forEachInParallel(list []*Module, do func(int, *Module)) {
	parallel.Each(parallel.Processors, list, func(i int, m *Module) {
		defer func() {
			if p := recover(); p != nil {
				m.Err = fmt.Errorf("%s: internal error in %s (%T); this is a bug in rollout-pin", m.Name(), panics.Origin(), p)
			}
		}()
		do(i, m)
	})
}

// load parses a module. If Terraform and OpenTofu may read different files, it also loads the other
// runtime's view, so that rules can compare the two.
func (l Linter) load(m *Module) {
	want := l.Runtime
	if !l.RuntimeExplicit {
		want = module.RuntimeOf(m.Tree, m.Dir, want)
	}
	if m.Loaded, m.Err = module.Load(m.Tree, m.Dir, want); m.Err != nil {
		return
	}
	m.input = &machinepool.Input{Module: m.Loaded, Contract: contract.V1Alpha1()}
	m.whyNotPool = machinepool.NoPool(m.Loaded, m.input.Contract, l.Recursive)

	other := module.OpenTofu
	if want == module.OpenTofu {
		other = module.Terraform
	}
	if hasTofuFiles(m.Tree) && m.Tree.HasModule(m.Dir, other) {
		if m.input.Other, m.Err = module.Load(m.Tree, m.Dir, other); m.Err != nil {
			m.Err = fmt.Errorf("cannot load the files that %s would read: %w", other, m.Err)
		}
	}
}

func hasTofuFiles(t *module.Tree) bool {
	for name := range t.Files {
		if strings.HasSuffix(name, ".tofu") || strings.HasSuffix(name, ".tofu.json") {
			return true
		}
	}
	return false
}

func (l Linter) logRuntimeFallback(m *Module) {
	if m.Err == nil && m.Loaded.Runtime != l.Runtime {
		fmt.Fprintf(l.Log, "%s: read as %s, because the module has no files for %s\n", display.Clean(m.Name()), m.Loaded.Runtime, l.Runtime)
	}
}

// Name returns the module's directory as it is shown to the user.
func (m *Module) Name() string {
	if m.Dir == "." {
		return m.Tree.Name
	}
	return path.Join(m.Tree.Name, m.Dir)
}
