package pipeline_test

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/pipelinetest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

func TestWhichGapsAreProblemsOfASnapshot(t *testing.T) {
	broken := []render.Gap{{Position: model.Position{File: "a.yaml", Line: 1}, Cause: render.Broken}}
	latent := []render.Gap{{Cause: render.MattersIfChanged}}
	overlay := &render.Unit{Selected: true, Gaps: broken}
	defined := &render.Unit{Selected: true, Gaps: broken, Definition: new(render.Object)}
	for name, tc := range map[string]struct {
		units []*render.Unit
		want  int
	}{
		"a gap of a selected unit":             {[]*render.Unit{overlay}, 1},
		"a file that nothing delivers":         {[]*render.Unit{{Selected: true, NotApplied: true, Gaps: latent}}, 1},
		"a gap that overlays share, once":      {[]*render.Unit{overlay, overlay}, 1},
		"a gap that Flux units share, in each": {[]*render.Unit{defined, defined}, 2},
		"not a gap outside of the selection":   {[]*render.Unit{{Gaps: broken}}, 0},
		"not an excluded gap":                  {[]*render.Unit{{Selected: true, Gaps: []render.Gap{{Excluded: true}}}}, 0},
		"not a latent gap":                     {[]*render.Unit{{Selected: true, Gaps: latent}}, 0},
	} {
		t.Run(name, func(t *testing.T) { assert.Len(t, (&pipeline.Side{Extra: tc.units}).Snapshot().Problems(), tc.want) })
	}
}

func TestATypedListStaysComplete(t *testing.T) {
	listed := &pipeline.Side{Extra: []*render.Unit{{Selected: true, Complete: []model.Reference{ref(pipelinetest.Pool, "")}}}}
	assert.True(t, listed.Snapshot().Complete(pipelinetest.Pool, "default"), "in a snapshot")
	scope := comparedSides(t, side(t, ""), listed, pipeline.Mode{}).Scopes[0]
	assert.True(t, scope.Base.Complete(pipelinetest.Pool, "default"), "on its side of a change")
	assert.False(t, scope.Desired.Complete(pipelinetest.Pool, "default"), "not on the other side")
}

func TestApprovalsAreFoundWhetherOrNotTheyAreDelivered(t *testing.T) {
	approval := "{apiVersion: v1, kind: ConfigMap, metadata: {name: approved, labels: {" + manifest.ApprovalLabel + ": a}}}"
	repository := pipelinetest.Side(t, kustomized("pools", configMap("banner"))+file("approvals/a.yaml", approval))
	assert.Equal(t, []string{"approved"}, names(repository.Approvals()))

	var missing *pipeline.Side
	assert.Empty(t, missing.Approvals())
}
