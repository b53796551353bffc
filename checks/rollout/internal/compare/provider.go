package compare

import (
	"cmp"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/engine"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/provider"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// providerChange is a change to a pool whose controller is not compiled in, such as an RKE2ControlPlane,
// or a MachinePool with its AWSMachinePool.
type providerChange struct {
	// description, from the provider's data file, says which fields make that controller replace machines.
	description *provider.Kind
	old, new    provider.State
	// tracked are the objects of new in which providerCauses looks for edits.
	tracked []trackedObject
}

// compareWithProvider returns the outcome that the provider's description predicts. It records in p
// the edits that the provider ignores.
func (m *assessment) compareWithProvider(p *pool, c *providerChange) outcome {
	prediction := c.description.Compare(c.old, c.new, m.Now)
	p.IgnoredEdits = prediction.Ignored
	futureRolloutAt := prediction.Due // zero unless a field such as rolloutAfter schedules one
	if len(prediction.Changes) == 0 {
		const noStrategy = ""
		return unchanged().scheduled(futureRolloutAt, noStrategy)
	}

	// The outcome lists the edits even if they replace no machines, or if that is in doubt.
	causes := append([]Cause{}, m.providerCauses(p, c, prediction)...) // never nil
	result := unchanged().because(causes)
	switch {
	case prediction.ManualReason != "":
		result = result.inDoubt(manualRolloutNote(p.title(), prediction.ManualReason))
	case prediction.EndedHold != "":
		result = result.inDoubt(endedHoldNote(p.title(), prediction.EndedHold))
	case prediction.Effect == provider.Unknown:
		field := prediction.Changes[0].Path
		if len(causes) > 0 {
			field = causes[0].Path
		}
		note := unknownEffectNote(p.title(), c.description.Name, field)
		note.How = cmp.Or(prediction.SharedAdvice(), note.How)
		result = result.inDoubt(note)
	case prediction.Rolls():
		result = replaces(strategyOf(prediction), causes)
	}
	return result.scheduled(futureRolloutAt, strategyOf(prediction))
}

// trackedObject is an object that the change may edit.
type trackedObject struct {
	editedObject
	// content is the same map that providerChange.new holds, so writing to it changes what is compared.
	content engine.Object
}

// trackObject returns an object's old and new content, and records it in c as a possible cause. An
// object that only the old or only the new state has, or whose change admission refuses, counts as unchanged.
func (m *assessment) trackObject(c *providerChange, old, changed *model.Object) (before, after engine.Object) {
	isInOneStateOnly := old == nil || changed == nil
	if isInOneStateOnly || old == changed || m.isObjectRefused(changed) {
		content := m.oldStore.data(cmp.Or(old, changed))
		return content, content
	}

	after = m.newStore.data(changed)
	if after != nil {
		c.tracked = append(c.tracked, trackedObject{editedObject{old: old, new: changed}, after})
	}
	return m.oldStore.data(old), after
}

// providerCauses finds the lines of the manifests behind a prediction. It undoes each edit in turn, and
// predicts again. An edit is a cause if a predicted change then disappears. If no edit is, it returns all.
func (m *assessment) providerCauses(p *pool, c *providerChange, prediction provider.Verdict) []Cause {
	var decisive, all []Cause
	for _, object := range c.tracked {
		causeOf := func(e edit) Cause {
			cause := object.cause(e)
			if object.new != p.new { // It is not the pool itself.
				cause.Via = []string{object.new.Kind + " " + object.new.Namespace + "/" + object.new.Name}
			}
			return cause
		}
		from := object.old.Get("spec")
		to := object.new.Get("spec")
		edits, _ := findEdits(from, to) // both objects were decoded before
		for i, e := range edits {
			all = append(all, causeOf(e))

			specWithoutEdit, _ := withoutEdit(from, to, i)
			allChangesRemain := m.predictWithSpec(c, object, specWithoutEdit).Covers(prediction)
			if !allChangesRemain {
				decisive = append(decisive, causeOf(e))
			}
		}
		if object.new.Kind == c.description.Name {
			decisive = append(decisive, lists.Map(object.annotationEdits(prediction.EditedAnnotations()), causeOf)...)
		}
	}

	if len(decisive) == 0 {
		return all
	}
	return decisive
}

// annotationEdits returns the edits of the annotations with the given keys.
func (o trackedObject) annotationEdits(keys []string) []edit {
	return lists.Map(keys, func(key string) edit {
		e := edit{old: o.old.Get("metadata", "annotations", key), new: o.new.Get("metadata", "annotations", key), at: o.new.Get("metadata")}
		if e.new.Present() {
			e.at = e.new
		}
		return e
	})
}

// predictWithSpec predicts the change as if one of its objects had another spec. It swaps that spec into c.new
// for the duration of the call.
func (m *assessment) predictWithSpec(c *providerChange, object trackedObject, spec any) provider.Verdict {
	original := object.content["spec"]
	object.content["spec"] = spec
	defer func() { object.content["spec"] = original }()
	return c.description.Compare(c.old, c.new, m.Now)
}

func strategyOf(prediction provider.Verdict) string {
	switch {
	case prediction.OnDelete:
		return OnDelete
	case prediction.Effect == provider.InPlace:
		return InPlace
	}
	return Replace
}

func manualRolloutNote(pool, reason string) model.NotEvaluated {
	return model.NotEvaluated{
		ID: "provider", Because: "the instances of " + pool + " are not replaced automatically: " + reason,
		How: "drain and replace the instances yourself, one at a time, or enable automatic replacement",
	}
}

func endedHoldNote(pool, hold string) model.NotEvaluated {
	return model.NotEvaluated{
		ID: "provider", Because: "the change ends a hold on " + pool + " (" + hold + "), and it is unknown whether outdated instances wait to be replaced",
		How: "look in your cloud for instances of the pool that have an older configuration, or keep the hold",
	}
}

func unknownEffectNote(pool, kind, field string) model.NotEvaluated {
	return model.NotEvaluated{
		ID: "provider", Because: "it is unknown whether changing " + field + " replaces the machines of " + pool,
		How: "look up " + field + " in the provider's documentation of " + kind + ", or try the edit on a test cluster",
	}
}
