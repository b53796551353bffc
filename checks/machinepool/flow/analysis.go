package flow

import (
	"fmt"
	"slices"

	"github.com/zclconf/go-cty/cty"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/provider"
)

// Options configure a taint analysis.
type Options struct {
	Table *provider.Table
	// Contract reports whether the controller always passes an input, so that its default is
	// irrelevant.
	Contract func(name string) bool
	// Sources are the inputs to track, the most important first, because one view can tell only
	// maxDistinctSources of them apart.
	Sources []Source
	// Modes are named sets of known input values, such as autoscaling enabled. A view in a mode ignores
	// the branches that those values rule out.
	Modes map[string]map[string]cty.Value
}

// Analysis determines which arguments and resources of a module depend on which sources (tracked
// inputs). It computes each View on first use, and is not safe for concurrent use.
//
// A View is one pass over the module. To find what a new join token replaces, for example:
//
//	a.Free()                 tracks all sources at once, which cheaply shows whether anything is affected
//	a.Of("bootstrap_data")   tracks only that one, more exactly, and records the references that a finding shows
//
// The other methods are variants of these two.
type Analysis struct {
	module  *module.Module
	options Options
	// sources are Options.Sources, and the pseudo-input Impure for functions such as timestamp().
	sources  []Source
	defaults map[string]cty.Value

	views map[string]*View
	// scopes (by mode) and templates (by path) are shared by all views.
	scopes    map[string]scopes
	templates map[string]*template
}

// scopes evaluate expressions in one mode.
type scopes struct {
	// fixedInputsScope knows only the values that the mode fixes. userDefaultsScope also assumes the
	// defaults of the variables that the controller does not pass.
	fixedInputsScope, userDefaultsScope *module.Scope
	// canonicalCache has the normalized text of expressions, by which equal conditions are recognized.
	canonicalCache map[exprInInstance]canonicalResult
}

// noMode is the mode in which no input value is known.
const noMode = ""

// Analyse returns the analysis of a module.
func Analyse(m *module.Module, o Options) *Analysis {
	return &Analysis{
		module: m, options: o, views: map[string]*View{}, scopes: map[string]scopes{}, templates: map[string]*template{},
		sources: append(slices.Clone(o.Sources), Source{Name: Impure}), defaults: userDefaults(m, o.Contract),
	}
}

// Free returns the view that tracks all sources, with no input value known.
func (a *Analysis) Free() *View { return a.In(noMode) }

// Among is like Free, but makes sure that the named source is told apart from the others. A view has one
// bit for each of maxDistinctSources sources, so later ones are analyzed in batches of that size.
func (a *Analysis) Among(name string) *View {
	i := slices.IndexFunc(a.options.Sources, func(s Source) bool { return s.Name == name })
	if i < maxDistinctSources {
		return a.Free()
	}
	first := i - i%maxDistinctSources
	batch := a.options.Sources[first:min(first+maxDistinctSources, len(a.options.Sources))]
	return a.view(fmt.Sprint("among ", first), noMode, nil, batch)
}

// In returns the view that tracks all sources in a mode.
func (a *Analysis) In(mode string) *View {
	return a.view("in "+mode, mode, nil, a.sources)
}

// Of returns a view that tracks one input and records dependency paths. The input need not be in
// Options.Sources.
func (a *Analysis) Of(name string) *View {
	return a.view("of "+name, noMode, nil, a.source(name))
}

func (a *Analysis) source(name string) []Source {
	i := slices.IndexFunc(a.options.Sources, func(s Source) bool { return s.Name == name })
	if i < 0 {
		return []Source{{Name: name}}
	}
	return a.options.Sources[i : i+1]
}

// OfIn is like Of, in a mode.
func (a *Analysis) OfIn(name, mode string) *View {
	return a.view("of "+name+" in "+mode, mode, nil, a.source(name))
}

// OfCase is like OfIn, with the outcome of some conditions fixed by c.
func (a *Analysis) OfCase(name, mode string, c Case) *View {
	return a.view(fmt.Sprint("of ", name, " in ", mode, " with ", c), mode, c, a.source(name))
}

// Following is like Of for a custom source, such as a change of one part of an input. The view is
// cached under the name change.
func (a *Analysis) Following(change string, s Source) *View {
	return a.view("change "+change, noMode, nil, []Source{s})
}

// view returns a cached view, or computes it. assumed is nil unless the outcome of some conditions is fixed.
func (a *Analysis) view(cacheKey, mode string, assumed Case, sources []Source) *View {
	if v := a.views[cacheKey]; v != nil {
		return v
	}
	s := runConfig{root: a.module, table: a.options.Table, assumed: assumed, defaults: a.defaults, templates: a.templates, scopes: a.scopesForMode(mode)}
	v := &View{run: newRun(s, sources), refusesCache: map[*Node]Certainty{}}
	v.nodes = v.run.nodes()
	a.views[cacheKey] = v
	return v
}

func (a *Analysis) scopesForMode(mode string) scopes {
	if s, ok := a.scopes[mode]; ok {
		return s
	}
	fixed := module.NewScope(a.module, nil)
	if known := a.options.Modes[mode]; known != nil {
		fixed = a.scopesForMode(noMode).fixedInputsScope.Derive(known)
	}
	s := scopes{fixedInputsScope: fixed, userDefaultsScope: fixed.Derive(a.defaults), canonicalCache: map[exprInInstance]canonicalResult{}}
	a.scopes[mode] = s
	return s
}
