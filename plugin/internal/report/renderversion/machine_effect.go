package renderversion

import (
	"slices"
	"strings"

	rendering "github.com/rollout-pin/kubectl-rollout-pin/checks/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// machineEffectText returns the paragraph "effect on machines" of `render-version`.
//
// The command checks that a version, such as a chart's, is raised whenever the rendered output changes, because
// machines get new output only with a new version. A failing verdict mostly implies the effect. The verdict OK
// does not: the output may be the same, or come with a new version, or have been accepted without one.
func (r *Render) machineEffectText() string {
	needsNoBump := r.Verdict == rendering.OK || r.Verdict == rendering.NeedlessBump
	outputDiffers := r.hasBaseOutput() && r.BaseFingerprint != r.HeadFingerprint

	switch {
	case r.Verdict == rendering.StalePin && r.keepsVersion():
		return "None that is known: the version is unchanged, and only the RenderPin is out of date."
	case needsNoBump && r.hasNote(uncoveredChartEditNote):
		return "Unknown for Helm releases with other values than the checked cases, whose output is unchanged."
	case r.Verdict != rendering.OK:
		return r.usualEffect(r.Verdict)
	case outputDiffers:
		return r.effectOfChangedOutput()
	}
	return r.effectWithoutKnownChange()
}

// The ids of two "not evaluated" notes.
const (
	uncoveredChartEditNote = "chart-edit" // The chart was edited, but the checked values show no difference.
	missingBaseNote        = "base"       // Earlier output to compare with is missing.
)

// effectOfChangedOutput is for a check that passes although the output differs.
func (r *Render) effectOfChangedOutput() string {
	switch {
	case r.keepsAllVersions() && r.onlyMetadataDiffers():
		return "None: the version is unchanged, and the differences need no new version."
	case r.keepsVersion() && r.lacksBase():
		return "Unknown for the new documents, because the base has no output to compare them with. The version is unchanged."
	case r.keepsVersion():
		return "The change was accepted without a new version. " + r.usualEffect(rendering.MissingBump)
	case r.Chart:
		return newChartVersionEffect
	}
	return "Machines get the new output with the new version. Depending on the tool that applies the output, they may be restarted or replaced."
}

// effectWithoutKnownChange is for a check that passes with equal output, or with nothing to compare.
func (r *Render) effectWithoutKnownChange() string {
	_, version := r.versions()
	switch {
	case r.PinOnly && r.keepsVersion():
		// The output was compared only with the RenderPin file. That is updated with each bump, so a match does
		// not prove that nothing changed.
		return r.recipients() + " get this output when they are created with version " + version + " or upgraded to that version. To see what changed since a revision, run `render-version check --base-ref REVISION`."
	case !r.hasBaseOutput():
		return r.usualEffect(rendering.OK)
	case r.keepsVersion() && len(r.Result.NotEvaluated) > 0:
		return "None that is known: the version and the checked part of the output stay the same."
	case r.keepsVersion() || version == "":
		return "None: version and output stay the same."
	}
	return r.usualEffect(rendering.OK)
}

// usualEffect returns the standard sentence for a verdict.
func (r *Render) usualEffect(v rendering.Verdict) string {
	if r.Chart {
		return chartEffect(v)
	}
	return rendering.Machines(v)
}

const newChartVersionEffect = "Helm releases get new output when they upgrade to a new chart version. `kubectl rollout-pin check` says which machines the upgrade replaces."

// chartEffect is rendering.Machines for a chart, whose output reaches machines through its releases.
func chartEffect(v rendering.Verdict) string {
	switch v {
	case rendering.MissingBump, rendering.VersionLowered:
		return "Helm releases that already have this chart version may keep the old output until a later upgrade."
	case rendering.NeedlessBump:
		return "Helm releases are upgraded. With the values of the checked cases, their output is unchanged."
	case rendering.StalePin:
		return newChartVersionEffect
	case rendering.OK:
		return "Helm releases get this output when they install or upgrade to this chart version."
	}
	return rendering.Machines(v)
}

// recipients names who gets the output. A chart reaches machines through its Helm releases.
func (r *Render) recipients() string {
	if r.Chart {
		return "Helm releases"
	}
	return "Machines"
}

func (r *Render) hasBaseOutput() bool { return r.BaseFingerprint != "" }

// versionsEachObject reports whether each object has its own version annotation, instead of one version for all.
func (r *Render) versionsEachObject() bool { return len(r.Objects) > 0 }

// keepsVersion reports whether the output has one version, which is unchanged.
func (r *Render) keepsVersion() bool {
	base, head := r.versions()
	return head != "" && base == head
}

func (r *Render) keepsAllVersions() bool {
	if r.versionsEachObject() {
		return !slices.ContainsFunc(r.Objects, func(o RenderObject) bool { return !o.keepsVersion() })
	}
	return r.keepsVersion()
}

func (o RenderObject) keepsVersion() bool {
	if o.Version.Base != nil && o.Version.Head != nil {
		return *o.Version.Base == *o.Version.Head
	}
	return o.SemanticVersion.Head != "" && o.SemanticVersion.Base == o.SemanticVersion.Head
}

// onlyMetadataDiffers reports whether all changes are in fields that need no bump, such as the label
// helm.sh/chart.
func (r *Render) onlyMetadataDiffers() bool {
	needsBump := func(c rendering.Change) bool {
		if r.versionsEachObject() {
			return isOfWholeDocument(c) // A changed field has already passed its object's check.
		}
		return !strings.HasSuffix(c.Path, "/labels/helm.sh~1chart") // a JSON Pointer
	}
	return len(r.Changes) > 0 && !slices.ContainsFunc(r.Changes, needsBump)
}

func isOfWholeDocument(c rendering.Change) bool { return c.Path == "" }

// lacksBase reports whether the only changes are added documents, and the base failed to render.
func (r *Render) lacksBase() bool {
	edits := slices.ContainsFunc(r.Changes, func(c rendering.Change) bool { return !isOfWholeDocument(c) || c.Kind != rendering.Added })
	return !edits && r.hasNote(missingBaseNote)
}

func (r *Render) hasNote(id string) bool {
	return slices.ContainsFunc(r.Result.NotEvaluated, func(n model.NotEvaluated) bool { return n.ID == id })
}
