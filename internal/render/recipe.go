package render

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/partial"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/variables"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Recipe is what a unit reads and how it is rendered. Making one is cheap; running its
// steps may not be. A planner records inputs (inputs.go), sets the fields below, and adds steps.
type Recipe struct {
	// unreadable names the sources of values that are encrypted or not in the repository.
	unreadable []string

	Graph *Graph
	// Content says what the unit may hold.
	Content manifest.Content
	// Names are charts and paths, for --unrelated.
	Names []string
	// Immediate is true if the steps cost nothing, Remote if they may download.
	Immediate, Remote bool
	// Unrelated, if set, answers Unit.IsUnrelated.
	Unrelated func() bool
	// OwnPolicy is that of Unit.
	OwnPolicy bool
	// Cyclic is true for a kustomization that includes itself. It is a root all the same.
	Cyclic bool
	// Unwrapped is true if the output is a part of the definition, and shows what that hides.
	Unwrapped bool
	// Bundles are those of Unit, as paths of the revision.
	Bundles []Bundle
	// Answer is set if the steps ask for inputs that planning cannot know. It returns the digest
	// of this revision's answers, since revisions share an output only if those are equal.
	Answer func(asked []partial.Call) string

	node   *node
	charts []Chart
	// partCharts are those among the resources of a kustomization.
	partCharts []partChart
	// targetsPools is true for a kustomization that edits pools, and has parts that may not be at hand.
	targetsPools bool
	// outlines are those of the kustomizations with parts that may not be at hand.
	outlines []outline
	// namesKind, if set, answers MayGive.
	namesKind func(kind string) bool
	// wouldTake, if set, answers WouldTake.
	wouldTake func(name string) bool
	// variant is nil for any other unit.
	variant *variant
	// summary is nil unless an earlier run has stored one. Recalled is true once that is known.
	summary  *summary
	recalled bool
	// inputs are the files read. Claims are those that are then no manifests of their
	// own, and folders those that the definition names.
	inputs, claims, folders []string
	owned                   ownership
	revisions               []Revision
	lookups                 []lookup
	ignored                 bool
	// sourceSuspended, unmodeled and incidental are those of Unit.
	sourceSuspended bool
	unmodeled       map[string]string
	incidental      string

	// downloads are what the steps will fetch, so that it can be fetched in parallel beforehand.
	downloads []func()
	steps     []func(*Output)
	// These hold what Record was given. The first includes the second.
	inApproval, onlyInApproval, inDigest, inCacheKey []string
	// planned is the digest without the answers.
	approval, planned, digest string

	// output is nil until this graph has asked for it.
	output *Output
	// mayDifferInHelm3 is what the steps have found, and helm3Output is nil until it is needed.
	mayDifferInHelm3 bool
	helm3Output      *Output
}

// Chart is what the graph needs of a chart, which many units may share.
type Chart interface {
	// Prefetch downloads the chart. A failure is left to the steps.
	Prefetch()
	// Files lists its files in a git source.
	Files() []string
	// Downloads is a digest of what the chart takes from outside git. It is not ok if that is not known.
	Downloads() (digest string, ok bool)
}

// UseChart records that the steps render a chart.
func (r *Recipe) UseChart(c Chart) { r.charts = append(r.charts, c) }

// lastChart is nil unless the unit renders a chart.
func (r *Recipe) lastChart() Chart {
	if len(r.charts) == 0 {
		return nil
	}
	return r.charts[len(r.charts)-1]
}

// Definition is the object that defines the unit. It is nil for a unit of the layout.
func (r *Recipe) Definition() *Object { return r.node.def }

// Destination is that of Unit.
func (r *Recipe) Destination() string { return r.node.destination }

// Digest covers the inputs. It is known in the steps, and after Seal.
func (r *Recipe) Digest() string { return r.digest }

// Approval is that of Unit. It is known after Seal.
func (r *Recipe) Approval() string { return r.approval }

// Output is nil until the recipe has been run.
func (r *Recipe) Output() *Output { return r.output }

// Seal finishes a recipe and attaches it to its unit.
func (r *Recipe) Seal() {
	r.approval = manifest.Hash(r.inApproval...)
	r.planned = r.approval
	if len(r.onlyInApproval) > 0 {
		leftOut := lists.Set(r.onlyInApproval)
		r.planned = manifest.Hash(lists.Filter(r.inApproval, func(text string) bool {
			_, found := slices.BinarySearch(leftOut, text)
			return !found
		})...)
	}
	if len(r.inDigest) > 0 {
		r.planned = manifest.Hash(append(r.inDigest, r.planned)...)
	}
	r.digest = r.planned
	r.inApproval, r.inDigest = nil, nil
	r.node.Recipe = r
}

// Run renders the recipe, unless an equal one has been rendered.
func (r *Recipe) Run() {
	planned := r.cacheKey()
	r.build(planned)
	for r.Answer != nil {
		answered := r.Answer(r.output.Asked)
		if answered == r.output.Answered {
			break
		}
		// The output is that of a revision with other answers.
		r.Record(InCacheKey, "answers", answered)
		r.build(r.cacheKey())
	}
	r.remember(planned)
	r.steps, r.inCacheKey = nil, nil
}

// cacheKey is the same for recipes with the same output.
func (r *Recipe) cacheKey() string {
	parts := slices.Concat(r.inCacheKey, r.inputs, []string{r.digest, r.Graph.given})
	if UsesHelm3(r) {
		parts = append(parts, "Helm 3")
	}
	return manifest.Hash(parts...)
}

func (r *Recipe) build(key string) {
	g := r.Graph
	r.output = g.builds.Get(key, func() *Output {
		out := r.RunSteps()
		out.mayDifferInHelm3 = r.mayDifferInHelm3
		out.finish(g.Namespace, r.digest)
		return out
	})
}

// RunSteps returns what the steps give, unshared and without the default namespace.
func (r *Recipe) RunSteps() *Output {
	out := new(Output)
	for _, step := range r.steps {
		step(out)
	}
	return out
}

// Trial starts a recipe for another definition, or another build of this one. It is no unit.
func (r *Recipe) Trial(def *Object) *Recipe {
	n := *r.node
	n.def = def
	n.Recipe = &Recipe{Graph: r.Graph, node: &n}
	return n.Recipe
}

// Include makes the unit depend on what a trial read. Its approval stays as it is.
func (r *Recipe) Include(trial *Recipe) {
	r.Record(InDigest, trial.inApproval...)
	r.Record(InDigest, trial.inDigest...)
	r.Record(InCacheKey, trial.inCacheKey...)
	r.inputs = append(r.inputs, trial.inputs...)
	r.revisions = lists.Distinct(append(r.revisions, trial.revisions...))
}

// AddStep adds a step. Steps run in order, and only if no equal recipe has run.
func (r *Recipe) AddStep(step func(*Output)) { r.steps = append(r.steps, step) }

// AddGap records a part that cannot be rendered. Without a digest it gets that of the unit.
func (r *Recipe) AddGap(g Gap) {
	r.Record(InCacheKey, g.Reason, g.Digest)
	r.AddStep(func(out *Output) { out.Gaps = append(out.Gaps, g) })
}

// FillVariables substitutes the variables that the user gave, and notes those that have no value.
func (r *Recipe) FillVariables() {
	g := r.Graph
	if g.Variables == nil {
		return
	}
	r.AddStep(func(out *Output) {
		for _, o := range out.Objects {
			if !manifest.DefinesUnit(o.GroupKind()) || len(g.Variables) > 0 {
				o.Object = variables.Scope{Given: g.Variables, Secret: g.Secret}.Fill(o.Object)
			}
		}
	})
}
