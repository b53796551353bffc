package evaluate_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/pipelinetest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/discover"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/units"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate"
)

const panicValue = "a password from the input"

// faultyPlanner panics for a unit that reads a file with the words "panic in planning" or "panic in a step".
type faultyPlanner struct{ units.Planner }

func injectFault(r *render.Recipe) {
	for _, name := range r.InputFiles() {
		text, _ := r.Graph.Tree.ReadFile(name)
		if strings.Contains(string(text), "panic in planning") {
			panic(panicValue)
		}
		if strings.Contains(string(text), "panic in a step") {
			r.AddStep(func(*render.Output) { panic(panicValue) })
		}
	}
}

func (p faultyPlanner) Kind(gk model.GroupKind) render.Kind {
	kind := p.Planner.Kind(gk)
	plan := kind.Plan
	kind.Plan = func(r *render.Recipe) {
		plan(r)
		injectFault(r)
	}
	return kind
}

func (p faultyPlanner) Layout(first *render.Recipe, c discover.Candidate) []*render.Recipe {
	recipes := p.Planner.Layout(first, c)
	for _, r := range recipes {
		injectFault(r)
	}
	return recipes
}

func judgeWithFaults(t *testing.T, before, after string, unrelated ...string) *evaluate.Result {
	t.Helper()
	renderer := pipelinetest.Options().Renderer()
	renderer.Planner, renderer.Unrelated = faultyPlanner{}, unrelated
	sideOf := func(files string) *pipeline.Side {
		g, err := renderer.Graph(t.Context(), render.Input{Tree: pipelinetest.Tree(files), Paths: []string{"."}})
		require.NoError(t, err)
		side := &pipeline.Side{Graphs: []*render.Graph{g}}
		require.NoError(t, side.Render(func(*render.Unit) bool { return true }))
		return side
	}
	return judgeSides(t, sideOf(before), sideOf(after), noRollout)
}

func TestAPanicBecomesAGapOfItsUnit(t *testing.T) {
	const notes = "-- notes.txt --\nold\n"
	pools := "-- pools.yaml --\n" + workers("MachineDeployment", "", "1", "Docker")
	application := "-- app.yaml --\n" + object("argoproj.io/v1alpha1", "Application", "web", "spec: {source: {path: web}}")
	web := func(comment, manifest string) string {
		return "-- web/kustomization.yaml --\nresources: [all.yaml] # " + comment + "\n-- web/all.yaml --\n" + manifest
	}
	service := object("v1", "Service", "web", "spec: {type: ClusterIP}")

	for unit, rest := range map[string]string{"Kustomize web": notes + pools, "Application fleet/web": notes + pools + application} {
		for _, tc := range []struct {
			name, files, from, to string
			unrelated             []string
			wantBlock             bool
		}{
			{name: "in planning, any edit", files: web("panic in planning", service), from: "old", to: "new", wantBlock: true},
			{name: "in planning, the repair", files: web("panic in planning", service), from: "panic in planning", wantBlock: true},
			{name: "in planning, unrelated", files: web("panic in planning", service), from: "old", to: "new", unrelated: []string{"web"}},
			{
				name: "in planning, unrelated but with pools", files: web("panic in planning", strings.ReplaceAll(workers("MachineDeployment", "", "1", "Docker"), "web", "db")),
				from: "old", to: "new", unrelated: []string{"web"}, wantBlock: true,
			},
			{
				name: "in planning, unrelated but an overlay of pools", files: strings.Replace(web("panic in planning", service), "[all.yaml]", "[../pools.yaml]", 1),
				from: "old", to: "new", unrelated: []string{"web"}, wantBlock: true,
			},
			{name: "in a step, another edit", files: web("panic in a step", service), from: "old", to: "new"},
			{name: "in a step, an edit of the unit", files: web("panic in a step", service), from: "ClusterIP", to: "NodePort", wantBlock: true},
		} {
			t.Run(unit+"/"+tc.name, func(t *testing.T) {
				before := rest + tc.files
				errors := errorsOf(judgeWithFaults(t, before, strings.Replace(before, tc.from, tc.to, 1), tc.unrelated...))

				if !tc.wantBlock {
					assert.Empty(t, errors)
					return
				}
				assert.Contains(t, errors, unit)
				assert.Contains(t, errors, "a bug in rollout-pin")
				assert.NotContains(t, errors, panicValue)
			})
		}
	}
}

func TestTheApprovalOfAUnitWithUnknownInputsEndsWithAnyEdit(t *testing.T) {
	const files = "-- web/kustomization.yaml --\nresources: [] # panic in planning\n-- notes.txt --\n"
	digestAfter := func(note string) string {
		gaps := judgeWithFaults(t, files, files+note).Gaps
		require.NotEmpty(t, gaps)
		return gaps[0].ApprovalDigest
	}
	assert.NotEqual(t, digestAfter("first"), digestAfter("second"))
}
