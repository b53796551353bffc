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

// fixInMemory returns the modules with their automatic fixes applied, and writes no file. It skips the
// fixes that cause new findings, and returns a message for each in refused.
func (o *Options) fixInMemory(modules []*modulelint.Module, suppressor suppress.Suppressor) (fixed []*modulelint.Module, refused []string) {
	groups := groupBySharedFiles(modules)
	parallel.Each(parallel.Processors, groups, func(_ int, group *fixGroup) {
		group.options = o
		group.suppressor = suppressor
		group.tryFixes(group.initiallyFixable())
	})
	after := map[*modulelint.Module]*modulelint.Module{}
	for _, group := range groups {
		for i, m := range group.before {
			after[m] = group.after[i]
		}
		refused = append(refused, group.refused...)
	}
	return lists.Map(modules, func(m *modulelint.Module) *modulelint.Module { return after[m] }), refused
}

// fixGroup is a set of modules that share files, and so must be fixed together.
type fixGroup struct {
	options    *Options
	suppressor suppress.Suppressor
	// before are the original modules, and after the modules with the applied fixes.
	before, after []*modulelint.Module
	applied       []findingKey
	refused       []string
}

// findingKey identifies a finding, even after other fixes have moved it.
type findingKey struct{ rule, subject, file string }

func keyOf(f *model.Finding) findingKey { return findingKey{f.Rule, f.Subject, f.File} }

func groupBySharedFiles(modules []*modulelint.Module) []*fixGroup {
	group := make([]int, len(modules)) // The group number of each module.
	firstReader := map[string]int{}    // The first module that reads each file.
	for i, m := range modules {
		group[i] = i
		m.Loaded.Walk(func(part *module.Module) {
			for _, f := range part.Files {
				other, shared := firstReader[f.Name]
				if !shared {
					firstReader[f.Name] = i
					continue
				}
				// Merge the group of module i into the group of the other module.
				for k, old := 0, group[i]; k <= i; k++ {
					if group[k] == old {
						group[k] = group[other]
					}
				}
			}
		})
	}

	byNumber := map[int]*fixGroup{}
	var out []*fixGroup
	for i, m := range modules {
		r := byNumber[group[i]]
		if r == nil {
			r = &fixGroup{}
			byNumber[group[i]] = r
			out = append(out, r)
		}
		r.before = append(r.before, m)
		r.after = r.before
	}
	return out
}

func (r *fixGroup) initiallyFixable() []findingKey {
	return lists.Distinct(lists.Map(r.fixable(r.before), keyOf))
}

// tryFixes applies more fixes. If they make the modules worse, it bisects them to find the bad ones.
func (r *fixGroup) tryFixes(candidates []findingKey) {
	if len(candidates) == 0 {
		return
	}
	attempted := slices.Concat(r.applied, candidates)
	after, regression := r.fixRepeatedly(attempted)
	switch {
	case regression == "":
		r.applied, r.after = attempted, after
	case len(candidates) == 1:
		r.refused = append(r.refused, fmt.Sprintf("%s: %s for %s is not fixed, because that would lead to %s", candidates[0].file, candidates[0].rule, candidates[0].subject, regression))
	default:
		r.tryFixes(candidates[:len(candidates)/2])
		r.tryFixes(candidates[len(candidates)/2:])
	}
}

// maxFixRounds limits the rounds of fixing. Fixes that touch the same text take one round each.
const maxFixRounds = 20

// fixRepeatedly fixes the wanted findings, and any that those fixes uncover, starting from the original
// modules. If the result is worse, regression says how.
func (r *fixGroup) fixRepeatedly(wanted []findingKey) (after []*modulelint.Module, regression string) {
	excluded := slices.DeleteFunc(r.initiallyFixable(), func(f findingKey) bool { return slices.Contains(wanted, f) })
	after = r.before
	for range maxFixRounds {
		toFix := lists.Filter(r.fixable(after), func(f *model.Finding) bool { return !slices.Contains(excluded, keyOf(f)) })
		next, err := applyFixes(after, lists.Map(toFix, func(f *model.Finding) *model.Fix { return f.Fix }))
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
		if f := firstRegression(r.before[i], m); f != nil {
			return nil, f.Rule + " for " + f.Subject
		}
	}
	return after, ""
}

// fixable returns the findings that have edits, and are neither suppressed nor based on assumptions.
func (r *fixGroup) fixable(modules []*modulelint.Module) []*model.Finding {
	return lists.FlatMap(modules, func(m *modulelint.Module) []*model.Finding {
		suppressor := r.suppressor
		suppressor.Comments = m.Comments()
		findings := report.Pointers(slices.Clone(m.Result.Findings))
		suppressor.Apply(findings)
		return lists.Filter(findings, func(f *model.Finding) bool {
			return f.Fix != nil && len(f.Fix.Edits) > 0 && f.Suppressed == nil && !f.Assumed
		})
	})
}

// firstRegression returns the first finding that the fixes added or made more severe, or nil. It allows
// a variable or output to get a milder finding of another rule, as when a fix declares it.
func firstRegression(before, after *modulelint.Module) *model.Finding {
	i := slices.IndexFunc(after.Result.Findings, func(f model.Finding) bool {
		isDeclaration := strings.HasPrefix(f.Subject, "var.") || strings.HasPrefix(f.Subject, "output.")
		return !slices.ContainsFunc(before.Result.Findings, func(old model.Finding) bool {
			milderBy := f.Severity.Rank() - old.Severity.Rank()
			return old.Subject == f.Subject && (old.Rule == f.Rule && milderBy >= 0 || isDeclaration && milderBy > 0)
		})
	})
	if i < 0 {
		return nil
	}
	return &after.Result.Findings[i]
}

// applyFixes returns edited, unevaluated copies of the modules, or nil if no file changes.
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
