package renderversion

import (
	"slices"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/coverage"
	renderreport "github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/renderversion"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/suppression"
)

// reportComparison reports whether the rendered output changed without a version bump. c has up to three
// states of that output:
//
//	Head    the current output and version
//	Pinned  the digests and version that the pin file stores
//	Base    the previous output and version, from --base or --base-ref
//
// whyIncomplete is set if the output at --base-ref could not be read. Base then has only the digests
// that were stored at that revision. If there are none, the check counts as incomplete.
func (o *renderCheckOptions) reportComparison(c *render.Comparison, whyIncomplete string) error {
	doc := renderDocument(o.Command, c)
	missingBaseNote := model.NotEvaluated{ID: "base", Because: whyIncomplete, How: "render the base in another checkout and give it with --base PATH"}
	baseOutputIsUnreadable := whyIncomplete != ""
	hasBaseDigests := c.Base != nil
	if baseOutputIsUnreadable && !hasBaseDigests {
		recordCoverage(doc, missingBaseNote)
		return o.SuppressAndWrite(doc, suppression.RunInputs{Clock: time.Now().UTC()})
	}
	recordCoverage(doc)

	// Here the verdict stands, and a note only says why the changed paths cannot be listed.
	differsFromBase := doc.BaseFingerprint != doc.HeadFingerprint
	differsFromPin := doc.Verdict == render.MissingBump || doc.Verdict == render.StalePin
	switch {
	case baseOutputIsUnreadable && differsFromBase:
		doc.Result.NotEvaluated = append(doc.Result.NotEvaluated, missingBaseNote)
	case !hasBaseDigests && differsFromPin:
		doc.Result.NotEvaluated = append(doc.Result.NotEvaluated, model.NotEvaluated{
			ID: "base", Because: "the pin file stores only digests, so it cannot show the changed paths",
			How: "run `render-version check` with --base-ref REVISION or --base PATH",
		})
	}
	return o.SuppressAndWrite(doc, suppression.RunInputs{Clock: time.Now().UTC()})
}

// renderDocument builds the report that compares the new output with the base, or else with the pin.
func renderDocument(command string, c *render.Comparison) *renderreport.Render {
	base := c.Base
	if base == nil && c.Pinned != nil {
		base = c.Pinned.Side()
	}
	doc := &renderreport.Render{
		Verdict: c.Verdict(), BaseVersion: integerVersion(base), HeadVersion: integerVersion(c.Head),
		SemanticVersion: semanticVersions(base, c.Head), HeadFingerprint: c.Head.Digests.Fingerprint,
	}
	if base != nil {
		head := c.HeadAgainst(base) // This leaves out the parts that an older pin does not record.
		doc.BaseFingerprint, doc.HeadFingerprint = base.Digests.Fingerprint, head.Digests.Fingerprint
		doc.Changes = head.ChangesSince(base)
	}
	doc.Name = command
	doc.Chart = c.Chart
	doc.PinOnly = c.Base == nil && c.Pinned != nil
	doc.Result = model.Run(render.Rules(), c)
	for _, o := range c.Head.Outputs {
		doc.Summary.Objects += len(o.Documents)
	}
	return doc
}

// recordCoverage records what was compared, so that comparing nothing does not count as a pass.
func recordCoverage(doc *renderreport.Render, notCompared ...model.NotEvaluated) {
	nothingCompared := model.NotEvaluated{
		ID: "input", Because: "no document is on both sides", How: "check the paths, and that the command that renders them succeeded",
	}
	compared := coverage.Result{
		Examined: doc.Summary.Objects,
		Gaps:     coverage.NewGaps(coverage.Subject, slices.Concat(doc.Result.NotEvaluated, notCompared)...),
	}
	if doc.Verdict != render.OK {
		// A change that removes all output leaves no objects to count, but it was compared, and fails.
		compared.Examined++
	}
	// This adds the gaps to the report as "not evaluated" notes, or nothingCompared if nothing was examined.
	record := coverage.Record{{Check: coverage.RenderVersions, Result: compared, IfNoSubject: nothingCompared}}
	doc.AddCoverage(record)
}

func integerVersion(side *render.Side) *int64 {
	if side == nil || side.VersionErr != nil || side.Version.Semantic != "" {
		return nil
	}
	return &side.Version.Number
}

func semanticVersions(base, head *render.Side) renderreport.SemanticVersionPair {
	versions := renderreport.SemanticVersionPair{Head: head.Version.Semantic}
	if base != nil {
		versions.Base = base.Version.Semantic
	}
	return versions
}
