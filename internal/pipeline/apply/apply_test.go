package apply_test

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wording"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/apply"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
)

func TestActions(t *testing.T) {
	actions{
		"a new object is created":              {edit(pruning, pruning+old), apply.Create, ""},
		"an edited object is updated":          {edit(pruning+old, pruning+edited), apply.Update, ""},
		"an equal object is left alone":        {edit(pruning+old, pruning+old), apply.Unchanged, ""},
		"an edit without a controller counts":  {edit(old, edited), apply.Update, ""},
		"the cluster already has the edit":     {edit(pruning+old, pruning+edited, stored(edited)), apply.Unchanged, ""},
		"the cluster differs from both sides":  {edit(pruning+old, pruning+old, stored(edited)), apply.Update, ""},
		"the cluster already has a new object": {edit(pruning, pruning+edited, stored(old)), apply.Update, ""},
		"the base counts if a dump lacks it":   {edit(pruning+old, pruning+edited, stored(addOn)), apply.Update, ""},

		"the first of two units prunes":  {edit(pruning+secondFlux("prune: false")+old, pruning+secondFlux("prune: false")), apply.Delete, "default/u"},
		"the second of two units prunes": {edit(notPruning+secondFlux("prune: true")+old, notPruning+secondFlux("prune: true")), apply.Delete, "default/v"},
		"the first of two that prune is named": {
			edit(pruning+secondFlux("prune: true")+old, pruning+secondFlux("prune: true")), apply.Delete, "default/u",
		},
	}.run(t)
}

func TestChanges(t *testing.T) {
	for name, c := range map[string]struct {
		outcome apply.Outcome
		want    bool
	}{
		"unchanged":                   {apply.Outcome{Action: apply.Unchanged}, false},
		"absent from a partial input": {apply.Outcome{Action: apply.Absent}, false},
		"created":                     {apply.Outcome{Action: apply.Create}, true},
		"kept":                        {apply.Outcome{Action: apply.Keep}, true},
		"deleted":                     {apply.Outcome{Action: apply.Delete}, true},
		"unchanged, but in doubt":     {apply.Outcome{WhyMayChange: wording.Unstored("a value is hidden")}, true},
	} {
		t.Run(name, func(t *testing.T) { assert.Equal(t, c.want, c.outcome.Changes()) })
	}
}

func TestANewObjectMayExistAlready(t *testing.T) {
	const exists = "it may exist already: Kustomization default/u could not be rendered in the base"
	latent := hasGap(render.Gap{Reason: "a file is not listed", Cause: render.MattersIfChanged})
	otherPart := hasGap(render.Gap{Reason: "a plugin is not run"})
	texts{
		"the base rendered":                  {edit(pruning, pruning+old), ""},
		"the unit is new":                    {edit(folders, pruning+old), ""},
		"only the base lacks a part":         {edit(pruning, pruning+old, inBase("u", missingPart)), exists},
		"only the head lacks a part":         {edit(pruning, pruning+old, inHead("u", missingPart)), ""},
		"both sides lack the same part":      {edit(pruning, pruning+old, inBase("u", missingPart), inHead("u", missingPart)), ""},
		"the sides lack different parts":     {edit(pruning, pruning+old, inBase("u", missingPart), inHead("u", otherPart)), exists},
		"a latent gap leaves out no objects": {edit(pruning, pruning+old, inBase("u", latent)), ""},
	}.run(t, doubt)
}

func TestAMissingComponentMayExplainADifference(t *testing.T) {
	component := hasGap(render.Gap{Reason: "a component", Kind: render.ComponentOmitted})
	excluded := hasGap(render.Gap{Reason: "a component", Kind: render.ComponentOmitted, Excluded: true})
	for name, c := range map[string]struct {
		change change
		want   apply.Action
		doubt  string
	}{
		"only the head lacks it": {
			edit(pruning+old, pruning+edited, inHead("u", component)), apply.Unchanged, "a component of Kustomization default/u is not available",
		},
		"nothing differs":             {edit(pruning+old, pruning+old, inHead("u", component)), apply.Unchanged, ""},
		"both sides lack it":          {edit(pruning+old, pruning+edited, inHead("u", component), inBase("u", component)), apply.Update, ""},
		"it is declared unrelated":    {edit(pruning+old, pruning+edited, inHead("u", excluded)), apply.Update, ""},
		"the part is not a component": {edit(pruning+old, pruning+edited, inHead("u", missingPart)), apply.Update, ""},
		"the unit is new":             {edit(folders, pruning+edited, stored(old), inHead("u", component)), apply.Update, ""},
	} {
		t.Run(name, func(t *testing.T) {
			o := c.change.outcome(t)
			assert.Equal(t, c.want, o.Action)
			assert.Equal(t, c.doubt, o.WhyMayChange.String())
		})
	}
}

func TestWhatARemovedObjectLooksLikeAfterwards(t *testing.T) {
	patching := flux("prune: false, patches: [{target: {kind: MachineDeployment}, patch: '- {op: add, path: /spec/zone, value: east}'}]")
	texts{
		"a deleted object has no manifest":           {edit(pruning+old, pruning), ""},
		"a kept object stays as it was":              {edit(notPruning+old, notPruning), "spec: {image:old}"},
		"an edit of its remaining file may reach it": {edit(argo("")+old, edited), "spec: {image:new}"},
		"a file with variables is not the object":    {edit(argo("")+old, pool("image: '${IMAGE}'")), "spec: {image:old}"},
		"a file without its patches is not either":   {edit(patching+old, edited), "spec: {image:old,zone:east}"},
	}.run(t, appliedSpec)
}
