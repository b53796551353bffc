package checkrun

import (
	"path"
	"slices"

	versions "github.com/rollout-pin/kubectl-rollout-pin/checks/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/shortcut"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/modulelint"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/rendercheck"
)

// An add-on, such as cert-manager with a values Secret, is first rendered without tracing its hidden inputs. Its
// objects then have unmarked stand-ins, so it is rendered again if a pool or a group of --checks may read one.

// withUntracedAddOns returns a reader that leaves add-ons untraced, if that is allowed.
func (r reader) withUntracedAddOns() reader {
	r.allowsUntracedAddOns = !r.mustTraceEveryAddOn()
	return r
}

func (r reader) mustTraceEveryAddOn() bool {
	if r.Policy.options.RequireComplete {
		return true // That flag refuses assumptions about hidden inputs.
	}
	if _, isLive := r.Source.(Cluster); isLive && r.readsEveryKind && r.runsGroup(RenderGroup) {
		return true // Any object may have a render version in the cluster, which the change removes.
	}
	return r.isWidened() && !shortcut.Allowed()
}

// traceUsedAddOns repeats a comparison until nothing uses an untraced add-on. Each round traces at least one more.
func (r reader) traceUsedAddOns(c *comparison) (*comparison, error) {
	for {
		units := r.addOnsToTrace(c.change)
		if len(units) == 0 {
			return c, nil
		}
		var err error
		if c, err = c.repeat(pipeline.Tracing(units)); err != nil {
			return nil, err
		}
	}
}

func (r reader) addOnsToTrace(change *pipeline.Change) []*render.Unit {
	units := evaluate.AddOnsToTrace(change, r.Policy.machineKinds)
	if r.isWidened() { // Requesting a group must change no verdict about machines.
		units = append(units, r.addOnsThatChecksRead(change)...)
	}
	return units
}

// textsThatChecksRead are signs in a chart of an object that a group reads. The untraced output alone does not
// show all of those objects, because only tracing renders this one:
//
//	{{ if not .Values.token }}{{ fail "set a token" }}{{ else }}   # the token is in a values Secret
//	kind: ConfigMap
func (r reader) textsThatChecksRead() (texts []string) {
	if !r.isWidened() {
		return nil
	}
	if r.runsGroup(RenderGroup) {
		texts = append(texts, path.Base(versions.DefaultVersionKey))
	}
	if r.runsGroup(LintGroup) {
		texts = append(texts, ".tf", ".tofu")
	}
	return texts
}

// addOnsThatChecksRead lists the untraced add-ons that have an object which a group reads, although their text
// shows none. If an object loses its render version, any add-on may have its new form.
func (r reader) addOnsThatChecksRead(change *pipeline.Change) []*render.Unit {
	addOns := lists.FilterMap(slices.Concat(change.Units.Head, change.Units.Base), func(u *target.Unit) (*render.Unit, bool) {
		return u.Unit, slices.ContainsFunc(u.Gaps, render.Gap.IsUntracedAddOn)
	})
	if len(addOns) == 0 || r.runsGroup(RenderGroup) && addsOrRemovesRenderVersion(change) {
		return addOns
	}
	return lists.Filter(addOns, func(u *render.Unit) bool {
		return slices.ContainsFunc(u.Objects, func(o *render.Object) bool { return r.checksRead(o.Object) })
	})
}

// addsOrRemovesRenderVersion reports whether the two sides may differ in which objects have a render version.
func addsOrRemovesRenderVersion(change *pipeline.Change) bool {
	if change.BaseIsPlain() {
		return slices.ContainsFunc(objectsOf(change), func(o *model.Object) bool { return rendercheck.HasVersion(o.Value) })
	}
	countVersioned := func(copies []target.DeliveredObject) int {
		return len(lists.Filter(copies, func(o target.DeliveredObject) bool { return rendercheck.HasVersion(o.Value) }))
	}
	return slices.ContainsFunc(change.Units.Entries, func(e *target.Entry) bool {
		return countVersioned(e.RenderedInBase) != countVersioned(e.RenderedInHead)
	})
}

// checksRead reports whether a requested group examines an object. It leaves out pools, which no add-on has.
func (r reader) checksRead(o *model.Object) bool {
	return r.runsGroup(RenderGroup) && rendercheck.HasVersion(o.Value) ||
		r.runsGroup(LintGroup) && modulelint.ContainsModule(o) ||
		r.runsGroup(ExplainGroup) && o.IsExport()
}
