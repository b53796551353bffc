// Package renderversion holds the report of `render-version`, and writes it as text.
package renderversion

import (
	"cmp"
	"encoding/json"
	"fmt"

	rendering "github.com/rollout-pin/kubectl-rollout-pin/checks/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/display"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/coverage"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/document"
)

// Render is the report of `render-version check`, `diff` and `pin`.
//
// Some tools update machines only when a version number changes, such as that of a Helm chart. These commands
// check that the version was raised whenever the rendered output changed. They compare the head, which is the
// state after the change, with a base revision or with a pin, a file that records a version and the fingerprint
// of its output.
type Render struct {
	document.Base
	Verdict rendering.Verdict
	// BaseVersion and HeadVersion are nil when unreadable or semantic, or when each object
	// has a version of its own.
	BaseVersion, HeadVersion         *int64
	BaseFingerprint, HeadFingerprint string
	Changes                          []rendering.Change
	// Objects has a verdict for each object, if each has its own version annotation.
	Objects []RenderObject
	// Pinned names the file that `pin` wrote, "" if none.
	Pinned          string
	SemanticVersion SemanticVersionPair
	// Chart is true if the output is that of a Helm chart.
	Chart bool
	// PinOnly is true if there was no base revision, only the pin to compare with.
	PinOnly bool
}

// RenderObject is the verdict for one object.
type RenderObject struct {
	Object          *model.ObjectRef    `json:"object"`
	Verdict         rendering.Verdict   `json:"verdict"`
	Version         VersionPair         `json:"version"`
	SemanticVersion SemanticVersionPair `json:"semanticVersion,omitzero"`
}

// SemanticVersionPair holds the versions that are not integers.
type SemanticVersionPair struct {
	Base string `json:"base,omitempty"`
	Head string `json:"head,omitempty"`
}

// VersionPair holds the versions before and after a change. An unknown version is nil.
type VersionPair struct {
	Base *int64 `json:"base,omitempty"`
	Head *int64 `json:"head,omitempty"`
}

type fingerprintPair struct {
	Base string `json:"base,omitempty"`
	Head string `json:"head,omitempty"`
}

// MarshalJSON writes the documented JSON form, of kind Report.
func (r *Render) MarshalJSON() ([]byte, error) {
	return json.Marshal(struct {
		document.Head
		Verdict     rendering.Verdict   `json:"verdict"`
		Version     VersionPair         `json:"version"`
		Semantic    SemanticVersionPair `json:"semanticVersion,omitzero"`
		Fingerprint fingerprintPair     `json:"fingerprint"`
		Objects     []RenderObject      `json:"objects,omitempty"`
		Changes     []rendering.Change  `json:"changes"`
		Machines    string              `json:"machines"`
		document.Tail
	}{
		r.Head(), r.Verdict,
		VersionPair{r.BaseVersion, r.HeadVersion},
		r.SemanticVersion,
		fingerprintPair{r.BaseFingerprint, r.HeadFingerprint},
		r.Objects, lists.NonNil(r.Changes),
		r.machineEffectText(), r.Tail(),
	})
}

// Names lists the documents that changed.
func (r *Render) Names() []string {
	return lists.Map(lists.Distinct(lists.Map(r.Changes, documentTitle)), display.Clean)
}

// Text returns the verdict, the changes and their effect, and the findings:
//
//	Verdict: fails with an error: the output changed without a version bump
//
//	ConfigMap/kube-system/kubelet
//	  ~ /data/maxPods  110 -> 250
//
//	Effect on machines
//	  Machines that are updated only when the version changes keep the old output.
//
//	Rendered output
//	  version: 3 (unchanged)
//	  fingerprint: sha256:918e0e534549 -> sha256:711be033b671
//
//	error  render/missing-bump  head.yaml
//	  ...
func (r *Render) Text(style display.Style) string {
	p := &display.Page{Style: style}
	document.WriteVerdict(p, Verdict(r))
	r.writeChanges(p)
	document.WriteSection(p, "Effect on machines", r.machineEffectText())
	document.WriteSection(p, "Rendered output", r.versionLines(style)...)
	document.WriteNotes(p, document.Notes(r.Result.NotEvaluated, style))
	document.WriteSection(p, "Notes", r.hiddenValuesText(), document.HiddenText(r.Findings(), style))
	document.WriteFindings(p, r.Findings())
	return p.String()
}

func (r *Render) versionLines(style display.Style) []string {
	var lines []string
	if base, head := r.versions(); head != "" {
		lines = append(lines, "version: "+r.transitionText(base, head))
	}
	if r.HeadFingerprint != "" {
		lines = append(lines, "fingerprint: "+r.transitionText(shortFingerprint(r.BaseFingerprint, style), shortFingerprint(r.HeadFingerprint, style)))
	}
	if r.Pinned != "" {
		lines = append(lines, "pinned in "+r.Pinned)
	}
	return lines
}

// Verdict says whether the run passes, what the comparison found, and what it could not examine.
func Verdict(r *Render) string {
	found, caveat := cmp.Or(verdictTexts[r.Verdict], string(r.Verdict)), r.Coverage.Caveat()
	isOKButFails := r.Verdict == rendering.OK && r.Policy().Decide(r.Findings(), r.NotEvaluated()).Status != coverage.Passed
	if isOKButFails || r.Coverage.ExaminedNothing(coverage.RenderVersions) {
		found = r.FailingRulesText()
	}
	return display.JoinNonEmpty(": ", r.OutcomeText(), display.JoinNonEmpty("; ", found, caveat))
}

// verdictTexts word the verdicts, whose JSON values are ids.
var verdictTexts = map[rendering.Verdict]string{
	rendering.OK:                "the version agrees with the output",
	rendering.MissingBump:       "the output changed without a version bump",
	rendering.NeedlessBump:      "the version was raised, but the checked output is the same",
	rendering.StalePin:          "the RenderPin is out of date",
	rendering.Unpinned:          "the RenderPin records no output yet",
	rendering.VersionLowered:    "the version is lower than before",
	rendering.VersionUnreadable: "the version cannot be read",
	rendering.UnequalBundles:    "renders of the same inputs contain different documents",
}

func (r *Render) versions() (base, head string) {
	integer := func(n *int64) string {
		if n == nil {
			return ""
		}
		return fmt.Sprint(*n)
	}
	return cmp.Or(r.SemanticVersion.Base, integer(r.BaseVersion)), cmp.Or(r.SemanticVersion.Head, integer(r.HeadVersion))
}

// shortFingerprint cuts a fingerprint on a terminal, as git cuts a commit.
func shortFingerprint(fingerprint string, style display.Style) string {
	const shown = len("sha256:") + 12
	if style.Width == 0 || style.Wide || len(fingerprint) <= shown {
		return fingerprint
	}
	return fingerprint[:shown]
}

// transitionText shows how a version or a fingerprint changed.
func (r *Render) transitionText(base, head string) string {
	matchesPin := r.PinOnly && r.Verdict == rendering.OK
	switch {
	case base == "" || r.Pinned != "":
		return head
	case base == head && matchesPin:
		return head + " (as pinned)" // not "unchanged": the pin may have been updated with a bump
	case base == head:
		return head + " (unchanged)"
	}
	return base + " -> " + head
}
