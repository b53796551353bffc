// Package modulelint finds and evaluates pool modules, for `lint` and for the gates.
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
	"github.com/rollout-pin/kubectl-rollout-pin/checks/suppress"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/symptom"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/parallel"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/project"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source"
)

// Linter says how modules are read and judged.
type Linter struct {
	// Runtime is the one whose files are read. Unless it is given, a module may have only those of the other.
	Runtime      module.Runtime
	RuntimeGiven bool
	// Recursive searches a tree for modules, except in the folders that Ignore matches.
	Recursive bool
	Ignore    []string
	// AllowWarnings are the rules whose warnings become infos.
	AllowWarnings []string
	// Log is told of modules that are left out, or read for another runtime.
	Log io.Writer

	// only, if set, limits a search to these folders.
	only []string
}

// Module is one module and what was found in it.
type Module struct {
	Tree *module.Tree
	Dir  string
	// ConfigMap holds the files, if they are not in a folder.
	ConfigMap *model.Object
	// input is there until the module was evaluated: the analysis in it is large.
	input  *machinepool.Input
	Loaded *module.Module
	// noPool says why it is a module of another kind.
	noPool string
	Result model.Result
	Err    error
	// symptoms are not in Result.
	symptoms []symptom.Symptom
}

// Modules checks the modules of the trees side by side. The order of the
// answer is that of the command line, then that of the paths.
func (l Linter) Modules(trees []*module.Tree) ([]*Module, error) {
	var list []*Module
	var failures error
	for _, t := range trees {
		if !l.Recursive {
			list = append(list, &Module{Tree: t, Dir: "."})
			continue
		}
		roots, err := l.roots(t)
		failures = errors.Join(failures, err)
		list = append(list, roots...)
	}
	l.Check(list)
	for _, m := range list {
		l.noteRuntime(m)
		var other NoPoolError
		if l.Recursive && errors.As(m.Err, &other) {
			fmt.Fprintln(l.Log, report.Clean(other.reason()))
			continue
		}
		failures = errors.Join(failures, m.Err)
	}
	return slices.DeleteFunc(list, func(m *Module) bool { return m.Err != nil }), failures
}

// NoPoolError is a module of another kind. In a tree that is no failure.
type NoPoolError struct{ dir, because string }

// Error is one line, with the next step.
func (e NoPoolError) Error() string {
	return e.reason() + "; lint is for the MachinePool role of the Cluster API Terraform provider: to adapt an ordinary module, wrap it as in " +
		project.FileURL("examples/wrapped-module/main.tf")
}

func (e NoPoolError) reason() string { return e.dir + ": not a pool module, because " + e.because }

// Check loads and evaluates modules; a module on its own never depends on
// another, so the result does not depend on the number of workers.
func (l Linter) Check(list []*Module) {
	rules := machinepool.Rules()
	eachAtOnce(list, func(i int, m *Module) {
		if m.input == nil {
			l.load(m)
		}
		if m.Err == nil && m.noPool != "" {
			m.Err = NoPoolError{m.Name(), m.noPool}
		}
		if m.Err != nil {
			return
		}
		m.Result = machinepool.Evaluate(m.input)
		m.symptoms = symptom.Behind(m.Result.Findings, rules, m.input)
		m.input = nil
		m.Loaded.Forget()
		for j := range m.Result.Findings {
			m.Result.Findings[j].Order = i
		}
		for j := range m.symptoms {
			m.symptoms[j].Finding.Order = i
		}
		l.allowWarnings(m)
	})
}

// eachAtOnce does something with each module, side by side. A bug that one of
// them meets is the error of that module.
func eachAtOnce(list []*Module, do func(int, *Module)) {
	parallel.Each(parallel.Processors, list, func(i int, m *Module) {
		defer func() {
			if p := recover(); p != nil {
				m.Err = fmt.Errorf("%s: internal error (%T); this is a bug in rollout-pin", m.Name(), p)
			}
		}()
		do(i, m)
	})
}

// load reads a module for its runtime, and for the other one to compare.
func (l Linter) load(m *Module) {
	want := l.Runtime
	if !l.RuntimeGiven {
		want = module.RuntimeOf(m.Tree, m.Dir, want)
	}
	if m.Loaded, m.Err = module.Load(m.Tree, m.Dir, want); m.Err != nil {
		return
	}
	m.input = &machinepool.Input{Module: m.Loaded, Contract: contract.V1Alpha1()}
	m.noPool = machinepool.NoPool(m.Loaded, m.input.Contract, l.Recursive)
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
	for name := range t.Files {
		if strings.HasSuffix(name, ".tofu") || strings.HasSuffix(name, ".tofu.json") {
			return true
		}
	}
	return false
}

// noteRuntime says that a module was read for another runtime than asked.
func (l Linter) noteRuntime(m *Module) {
	if m.Err == nil && m.Loaded.Runtime != l.Runtime {
		fmt.Fprintf(l.Log, "%s: read as %s, it has no files for %s\n", report.Clean(m.Name()), m.Loaded.Runtime, l.Runtime)
	}
}

// roots loads the modules of a tree and returns those that no other module of
// it calls; a pool module counts even if a module of another kind calls it, an
// example for instance. Files that do not parse are told, and do not hide the
// other modules.
func (l Linter) roots(t *module.Tree) ([]*Module, error) {
	dirs := slices.DeleteFunc(t.Directories(), func(dir string) bool { return source.Ignored(l.Ignore, dir) })
	if l.only != nil {
		dirs = l.only
	}
	if len(dirs) == 0 {
		return nil, fmt.Errorf("%s: %w below it", t.Name, module.ErrNoFiles)
	}
	all := lists.Map(dirs, func(dir string) *Module { return &Module{Tree: t, Dir: dir} })
	eachAtOnce(all, func(_ int, m *Module) { l.load(m) })
	var failures error
	called, byPool := map[string]bool{}, map[string]bool{}
	for _, m := range all {
		if m.Err != nil {
			failures = joinNew(failures, m.Err)
			continue
		}
		for _, c := range m.Loaded.Calls {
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

// Name is the directory as the user sees it.
func (m *Module) Name() string {
	if m.Dir == "." {
		return m.Tree.Name
	}
	return path.Join(m.Tree.Name, m.Dir)
}

// AddTo puts the module into a report. What another module told already about
// the same place, because it calls this one, is told once.
func (m *Module) AddTo(doc *report.Lint, told map[string]bool) {
	unknown := 0
	for _, n := range m.Result.NotEvaluated {
		unknown += len(n.Rules)
	}
	doc.Modules = append(doc.Modules, report.LintModule{Dir: m.Name(), Runtime: string(m.Loaded.Runtime), Unknown: unknown})
	fresh := slices.DeleteFunc(slices.Clone(m.Result.Findings), func(f model.Finding) bool { return told[place(f)] })
	for _, f := range fresh {
		told[place(f)] = true
	}
	doc.Result.Merge(model.Result{Findings: fresh, NotEvaluated: m.Result.NotEvaluated})
}

// place identifies a finding about a file.
func place(f model.Finding) string {
	return fmt.Sprintf("%s %s %s:%d:%d", f.Rule, f.Subject, f.File, f.Line, f.Column)
}

// Comments lists those that accept findings in the module.
func (m *Module) Comments() []suppress.Comment { return machinepool.Comments(m.Loaded) }

// Comments lists those of all modules; a local module that several modules call
// is read once for each, and its comments count once.
func Comments(modules []*Module) []suppress.Comment {
	return lists.Distinct(lists.Concat(modules, (*Module).Comments))
}

// Symptoms lists the findings that the modules hold back.
func Symptoms(modules []*Module) []symptom.Symptom {
	return lists.Concat(modules, func(m *Module) []symptom.Symptom { return m.symptoms })
}

// allowWarnings turns each allowed warning into an info that says so, and that hides no symptom.
func (l Linter) allowWarnings(m *Module) {
	for i := range m.Result.Findings {
		if f := &m.Result.Findings[i]; l.allows(*f) {
			f.Severity = model.Info
			f.Message = strings.TrimSuffix(f.Message, ".") + " (allowed by --allow-warning)"
			f.Fix = nil
		}
	}
	for i, s := range m.symptoms {
		m.symptoms[i].Causes = slices.DeleteFunc(s.Causes, l.allows)
	}
}

func (l Linter) allows(f model.Finding) bool {
	allowable := f.Severity == model.Warning || f.Severity == model.Error && wasNoError(f)
	return allowable && slices.Contains(l.AllowWarnings, f.Rule)
}

// wasNoError reports a finding that --allow-warning covered up to v0.9.0, and so still has to.
func wasNoError(f model.Finding) bool {
	switch f.Rule {
	case "pool/bootstrap-mismatch", "output/provider-id-mismatch", "output/provider-id-format", "output/members-mismatch":
		return true
	case "pool/members-filtered":
		return f.Subject == "output."+contract.ProviderIDList
	}
	return false
}
