package apply_test

import (
	"testing"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/pipelinetest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wording"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/apply"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

// hidden gives the object a an opaque field with the token "old" in the base, and "new" in the head.
func hidden(field render.Opaque) fact {
	return func(t *testing.T, c *target.Comparison, options *apply.Options) {
		field.Reason, field.Token = wording.Unstored("is hidden"), "old"
		inBase("u", hides(field))(t, c, options)
		field.Token = "new"
		inHead("u", hides(field))(t, c, options)
	}
}

func poolEdit(before, after string, facts ...fact) change {
	return edit(pruning+pool(before), pruning+pool(after), facts...)
}

func TestAnOpaqueFieldPutsAnObjectInDoubt(t *testing.T) {
	const changed = "spec.image is hidden, and may have changed"
	image := render.Opaque{Field: "spec.image", Reason: wording.Unstored("is hidden"), Token: "same"}
	laidOut, guard, masked, assumed, unanswered := image, image, image, image, image
	laidOut.Layout, guard.Guard, masked.Masked, assumed.Assumed, unanswered.Unanswered = "quoted", true, true, true, true
	same := func(facts ...fact) change { return poolEdit("image: old", "image: old", facts...) }
	cluster := pruning + delivered(model.ClusterKind, "name: a", "")
	texts{
		"its token changes":             {same(hidden(image)), changed},
		"its token stays":               {same(inBase("u", hides(image)), inHead("u", hides(image))), ""},
		"the chart puts it differently": {same(inBase("u", hides(image)), inHead("u", hides(laidOut))), changed},
		"it becomes opaque":             {same(inHead("u", hides(image))), changed},
		"it stops being opaque":         {same(inBase("u", hides(image))), changed},
		"it replaces no machines":       {same(hidden(render.Opaque{Field: "metadata.labels.team"})), ""},

		"a pool now exists for certain":       {same(inBase("u", hides(guard))), ""},
		"a pool no longer exists for certain": {same(inHead("u", hides(guard))), changed},
		"the condition of a pool changes":     {same(hidden(guard)), changed},
		"a Cluster now exists for certain":    {edit(cluster, cluster, inBase("u", hides(guard))), changed},

		"an assumed value looks the same":     {same(hidden(assumed)), changed},
		"the rules judge one that changes":    {poolEdit("image: old", "image: new", hidden(assumed)), ""},
		"the rules judge one that appears":    {poolEdit("", "image: {id: new}", hidden(assumed)), ""},
		"the rules judge one that disappears": {poolEdit("image: old", "", hidden(assumed)), ""},
		"an assumed map may hide more":        {poolEdit("image: {id: old}", "image: {id: new}", hidden(assumed)), changed},
		"a value that is not assumed changes": {poolEdit("image: old", "image: new", hidden(image)), changed},

		"against a cluster, the rules report a variable": {same(hidden(image), live), ""},
		"the same against a dump":                        {edit(pruning, pruning+old, stored(old), inHead("u", hides(image))), ""},
		"against a cluster, a stand-in":                  {same(hidden(masked), live), changed},
		"against a cluster, an unanswered lookup":        {same(hidden(unanswered), live), changed},
		"a cluster shows that a guarded object exists": {
			same(hidden(render.Opaque{Field: "spec.image", Unanswered: true, Guard: true}), live), "",
		},
	}.run(t, doubt)
}

func TestAStandInIsNoDifference(t *testing.T) {
	masked := hidden(render.Opaque{Field: "spec.image", Masked: true})
	lookup := func(field string) fact { return hidden(render.Opaque{Field: field, Unanswered: true}) }
	texts{
		"a stand-in gets the old value":   {poolEdit("image: old, size: 1", "image: x, size: 2", masked), "spec: {image:old,size:2}"},
		"a removed field stays removed":   {poolEdit("image: old, size: 1", "size: 1", masked), "spec: {size:1}"},
		"an added field is applied":       {poolEdit("", "image: x", masked), "spec: {image:x}"},
		"a value that is not masked":      {poolEdit("image: old", "image: new", hidden(render.Opaque{Field: "spec.image"})), "spec: {image:new}"},
		"a lookup between revisions":      {poolEdit("image: old", "image: x", lookup("spec.image")), "spec: {image:x}"},
		"a lookup gets the stored value":  {poolEdit("image: old, size: 1", "image: x, size: 2", lookup("spec.image"), live), "spec: {image:old,size:2}"},
		"also if the chart leaves it out": {poolEdit("image: old", "", lookup("spec.image"), live), "spec: {image:old}"},
		"or none, if none is stored":      {poolEdit("size: 1", "image: x, size: 1", lookup("spec.image"), live), "spec: {size:1}"},
		"neither side has the field":      {poolEdit("size: 1", "size: 2", lookup("spec.image"), live), "spec: {size:2}"},
		"the cluster lacks its parent":    {poolEdit("size: 1", "image: {id: x}, size: 1", lookup("spec.image.id"), live), "spec: {size:1}"},
		"the chart lacks its parent":      {poolEdit("image: {id: old, os: linux}", "", lookup("spec.image.id"), live), "spec: {image:{id:old,os:linux}}"},
		"an item of equally long lists":   {poolEdit("zones: [a, b]", "zones: [x, c]", lookup("spec.zones[0]"), live), "spec: {zones:[a,c]}"},
		"lists that cannot be paired":     {poolEdit("zones: [a, b]", "zones: [x]", lookup("spec.zones[0]"), live), "spec: {zones:[a,b]}"},
		"a lookup that replaces no machines": {
			poolEdit("template: {metadata: {labels: {a: old}}}", "template: {metadata: {labels: {a: x}}}", lookup("spec.template.metadata.labels.a"), live), "{a:x}",
		},
	}.run(t, appliedSpec)
}

func TestARandomFieldIsUnstable(t *testing.T) {
	random := render.Opaque{Field: "spec.image", Random: true}
	label := render.Opaque{Field: "metadata.labels.run", Random: true}
	with := func(gk model.GroupKind, fields ...render.Opaque) change {
		return edit(pruning, pruning+delivered(gk, "name: a", ""), inHead("u", hides(fields...)))
	}
	texts{
		"in a pool":                       {with(pipelinetest.Pool, random), "spec.image"},
		"in a Cluster":                    {with(model.ClusterKind, random), "spec.image"},
		"in a ClusterClass":               {with(model.ClusterClassKind, random), "spec.image"},
		"not in a kind without machines":  {with(manifest.ConfigMap, random), ""},
		"not in a label":                  {with(pipelinetest.Pool, label), ""},
		"not a field that is only hidden": {with(pipelinetest.Pool, render.Opaque{Field: "spec.image"}), ""},
		"the first that rolls is named":   {with(pipelinetest.Pool, label, random, render.Opaque{Field: "spec.zone", Random: true}), "spec.image"},
	}.run(t, func(t *testing.T, c change) string {
		if field := c.outcome(t).UnstableField; field != nil {
			return field.Field
		}
		return ""
	})
}
