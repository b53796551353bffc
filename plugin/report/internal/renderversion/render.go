// Package renderversion holds the report of `render-version`, and writes it as text.
package renderversion

import (
	"cmp"
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	rendering "github.com/rollout-pin/kubectl-rollout-pin/checks/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/mask"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/coverage"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report/internal/display"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report/internal/document"
)

// maxShown bounds how many changes of one document a page shows; JSON has all.
const maxShown = 20

// Render is the report of `render-version check`, `diff` and `pin`: whether rendered output changed
// without a version bump. Base and head are the states before and after the change. A pin is a stored
// fingerprint of the output.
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
		document.HeadOf(&r.Base), r.Verdict,
		VersionPair{r.BaseVersion, r.HeadVersion},
		r.SemanticVersion,
		fingerprintPair{r.BaseFingerprint, r.HeadFingerprint},
		r.Objects, document.NonNil(r.Changes),
		r.machineEffectText(), document.TailOf(&r.Base),
	})
}

// Names lists the documents that changed.
func (r *Render) Names() []string {
	return lists.Map(lists.Distinct(lists.Map(r.Changes, documentTitle)), display.Clean)
}

// Text returns the verdict, the changes, their effect on machines, and the findings.
func (r *Render) Text(style display.Style) string {
	p := &display.Page{Style: style}
	p.Line(p.Bold("verdict: ") + r.verdictText(p.Style))
	if base, head := r.versions(); head != "" {
		p.Line("version: " + r.transitionText(base, head))
	}
	if r.HeadFingerprint != "" {
		p.Line(p.Wrap("fingerprint: "+r.transitionText(shortFingerprint(r.BaseFingerprint, p.Style), shortFingerprint(r.HeadFingerprint, p.Style)), "", "  "))
	}
	r.writeChanges(p)
	p.BlankLine()
	p.Line(p.Bold("effect on machines"))
	p.Line(p.Wrap(r.machineEffectText(), "  ", "  "))
	if r.Pinned != "" {
		p.BlankLine()
		p.Line("pinned in " + display.Clean(r.Pinned))
	}
	if len(r.Result.Findings)+len(r.Result.NotEvaluated) > 0 {
		p.BlankLine()
	}
	return p.String() + r.findingsText(style)
}

// findingsText returns the findings and the notes. Below the verdict and the list of changes, the message
// of a missing bump would only repeat both, so its advice takes its place.
func (r *Render) findingsText(style display.Style) string {
	if style.Wide || r.Verdict != rendering.MissingBump || len(r.Changes) == 0 {
		return document.BaseText(&r.Base, style)
	}

	findings := document.Values(r.Findings())
	for i, f := range findings {
		if f.Rule == "render/missing-bump" && f.Fix != nil {
			findings[i].Message = f.Fix.Description
			findings[i].Fix = nil
		}
	}
	return document.FindingsText(document.Pointers(findings), r.Result.NotEvaluated, style)
}

func (r *Render) hasNote(id string) bool {
	return slices.ContainsFunc(r.Result.NotEvaluated, func(n model.NotEvaluated) bool { return n.ID == id })
}

// machineEffectText says how the change reaches machines. They get new output only with a new version,
// so a change that the user accepted without a bump passes the check, but does not reach them.
func (r *Render) machineEffectText() string {
	describe := rendering.Machines
	if r.Chart {
		describe = chartEffect
	}

	base, head := r.versions()
	sameVersion := head != "" && base == head
	if r.Verdict == rendering.StalePin && sameVersion {
		return "None that is known: the version is unchanged, and only the RenderPin is out of date."
	}
	if r.hasNote("chart-edit") && (r.Verdict == rendering.OK || r.Verdict == rendering.NeedlessBump) {
		return "Unknown for Helm releases with other values than the checked cases, whose output is unchanged."
	}
	if r.Verdict != rendering.OK {
		return describe(r.Verdict)
	}

	outputDiffers := r.BaseFingerprint != "" && r.BaseFingerprint != r.HeadFingerprint
	switch {
	case outputDiffers && r.onlyMetadataDiffers(sameVersion):
		return "None: the version is unchanged, and the differences need no new version."
	case outputDiffers && sameVersion && r.lacksBase():
		return "Unknown for the new documents, because the base has no output to compare them with. The version is unchanged."
	case outputDiffers && sameVersion:
		return "The change was accepted without a new version. " + describe(rendering.MissingBump)
	case outputDiffers && r.Chart:
		return describe(rendering.StalePin)
	case outputDiffers:
		return "Machines get the new output with the new version. Depending on the tool that applies the output, they may be restarted or replaced."
	case r.PinOnly && sameVersion:
		// The pin is updated with each bump, so a match does not prove that nothing changed.
		return r.recipients() + " get this output when they are created with version " + head + " or upgraded to that version. To see what changed since a revision, run `render-version check --base-ref REVISION`."
	case r.BaseFingerprint != "" && sameVersion && len(r.Result.NotEvaluated) > 0:
		return "None that is known: the version and the checked part of the output stay the same."
	case r.BaseFingerprint != "" && (sameVersion || head == ""):
		return "None: version and output stay the same."
	}
	return describe(r.Verdict)
}

// recipients names who gets the output. A chart reaches machines through its Helm releases.
func (r *Render) recipients() string {
	if r.Chart {
		return "Helm releases"
	}
	return "Machines"
}

// onlyMetadataDiffers reports whether the versions stay, and only fields that need no bump differ, such
// as the label helm.sh/chart. If objects have their own versions, sameVersion is ignored and all must
// stay.
func (r *Render) onlyMetadataDiffers(sameVersion bool) bool {
	for _, o := range r.Objects {
		sameVersion = o.keepsVersion()
		if !sameVersion {
			break
		}
	}

	needsBump := func(c rendering.Change) bool {
		if len(r.Objects) > 0 {
			return c.Path == "" // a whole document; changed fields have passed their object's check
		}
		return !strings.HasSuffix(c.Path, "/labels/helm.sh~1chart")
	}
	return sameVersion && len(r.Changes) > 0 && !slices.ContainsFunc(r.Changes, needsBump)
}

func (o RenderObject) keepsVersion() bool {
	if o.Version.Base != nil && o.Version.Head != nil {
		return *o.Version.Base == *o.Version.Head
	}
	return o.SemanticVersion.Head != "" && o.SemanticVersion.Base == o.SemanticVersion.Head
}

// lacksBase reports whether the only changes are added documents, and the base failed to render.
func (r *Render) lacksBase() bool {
	edits := slices.ContainsFunc(r.Changes, func(c rendering.Change) bool { return c.Path != "" || c.Kind != rendering.Added })
	return !edits && r.hasNote("base")
}

// chartEffect is rendering.Machines for a chart, whose output reaches machines through its releases.
func chartEffect(v rendering.Verdict) string {
	switch v {
	case rendering.MissingBump, rendering.VersionLowered:
		return "Helm releases that already have this chart version may keep the old output until a later upgrade."
	case rendering.NeedlessBump:
		return "Helm releases are upgraded. With the values of the checked cases, their output is unchanged."
	case rendering.StalePin:
		return "Helm releases get new output when they upgrade to a new chart version. `kubectl rollout-pin check` says which machines the upgrade replaces."
	case rendering.OK:
		return "Helm releases get this output when they install or upgrade to this chart version."
	}
	return rendering.Machines(v)
}

func (r *Render) verdictText(s display.Style) string {
	caveat := coverage.Of(r).Caveat()
	switch {
	case caveat == "":
		return r.coloredVerdict(s)
	case coverage.Of(r).ExaminedNothing(coverage.RenderVersions):
		return s.Yellow(caveat)
	}
	return r.coloredVerdict(s) + "; " + caveat
}

// verdictTexts word the verdicts, whose JSON values are ids.
var verdictTexts = map[rendering.Verdict]string{
	rendering.MissingBump:       "the output changed without a version bump",
	rendering.NeedlessBump:      "the version was raised, but the checked output is the same",
	rendering.StalePin:          "the RenderPin is out of date",
	rendering.Unpinned:          "the RenderPin records no output yet",
	rendering.VersionLowered:    "the version is lower than before",
	rendering.VersionUnreadable: "the version cannot be read",
	rendering.UnequalBundles:    "renders of the same inputs contain different documents",
}

func (r *Render) coloredVerdict(s display.Style) string {
	text := cmp.Or(verdictTexts[r.Verdict], string(r.Verdict))
	switch r.Verdict {
	case rendering.OK:
		return s.Green(text)
	case rendering.NeedlessBump, rendering.Unpinned:
		return s.Yellow(text)
	}
	return s.Red(text)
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

func (r *Render) transitionText(base, head string) string {
	matchesPin := r.PinOnly && r.Verdict == rendering.OK
	switch {
	case base == "" || r.Pinned != "":
		return head
	case base == head && matchesPin:
		return head + " (as pinned)" // also right after a bump
	case base == head:
		return head + " (unchanged)"
	}
	return base + " -> " + head
}

// writeChanges writes the changed paths grouped by document.
func (r *Render) writeChanges(p *display.Page) {
	hintWritten := false
	for _, same := range lists.GroupBy(r.Changes, documentTitle) {
		p.BlankLine()
		p.Line(p.Bold(display.Clean(documentTitle(same[0]))))
		for _, c := range same[:min(len(same), maxShown)] {
			p.Line("  " + changeText(c, p.Wide))
		}
		if more := len(same) - maxShown; more > 0 {
			p.Line(p.Faint(fmt.Sprintf("  and %d more; -o json has all", more)))
		}
		if !hintWritten && slices.ContainsFunc(same, hidesDocument) {
			p.Line(p.Wrap("To see which fields of an embedded file changed, add --open-embedded.", "  ", "  "))
			hintWritten = true
		}
	}
}

func hidesDocument(c rendering.Change) bool { return mask.HidesDocument(c) }

func documentTitle(c rendering.Change) string {
	name := cmp.Or(c.File, c.Document)
	if c.Case == "" {
		return name
	}
	return c.Case + ": " + name
}

// changeText returns a line such as "~ /data/hostname  pool-a -> pool-b".
func changeText(c rendering.Change, wide bool) string {
	sign := map[string]string{rendering.Added: "+ ", rendering.Removed: "- ", rendering.Changed: "~ "}[c.Kind]
	path := c.Path
	if path == "" {
		path = "(document " + c.Kind + ")"
	}
	out := sign + display.Clean(path)
	if values := valueText(c, wide); values != "" {
		out += "  " + values
	}
	return out
}

func valueText(c rendering.Change, wide bool) string {
	kinds := ""
	if c.FromKind != "" {
		kinds = fmt.Sprintf(" (%s -> %s)", c.FromKind, c.ToKind)
	}
	switch {
	case hidesDocument(c):
		return "(content hidden: the embedded file may contain secrets)" + kinds
	case c.Secret:
		return "(value hidden: it may be secret, and no flag shows it)" + kinds
	case c.From != nil && c.To != nil:
		return valueExcerpt(*c.From, *c.To, wide) + " -> " + valueExcerpt(*c.To, *c.From, wide) + kinds
	case c.From != nil:
		return valueExcerpt(*c.From, "", wide) + kinds
	case c.To != nil:
		return valueExcerpt(*c.To, "", wide) + kinds
	}
	return kinds
}

// valueExcerpt shortens a long value to the part where it differs from other.
// Wide output has all of that part, and the table its beginning.
func valueExcerpt(value, other string, wide bool) string {
	const width, margin = 60, 20
	a, b := []rune(value), []rune(other)
	if max(len(a), len(b)) <= width {
		return cmp.Or(display.Clean(value), `""`)
	}
	prefix, suffix, shorter := 0, 0, min(len(a), len(b))
	for prefix < shorter && a[prefix] == b[prefix] {
		prefix++
	}
	for prefix+suffix < shorter && a[len(a)-1-suffix] == b[len(b)-1-suffix] {
		suffix++
	}
	start, end := max(0, prefix-margin), min(len(a), len(a)-suffix+margin)
	if !wide {
		end = min(end, start+width)
	}
	text := display.Clean(string(a[start:end]))
	if start > 0 {
		text = "..." + text
	}
	if end < len(a) {
		text += "..."
	}
	return cmp.Or(text, `""`)
}
