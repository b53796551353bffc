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
)

// fixInMemory returns the Terraform modules with their automatic fixes applied, and writes no file.
//
// A fix can cause a new finding, even in another module that shares the file. So the modules that share
// files are fixed together and linted again. If the result is worse, bisection finds the fixes to leave
// out, and refused has a message for each.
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

// groupBySharedFiles puts modules into one group if they read the same file, as when both call one child
// module. Groups are transitive: if A shares a file with B, and B another with C, all three form a group.
func groupBySharedFiles(modules []*modulelint.Module) []*fixGroup {
	groupOf := make([]*fixGroup, len(modules))
	firstReader := map[string]int{} // By file name, the index of the first module that reads it.
	for i, m := range modules {
		groupOf[i] = &fixGroup{}
		m.Loaded.Walk(func(called *module.Module) {
			for _, f := range called.Files {
				if other, shared := firstReader[f.Name]; shared {
					replaceGroup(groupOf[:i+1], groupOf[i], groupOf[other])
				} else {
					firstReader[f.Name] = i
				}
			}
		})
	}

	for i, group := range groupOf {
		group.before = append(group.before, modules[i])
		group.after = group.before
	}
	return lists.Distinct(groupOf)
}

func replaceGroup(groups []*fixGroup, old, replacement *fixGroup) {
	for i := range groups {
		if groups[i] == old {
			groups[i] = replacement
		}
	}
}

func (g *fixGroup) initiallyFixable() []findingKey {
	return lists.Distinct(lists.Map(g.fixable(g.before), keyOf))
}

// tryFixes applies more fixes. If they make the modules worse, it bisects them to find the bad ones.
func (g *fixGroup) tryFixes(candidates []findingKey) {
	if len(candidates) == 0 {
		return
	}
	attempted := slices.Concat(g.applied, candidates)
	after, regression := g.fixRepeatedly(attempted)
	switch {
	case regression == "":
		g.applied, g.after = attempted, after
	case len(candidates) == 1:
		g.refused = append(g.refused, fmt.Sprintf("%s: %s for %s is not fixed, because that would lead to %s", candidates[0].file, candidates[0].rule, candidates[0].subject, regression))
	default:
		g.tryFixes(candidates[:len(candidates)/2])
		g.tryFixes(candidates[len(candidates)/2:])
	}
}

// maxFixRounds limits the rounds of fixing. Fixes that touch the same text take one round each.
const maxFixRounds = 20

// fixRepeatedly fixes the wanted findings, and any that those fixes uncover, starting from the original
// modules. If the result is worse, regression says how.
func (g *fixGroup) fixRepeatedly(wanted []findingKey) (after []*modulelint.Module, regression string) {
	excluded := slices.DeleteFunc(g.initiallyFixable(), func(f findingKey) bool { return slices.Contains(wanted, f) })
	after = g.before
	for range maxFixRounds {
		toFix := lists.Filter(g.fixable(after), func(f *model.Finding) bool { return !slices.Contains(excluded, keyOf(f)) })
		next, err := applyFixes(after, lists.Map(toFix, func(f *model.Finding) *model.Fix { return f.Fix }))
		if err != nil {
			return nil, err.Error()
		}
		if next == nil {
			break // No file changed.
		}
		g.options.linter().Check(next) // This fills in Result and Err of each module.
		if i := slices.IndexFunc(next, func(m *modulelint.Module) bool { return m.Err != nil }); i >= 0 {
			return nil, next[i].Err.Error()
		}
		after = next
	}
	for i, m := range after {
		if f := firstRegression(g.before[i], m); f != nil {
			return nil, f.Rule + " for " + f.Subject
		}
	}
	return after, ""
}

// fixable returns the findings that have edits, and are neither suppressed nor based on assumptions.
func (g *fixGroup) fixable(modules []*modulelint.Module) []*model.Finding {
	return lists.FlatMap(modules, func(m *modulelint.Module) []*model.Finding {
		suppressor := g.suppressor
		suppressor.Comments = m.Comments()
		findings := lists.Pointers(slices.Clone(m.Result.Findings))
		suppressor.Apply(findings)
		return lists.Filter(findings, func(f *model.Finding) bool {
			return f.Fix != nil && len(f.Fix.Edits) > 0 && f.Suppressed == nil && !f.Assumed
		})
	})
}

// firstRegression returns the first finding that the fixes added or made more severe, or nil.
func firstRegression(before, after *modulelint.Module) *model.Finding {
	for i, f := range after.Result.Findings {
		if !slices.ContainsFunc(before.Result.Findings, func(old model.Finding) bool { return isNoWorseThan(f, old) }) {
			return &after.Result.Findings[i]
		}
	}
	return nil
}

// isNoWorseThan reports whether f is the old finding again, or a milder one that took its place.
func isNoWorseThan(f, old model.Finding) bool {
	if f.Subject != old.Subject {
		return false
	}
	milderBy := f.Severity.Rank() - old.Severity.Rank() // Errors rank first.
	if f.Rule == old.Rule {
		return milderBy >= 0
	}
	// Once a fix has declared a missing variable or output, another rule may have a remark about it.
	isDeclaration := strings.HasPrefix(f.Subject, "var.") || strings.HasPrefix(f.Subject, "output.")
	return isDeclaration && milderBy > 0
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
