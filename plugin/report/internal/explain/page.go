package explain

import (
	"cmp"
	"slices"
	"strings"
	"time"

	utilduration "k8s.io/apimachinery/pkg/util/duration"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool/hazards"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/pools"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/pool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report/internal/display"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report/internal/document"
)

// The priorities of the sections of a page, lowest first. The lowest is shortened first.
const (
	priorityPayload = iota
	priorityNext
	priorityEdits
	prioritySecrets
	priorityFindings
	priorityAdvice
	priorityCause
	priorityHead
)

// poolPage is the content of the page that explains one pool of any kind.
type poolPage struct {
	pool.Status
	now      time.Time
	findings []model.Finding
	// edits are the changes for which the pool rolls, and next is what the controllers do next.
	edits, next []string
	// wait is the oldest unfinished step, such as a drain, if it is still within its time limit.
	wait health.Wait
	// machines are those that the user named.
	machines []health.Machine
	// manifest is set for a pool without a status. The page then shows its spec instead of its health.
	manifest *manifestFacts
	// kindSections are the sections that only this kind of pool has.
	kindSections func(display.Style) []pageSection
}

func nodePoolPage(p *nodepool.Pool) poolPage {
	page := poolPage{
		Status: nodePoolStatus(p), now: p.Now(), findings: p.Findings,
		edits: CauseTexts(pools.WhyOfNodePool(p)), next: health.Next(p.Health().Assessment), wait: health.WaitOf(p.Health().Assessment),
		machines:     health.MachinesOf(p.Health().Assessment),
		kindSections: func(s display.Style) []pageSection { return []pageSection{secretsSection(s, p), payloadSection(s, p)} },
	}
	if hasOnlyManifest(p.Health()) && p.Workload == nil && len(p.Secrets) == 0 {
		page.manifest = nodePoolManifest(p)
	}
	return page
}

func clusterPoolPage(p *pools.Pool) poolPage {
	page := poolPage{
		Status: clusterPoolStatus(p), now: p.Now(), findings: p.Findings,
		edits: CauseTexts(p.Why), next: health.Next(p.Health().Assessment), wait: health.WaitOf(p.Health().Assessment),
		machines:     health.MachinesOf(p.Health().Assessment),
		kindSections: func(display.Style) []pageSection { return nil },
	}
	if hasOnlyManifest(p.Health()) {
		page.manifest = clusterPoolManifest(p)
	}
	if p.Applied != nil && len(page.edits) > 0 {
		page.edits = append(page.edits, "applied "+p.Applied.String())
	}
	return page
}

// text returns the page without the findings.
func (p poolPage) text(s display.Style) string { return layOutPage(s, p.sections(s)) }

func (p poolPage) sections(s display.Style) []pageSection {
	if p.manifest != nil {
		return append([]pageSection{p.head(s)}, p.manifest.sections(s)...)
	}

	wait := []pageSection{{title: s.Cyan("Waiting"), titleWidth: len("Waiting"), leadSentence: display.Sentence(p.wait.Sentence), entries: quotingParagraphs(p.waitDetails()...), priority: priorityCause}}
	head := append([]pageSection{p.head(s)}, p.machineSections(s)...)
	causeSections := []pageSection{
		{title: s.Cyan("Cause"), titleWidth: len("Cause"), leadSentence: p.causeSummary(), entries: p.withShortChain(s).causeParagraphs(), priority: priorityCause},
		{title: s.Cyan("What to do"), entries: plainParagraphs(p.whatToDo()...), priority: priorityAdvice},
		{title: s.Cyan("What changed"), entries: quotingParagraphs(p.editsBesidesCause()...), priority: priorityEdits},
	}
	closing := []pageSection{
		{title: s.Cyan("What happens next"), entries: plainParagraphs(p.whatNext()...), priority: priorityNext},
		{title: s.Cyan("Notes"), entries: quotingParagraphs(p.notes()...), priority: priorityAdvice},
	}

	// In a normal rollout, the user knows the edits, so the wait comes first. Any other cause comes
	// before the wait.
	answer := slices.Concat(causeSections, wait)
	if p.isNormalRollout() {
		answer = slices.Concat(wait, causeSections)
	}
	return slices.Concat(head, answer, closing, p.kindSections(s))
}

func (p poolPage) head(s display.Style) pageSection {
	name := display.Clean(p.ID.String())
	title := s.Bold(name) + "  " + paintHealth(s, p.Health)(string(p.Health))
	if text := age(p.Since, p.now); text != "" {
		title += " for " + text
	}
	return pageSection{entries: []paragraph{{label: title}, {text: p.summary()}}, priority: priorityHead}
}

// age returns the time from since to now, such as "5m", or "" if that is not known.
func age(since, now time.Time) string {
	if since.IsZero() || since.After(now) {
		return ""
	}
	return utilduration.HumanDuration(now.Sub(since))
}

func (p poolPage) summary() string {
	if p.manifest != nil {
		return "The input is a manifest, which does not show the pool's health."
	}
	return display.JoinNonEmpty(" ", p.Summary, p.errorHint())
}

// errorHint points to the errors among the findings, if the pool's health does not already signal a
// failure.
func (p poolPage) errorHint() string {
	if p.Failing() {
		return ""
	}

	var rules []string
	for _, f := range p.findings {
		if f.Severity == model.Error && f.Suppressed == nil {
			rules = append(rules, f.Rule)
		}
	}
	if len(rules) == 0 {
		return ""
	}
	return "The pool needs attention: see error " + strings.Join(lists.Distinct(rules), " and ") + " below."
}

// isNormalRollout reports whether the only cause of the pool's state is an edit of its spec.
func (p poolPage) isNormalRollout() bool { return p.Reason() == health.SpecChanged }

// causeSummary returns this program's wording of the cause, as opposed to the controller's, or "".
func (p poolPage) causeSummary() string {
	if p.Cause == nil {
		return ""
	}
	return display.Sentence(p.Cause.Summary)
}

// maxCauseEntries leaves room for the advice in the first ten lines.
const maxCauseEntries = 3

// withShortChain shortens Chain (the conditions that result from the cause) if it and Also (unrelated
// failures) take too many entries. It drops conditions without a message, the outermost first.
func (p poolPage) withShortChain(s display.Style) poolPage {
	if s.Wide {
		return p
	}

	p.Chain = slices.Clone(p.Chain)
	for i := len(p.Chain) - 1; i > 0; i-- {
		if 1+len(p.Chain)+len(p.Also) > maxCauseEntries && lacksMessage(&p.Chain[i]) {
			p.Chain = slices.Delete(p.Chain, i, i+1)
		}
	}
	return p
}

func (p poolPage) waitDetails() []string {
	if p.wait.Sentence == "" {
		return nil
	}

	details := []string{p.wait.Report.String()}
	if p.wait.Fix != "" {
		details = append(details, display.Sentence("if the wait continues, "+p.wait.Fix))
	}
	return details
}

// notes returns the pool's notes, except one that repeats the wait.
func (p poolPage) notes() []string {
	return lists.Filter(p.Notes, func(note string) bool { return note != p.wait.Sentence })
}

// causeParagraphs returns the root cause, its consequences ("so ...") and unrelated failures ("also
// ..."). A message is quoted only once.
func (p poolPage) causeParagraphs() []paragraph {
	if p.isNormalRollout() {
		return quotingParagraphs(p.edits...)
	}
	var out []paragraph
	var shown shownMessages
	add := func(prefix string, c pool.Cause) {
		length := quoteLength
		if isRoot := prefix == ""; !isRoot && c.Condition != "" {
			length = minorQuoteLength
		}
		entry := paragraph{text: prefix + shown.omit(p.causeLine(c)), shortLength: length, quote: shown.omit(c.Message)}
		if c.Condition == "" { // the message is the plugin's own
			entry.quote = quotedPart(entry.text)
		}
		out = append(out, entry)
		shown = shown.with(c)
	}
	if p.Cause != nil {
		add("", *p.Cause)
	}
	for _, c := range p.Chain {
		if c.Reason != health.SpecChanged {
			add("so ", c)
		}
	}
	for _, c := range p.Also {
		add("also ", c)
	}
	return out
}

func (p poolPage) causeLine(c pool.Cause) string {
	if c.Object == p.Kind+"/"+p.Name {
		return "the " + p.Kind + ": " + c.Text
	}
	return c.Line
}

func (p poolPage) editsBesidesCause() []string {
	if p.isNormalRollout() {
		return nil
	}
	return p.edits
}

func (p poolPage) whatToDo() []string {
	advice := lists.Map(p.Advice, display.Sentence)
	if !p.WantsWorkload {
		return advice
	}

	// Suggest a flag rather than a whole command, since the user's input may be a pipe or need
	// credentials.
	flag := "--workload " + cmp.Or(p.Cluster, "CLUSTER") + "=context:NAME"
	return append(advice, "To look for the cause in the workload cluster, add "+flag+" to your command.")
}

func (p poolPage) whatNext() []string {
	return lists.Map(p.next, display.Sentence)
}

// paintHealth returns green for Healthy, red if someone must act, and otherwise yellow.
func paintHealth(s display.Style, h health.Health) func(string) string {
	switch h {
	case health.Healthy:
		return s.Green
	case health.Stuck, health.Degraded:
		return s.Red
	}
	return s.Yellow
}

// rulesRestatingCause are the rules whose message repeats the cause of a Stuck or Degraded pool.
var rulesRestatingCause = []string{
	"rollout/blocked", "rollout/deletion-blocked", "rollout/stalled", "rollout/remediation-loop", "rollout/unhealthy", "rollout/will-block",
	"nodepool/blocked", "nodepool/deletion-blocked", "nodepool/deleting", "nodepool/drain-blocked", "nodepool/machines-stuck",
	"nodepool/inplace-failed", "nodepool/ignition-not-reached",
}

// findingSections returns the end of a pool's page: a paragraph for each finding, without the messages
// that the Cause section has already quoted, and then a line on what -o wide would add.
func (l *Line) findingSections(s display.Style) []pageSection {
	list := pageSection{title: s.Cyan("Findings"), priority: priorityFindings}
	failing := l.Failing()
	suppressed := 0
	for _, f := range l.findings {
		switch {
		case f.Suppressed != nil:
			suppressed++
		case f.Rule == hazards.UndeterminedRule: // the Secrets section says it
		case failing && slices.Contains(rulesRestatingCause, f.Rule), l.Cause != nil && f.Message == l.Cause.Message:
			list.entries = append(list.entries, findingParagraph(f, "", s))
		case strings.HasPrefix(f.Rule, "config/"):
			list.entries = append(list.entries, findingParagraph(f, display.JoinNonEmpty(": ", document.Place(f.Position), f.Message), s))
		default:
			list.entries = append(list.entries, findingParagraph(f, causeMessages(l.Status).omit(f.Message), s))
		}
	}
	more := []string{"the evidence"}
	switch n := len(l.otherObservations()); n {
	case 0: // nothing to add
	case 1:
		more = append(more, "1 more abnormal condition or Event")
	default:
		more = append(more, display.Thousands(n)+" more abnormal conditions or Events")
	}
	if suppressed > 0 {
		more = append(more, display.Count(suppressed, "suppressed finding"))
	}
	if len(l.notEvaluated) > 0 {
		more = append(more, "the skipped checks")
	}

	hint := more[len(more)-1]
	if len(more) > 1 {
		hint = strings.Join(more[:len(more)-1], ", ") + " and " + hint
	}
	footer := pageSection{entries: faintParagraph(s, "Add -o wide to see "+hint+".")}
	return []pageSection{list, footer}
}

// faintParagraph paints a text line by line, because terminals end colours at line breaks.
func faintParagraph(s display.Style, text string) []paragraph {
	lines := strings.Split(s.Wrap(text, "", ""), "\n")
	return []paragraph{{label: strings.Join(lists.Map(lines, s.Faint), "\n")}}
}

func findingParagraph(f model.Finding, text string, s display.Style) paragraph {
	rule := display.Clean(f.Rule)
	return paragraph{
		label: s.Severity(f.Severity) + "  " + s.Bold(rule) + "  ", labelWidth: len(f.Severity) + len(rule) + 4,
		text: text, shortLength: quoteLength, quote: quotedPart(text),
	}
}

// payloadSection says what a rollout changes in the nodes' ignition payload (their boot configuration).
// With -o wide or --payloads, it also says whether the payload matches the hash in its Secret's name.
func payloadSection(s display.Style, pool *nodepool.Pool) pageSection {
	p := pool.Payload
	var texts []string
	if len(p.Difference) > 0 {
		texts = append(texts, "what changes on the nodes, from "+p.From+" to "+p.To+":")
	}
	for _, d := range p.Difference {
		texts = append(texts, "- "+d.Change+" "+d.Document+" ("+string(d.Class)+")")
	}
	if s.Wide || pool.Params.Payloads {
		if p.Verified == nodepool.Yes || p.Verified == nodepool.No {
			texts = append(texts, "the hash computed from the payload equals the hash in the Secret's name: "+string(p.Verified)+" ("+p.Basis+")")
		}
		texts = append(texts, p.Notes...)
	}
	return pageSection{title: s.Cyan("Payload"), entries: plainParagraphs(texts...), priority: priorityPayload}
}

// whyAndNext returns the sentences that say why a pool has its health, and what comes next.
func (l *Line) whyAndNext() (why, next []string) {
	p, known := l.page()
	switch {
	case !known:
		return l.storedWhy, l.storedNext
	case p.manifest != nil:
		return append([]string{p.summary()}, p.manifest.spec()...), nil
	}
	summary := display.JoinNonEmpty(" ", p.summary(), display.Sentence(p.wait.Sentence))
	why = slices.Concat([]string{summary}, p.waitDetails(), p.causeLines(), p.editsBesidesCause(), p.notes())
	return why, append(lists.Map(p.Advice, display.Sentence), p.whatNext()...)
}

func (p poolPage) causeLines() []string {
	lines := lists.Map(p.causeParagraphs(), func(e paragraph) string { return e.text })
	if plain := p.causeSummary(); plain != "" {
		return slices.Insert(lines, 0, plain)
	}
	return lines
}
