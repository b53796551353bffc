package lint

import (
	"bytes"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/fix"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/suppress"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/parallel"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/modulelint"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report"
)

// repair fixes modules in memory. A fix that would make them worse is left out;
// refused tells which and why.
func (o *Options) repair(modules []*modulelint.Module, accepted suppress.Suppressor) (fixed []*modulelint.Module, refused []string) {
	groups := sharingFiles(modules)
	parallel.Each(parallel.Processors, groups, func(_ int, r *repairs) {
		r.options, r.accepted = o, accepted
		r.try(r.flaws())
	})
	after := map[*modulelint.Module]*modulelint.Module{}
	for _, r := range groups {
		for i, m := range r.before {
			after[m] = r.after[i]
		}
		refused = append(refused, r.refused...)
	}
	return lists.Map(modules, func(m *modulelint.Module) *modulelint.Module { return after[m] }), refused
}

// repairs are the fixes of modules that are read from common files.
type repairs struct {
	options  *Options
	accepted suppress.Suppressor
	// before are the modules as they were, after with the fixes that were taken.
	before, after []*modulelint.Module
	taken         []flaw
	refused       []string
}

// flaw is what a fix is for, wherever it has moved.
type flaw struct{ rule, subject, file string }

func flawOf(f *model.Finding) flaw { return flaw{f.Rule, f.Subject, f.File} }

// sharingFiles groups modules.
func sharingFiles(modules []*modulelint.Module) []*repairs {
	group, first := make([]int, len(modules)), map[string]int{}
	for i, m := range modules {
		group[i] = i
		m.Loaded.Walk(func(part *module.Module) {
			for _, f := range part.Files {
				other, read := first[f.Name]
				if !read {
					first[f.Name] = i
					continue
				}
				for k, old := 0, group[i]; k <= i; k++ {
					if group[k] == old {
						group[k] = group[other]
					}
				}
			}
		})
	}
	of := map[int]*repairs{}
	var out []*repairs
	for i, m := range modules {
		r := of[group[i]]
		if r == nil {
			r = &repairs{}
			of[group[i]], out = r, append(out, r)
		}
		r.before = append(r.before, m)
		r.after = r.before
	}
	return out
}

// flaws lists what could be fixed at first.
func (r *repairs) flaws() []flaw {
	return lists.Distinct(lists.Map(r.fixable(r.before), flawOf))
}

// try takes more fixes. Those that make the modules worse together are tried in
// halves.
func (r *repairs) try(more []flaw) {
	if len(more) == 0 {
		return
	}
	taken := slices.Concat(r.taken, more)
	after, why := r.mend(taken)
	switch {
	case why == "":
		r.taken, r.after = taken, after
	case len(more) == 1:
		r.refused = append(r.refused, fmt.Sprintf("%s: %s for %s is not fixed, because that would lead to %s", more[0].file, more[0].rule, more[0].subject, why))
	default:
		r.try(more[:len(more)/2])
		r.try(more[len(more)/2:])
	}
}

// fixRounds bounds how often fixes are applied and looked for again. Fixes that
// touch the same text take one round each.
const fixRounds = 20

// mend applies the fixes for some flaws, and for what only comes up behind them,
// until none is left. why says what is worse then.
func (r *repairs) mend(wanted []flaw) (after []*modulelint.Module, why string) {
	refused := slices.DeleteFunc(r.flaws(), func(f flaw) bool { return slices.Contains(wanted, f) })
	after = r.before
	for range fixRounds {
		taken := lists.Filter(r.fixable(after), func(f *model.Finding) bool { return !slices.Contains(refused, flawOf(f)) })
		next, err := applyFixes(after, lists.Map(taken, func(f *model.Finding) *model.Fix { return f.Fix }))
		if err != nil {
			return nil, err.Error()
		}
		if next == nil {
			break
		}
		r.options.linter().Check(next)
		if i := slices.IndexFunc(next, func(m *modulelint.Module) bool { return m.Err != nil }); i >= 0 {
			return nil, next[i].Err.Error()
		}
		after = next
	}
	for i, m := range after {
		if f := newFinding(r.before[i], m); f != nil {
			return nil, f.Rule + " for " + f.Subject
		}
	}
	return after, ""
}

// fixable lists the findings with a fix that is proved and that nobody accepted.
func (r *repairs) fixable(modules []*modulelint.Module) []*model.Finding {
	return lists.Concat(modules, func(m *modulelint.Module) []*model.Finding {
		accepted := r.accepted
		accepted.Comments = m.Comments()
		findings := report.Pointers(slices.Clone(m.Result.Findings))
		accepted.Apply(findings)
		return lists.Filter(findings, func(f *model.Finding) bool {
			return f.Fix != nil && len(f.Fix.Edits) > 0 && f.Suppressed == nil && !f.Assumed
		})
	})
}

// newFinding is the first finding that a module did not have, nil without one. A
// declaration that was missing may get a milder finding in place of that.
func newFinding(before, after *modulelint.Module) *model.Finding {
	i := slices.IndexFunc(after.Result.Findings, func(f model.Finding) bool {
		declared := strings.HasPrefix(f.Subject, "var.") || strings.HasPrefix(f.Subject, "output.")
		return !slices.ContainsFunc(before.Result.Findings, func(old model.Finding) bool {
			milder := f.Severity.Rank() - old.Severity.Rank()
			return old.Subject == f.Subject && (old.Rule == f.Rule && milder >= 0 || declared && milder > 0)
		})
	})
	if i < 0 {
		return nil
	}
	return &after.Result.Findings[i]
}

// applyFixes returns the modules with changed files, not judged yet; nil when
// nothing changes.
func applyFixes(modules []*modulelint.Module, fixes []*model.Fix) ([]*modulelint.Module, error) {
	edits := fix.Select(fixes)
	changed := map[*module.Tree]*module.Tree{}
	for _, t := range treesOf(modules) {
		files := maps.Clone(t.Files)
		for p, before := range t.Files {
			list := edits[t.DisplayPath(p)]
			if len(list) == 0 {
				continue
			}
			after, err := fix.Apply(before, list)
			if err != nil {
				return nil, err
			}
			if !bytes.Equal(after, before) {
				files[p] = after
				changed[t] = &module.Tree{Name: t.Name, Files: files, Refused: t.Refused}
			}
		}
	}
	if len(changed) == 0 {
		return nil, nil
	}
	out := make([]*modulelint.Module, len(modules))
	for i, m := range modules {
		out[i] = &modulelint.Module{Tree: m.Tree, Dir: m.Dir}
		if t := changed[m.Tree]; t != nil {
			out[i].Tree = t
		}
	}
	return out, nil
}
