package flow

import (
	"slices"

	"github.com/zclconf/go-cty/cty"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/provider"
)

// Source is something whose changes the analysis tracks: an input of the root module, or Impure.
type Source struct {
	// Name of the input.
	Name string
	// Pairs are sample values before and after a typical change. If an expression can be evaluated with
	// them, it depends on the source when its result differs for any pair.
	Pairs [][2]cty.Value
	// Form is the encoding of the bootstrap payload. It is zero for other sources.
	Form Form
	// Mark is a substring of the sample value, such as the key of one label. If it is set, a text that
	// lacks it does not count as depending on the source.
	Mark string
}

// Impure is the source for functions such as timestamp(), whose result differs in each plan.
const Impure = "a function that never gives the same result"

// analysisRun is one taint analysis of a module, for a set of sources.
type analysisRun struct {
	table *provider.Table
	// trackedInputBits maps each source's name to its bit in a Taint.
	trackedInputBits map[string]inputSet
	// soleTrackedInput is set if the run has exactly one source. Only such a run records dependency paths.
	soleTrackedInput *Source
	root             *moduleInstance
	// assumedCase fixes the outcome of some conditions. If it is empty, all outcomes are considered.
	assumedCase Case
	// depth is the current nesting of taintsOf.
	depth int
	// templates caches parsed template files.
	templates      map[string]*template
	canonicalCache map[exprInInstance]canonicalResult
}

// maxDistinctSources is how many sources of a run have their own bit. Any others share the next bit,
// and Impure has the last.
const maxDistinctSources = 62

func newRun(config runConfig, sources []Source) *analysisRun {
	r := &analysisRun{table: config.table, assumedCase: config.assumed, trackedInputBits: map[string]inputSet{}, templates: config.templates, canonicalCache: config.canonicalCache}
	for i, src := range sources {
		r.trackedInputBits[src.Name] = 1 << min(i, maxDistinctSources)
	}
	if len(sources) > 1 {
		r.trackedInputBits[Impure] = 1 << 63
	}
	r.root = &moduleInstance{run: r, module: config.root, fixedInputsScope: config.fixedInputsScope, userDefaultsScope: config.userDefaultsScope}
	r.root.init()
	if len(sources) == 1 {
		r.soleTrackedInput = &sources[0]
		for _, pair := range sources[0].Pairs {
			r.root.sampleInputScopes = append(r.root.sampleInputScopes, config.newSampleScopes(sources[0].Name, pair[0], pair[1]))
		}
	}
	return r
}

// tracksSubstring reports whether the run follows one substring of its only source.
func (r *analysisRun) tracksSubstring() bool {
	return r.soleTrackedInput != nil && r.soleTrackedInput.Mark != ""
}

// nodes lists the resources and data sources of all modules, in file order,
// callers first.
func (r *analysisRun) nodes() []*Node {
	var out []*Node
	for _, i := range r.instances() {
		for _, res := range slices.Concat(i.module.Resources, i.module.Data, i.module.Ephemerals) {
			out = append(out, i.node(res))
		}
	}
	return out
}

func (r *analysisRun) instances() []*moduleInstance {
	var out []*moduleInstance
	var walk func(*moduleInstance)
	walk = func(i *moduleInstance) {
		out = append(out, i)
		for _, c := range i.module.Calls {
			if c.Module != nil {
				walk(i.child(c))
			}
		}
	}
	walk(r.root)
	return out
}
