package render

import (
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/partial"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/variables"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Recipe says how to render one unit, such as a HelmRelease or a kustomization. The planner for that kind
// records what the unit reads, and adds the steps that will render it. For a file of manifests, that is:
//
//	r.Read(r.Graph.WorkTree(), "pools.yaml")
//	r.AddStep(func(out *Output) { out.Add(r.Graph.Manifests("pools.yaml").Objects) })
//
// Seal then turns the recipe into a Job, which has the digests and can run the steps. Planning is cheap
// and rendering may not be, so a comparison plans every unit, and uses the digests to decide which to
// render. A step must therefore read only what the planner has recorded.
type Recipe struct {
	*UnitInfo
	// StepState is what running steps may read and change besides their Output. The Job shares it.
	StepState *StepState
	// LookupResults is set if the steps may call Helm's `lookup`, whose arguments planning cannot foresee.
	// It returns a digest of what the calls find in this revision.
	LookupResults func(calls []partial.Call) string

	inputs inputRecorder
	steps  []Step
	// submodules has an item for each opened source that lacks some.
	submodules []*missingSubmodules
}

// Step adds objects or gaps to an output, or edits those of the steps before it.
type Step func(*Output)

func (g *Graph) recipeFor(n *node) *Recipe {
	return &Recipe{UnitInfo: &UnitInfo{Graph: g, node: n}, StepState: new(StepState)}
}

// AddStep adds a step. Steps run in order, unless the output for the same inputs is cached.
func (r *Recipe) AddStep(step Step) { r.steps = append(r.steps, step) }

// AddGap records a part that cannot be rendered. Without a digest it gets that of the unit.
func (r *Recipe) AddGap(g Gap) {
	r.RecordInCacheKey(g.Reason, g.Digests.Inputs)
	r.AddStep(func(out *Output) { out.Gaps = append(out.Gaps, g) })
}

// FillVariables substitutes the variables that the user gave, and notes those that have no value.
func (r *Recipe) FillVariables() {
	g := r.Graph
	if g.Variables == nil { // Substitution is off.
		return
	}
	r.AddStep(func(out *Output) {
		for _, o := range out.Objects {
			isFluxOrArgoObject := manifest.DefinesUnit(o.GroupKind())
			if isFluxOrArgoObject && len(g.Variables) == 0 {
				continue
			}
			o.Object = variables.Scope{Given: g.Variables, Secret: g.Secret}.Fill(o.Object)
		}
	})
}

// UseChart records that the steps render a chart.
func (r *Recipe) UseChart(c Chart) { r.charts = append(r.charts, c) }

// Seal ends the planning. It moves the inputs and steps into a job, which becomes that of the unit.
// Inputs that are recorded later have no effect on the job.
func (r *Recipe) Seal() *Job {
	r.addSubmoduleGaps()
	r.StepState.planned = r.inputs.digests()
	job := &Job{
		UnitInfo:       r.UnitInfo,
		state:          r.StepState,
		steps:          r.steps,
		cacheKeyInputs: r.inputs.cacheKey,
		lookupResults:  r.LookupResults,
	}
	r.inputs = inputRecorder{}
	r.steps = nil
	r.node.Job = job
	return job
}

// Scratch starts a throwaway recipe for def, a Flux or Argo CD object, and leaves r's unit as it is.
// A planner uses it to try out an Application that an ApplicationSet may generate, for example.
func (r *Recipe) Scratch(def *Object) *Recipe {
	n := *r.node
	n.definition = def
	n.Job = nil
	return r.Graph.recipeFor(&n)
}

// RecordInputsOf makes the unit depend on what a scratch recipe has read. It must be called before that
// recipe is sealed. Those inputs count for detecting a change, but not for Digests.Approval.
func (r *Recipe) RecordInputsOf(scratch *Recipe) {
	r.RecordInput(scratch.RecordedInputs()...)
	r.RecordInCacheKey(scratch.inputs.cacheKey...)
	r.inputFiles = append(r.inputFiles, scratch.inputFiles...)
	r.openedPaths = append(r.openedPaths, scratch.openedPaths...)
	r.revisions = lists.Distinct(append(r.revisions, scratch.revisions...))
}

// RunSteps renders a recipe that is not sealed. Unlike Job.Render, it uses no cache and sets no default
// namespace.
func (r *Recipe) RunSteps() *Output { return runSteps(r.steps) }

func runSteps(steps []Step) *Output {
	out := new(Output)
	for _, step := range steps {
		step(out)
	}
	return out
}
