package explain

import (
	"cmp"
	"slices"
	"strings"
	"time"

	utilduration "k8s.io/apimachinery/pkg/util/duration"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/pools"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/display"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/pool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/shell"
)

// poolPage is what `explain NAME` prints about one pool of any kind. It gives the answer first, and omits
// empty sections:
//
//	NodePool clusters/infra  Progressing for 30m
//	3 of 3 machines are available; 4 exist (1 extra): 1 up to date, 3 outdated.
//	Nothing is overdue yet, so you can wait, unless a controller reports a lasting fault.
//
//	Waiting
//	  Machine infra-5c8b1-a has no ready instance.
//	  Machine infra-5c8b1-a: it is in phase Provisioning and has no node
//
//	What changed
//	  payload 3fe4df1c -> e314aaed
//
//	What happens next
//	  The next reconcile starts a rollout: 4 machines are replaced.
type poolPage struct {
	// Status has the pool's name, Health, Summary, Cause, Advice and Notes.
	pool.Status
	report   *health.Report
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
	// nodePool is set for a NodePool, whose page also describes its ignition Secrets and payload.
	nodePool *nodepool.Pool
}

func nodePoolPage(p *nodepool.Pool) poolPage {
	assessment := p.Health().Assessment
	page := poolPage{
		Status:   nodePoolStatus(p),
		report:   p.Health(),
		now:      p.Now(),
		findings: p.Findings,
		edits:    CauseTexts(pools.WhyOfNodePool(p)),
		next:     assessment.Next,
		wait:     assessment.Wait,
		machines: assessment.Machines,
		nodePool: p,
	}
	if lacksStatusAndMachineDeployment(p) && len(p.Secrets) == 0 {
		page.manifest = nodePoolManifest(p)
	}
	return page
}

func clusterPoolPage(p *pools.Pool) poolPage {
	assessment := p.Health().Assessment
	page := poolPage{
		Status:   clusterPoolStatus(p),
		report:   p.Health(),
		now:      p.Now(),
		findings: p.Findings,
		edits:    CauseTexts(p.Why),
		next:     assessment.Next,
		wait:     assessment.Wait,
		machines: assessment.Machines,
	}
	if hasOnlyManifest(p.Health()) {
		page.manifest = clusterPoolManifest(p)
	}
	if p.Applied != nil && len(page.edits) > 0 { // as in "applied from Argo CD application shop at revision 3f2a91c"
		page.edits = append(page.edits, "applied "+p.Applied.String())
	}
	return page
}

// text returns the page without the findings.
func (p poolPage) text(s display.Style) string { return layOutPage(s, p.sections(s), "") }

const (
	causeTitle    = "Cause"
	adviceTitle   = "What to do"
	machinesTitle = "Machines"
	editsTitle    = "What changed"
	waitingTitle  = "Waiting"
	nextTitle     = "What happens next"
	notesTitle    = "Notes"
	findingsTitle = "Findings"
	secretsTitle  = "Secrets"
	guideTitle    = "Read before you revert an edit or remove a machine"
)

func (p poolPage) sections(s display.Style) []pageSection {
	sections := []pageSection{p.head(s)}
	if p.manifest != nil {
		return append(sections, p.manifest.sections()...)
	}
	sections = append(sections, p.namedMachineSections()...)

	sections = append(sections,
		p.causeSection(s),
		p.waitingSection(),
		p.adviceSection(),
		p.machinesSection(s),
		newSection(editsTitle, priorityEdits, quotingParagraphs(p.edits...)),
		newSection(nextTitle, priorityNext, plainParagraphs(p.whatNext()...)),
		newSection(notesTitle, priorityAdvice, quotingParagraphs(p.notes()...)),
	)
	if p.nodePool != nil {
		sections = append(sections, secretsSection(s, p.nodePool), payloadSection(s, p.nodePool))
	}
	return append(sections, p.guideSection(s))
}

func (p poolPage) head(s display.Style) pageSection {
	title := poolTitle(s, p.Status, p.now)
	head := pageSection{entries: []paragraph{preformatted(title), {text: p.summary()}}, priority: priorityHead}
	if action := p.needForAction(); action != "" && p.manifest == nil {
		head.entries = []paragraph{preformatted(title), {text: p.Summary}, {text: action}}
	}
	if warning := p.quorumWarning(); warning != "" { // A short terminal cuts later sections.
		head.entries = append(head.entries, paragraph{text: warning})
	}
	return head
}

// quorumWarning returns the note that forbids a revert, or "".
func (p poolPage) quorumWarning() string {
	if p.report == nil || !slices.Contains(p.Notes, p.report.Assessment.QuorumWarning) {
		return ""
	}
	return p.report.Assessment.QuorumWarning
}

// poolTitle returns a text such as "NodePool clusters/infra  Progressing for 30m".
func poolTitle(s display.Style, p pool.Status, now time.Time) string {
	title := s.Bold(display.Clean(p.ID.String())) + "  " + paintHealth(s, p.Health)(string(p.Health))
	return display.JoinNonEmpty(" for ", title, age(p.Since, now))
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
	return display.JoinNonEmpty(" ", p.Summary, p.needForAction())
}

// needForAction says whether the user must act, unless the pool's health or its advice already does.
func (p poolPage) needForAction() string {
	if p.Failing() {
		return ""
	}
	if errors := p.rulesWithSeverity(model.Error); errors != "" {
		return "The pool needs attention because of error " + errors + "."
	}
	if len(p.Advice) > 0 {
		return ""
	}

	isBusy := p.Health == health.Progressing || p.Health == health.Deleting
	switch warnings := p.rulesWithSeverity(model.Warning); {
	case isBusy && p.report.Assessment.LostConnection:
		return "Cluster API cannot reach the workload cluster. Before you wait, make sure that its API server answers."
	case isBusy && warnings != "":
		return "Nothing is overdue yet, but the pool has warning " + warnings + "."
	case warnings != "":
		return "The pool has warning " + warnings + "."
	case isBusy && p.report.Assessment.ProviderFails:
		return "The provider reports an error. Before you wait, make sure that a retry can succeed."
	case isBusy && len(p.notes()) > 0: // A note may say that the input has no times.
		return "Before you wait, make sure that the pool is making progress."
	case isBusy && p.wait.Report.Message != "": // Only a person can tell from a provider's words that a retry is futile.
		return "Nothing is overdue yet, so you can wait, unless a controller reports a lasting fault."
	case isBusy:
		return "The input shows nothing overdue, so you can wait."
	}
	return ""
}

// rulesWithSeverity names the rules of the findings that are not suppressed, or returns "".
func (p poolPage) rulesWithSeverity(severity model.Severity) string {
	rules := lists.FilterMap(p.findings, func(f model.Finding) (string, bool) { return f.Rule, f.Severity == severity && f.Suppressed == nil })
	return strings.Join(lists.Distinct(rules), " and ")
}

func (p poolPage) waitingSection() pageSection {
	if repeatsCause := p.hasCause() && slices.Contains(p.waitDetails(), p.Cause.Line); repeatsCause {
		return pageSection{}
	}
	waiting := newSection(waitingTitle, priorityCause, quotingParagraphs(p.waitDetails()...))
	waiting.leadSentence = p.waitSentence()
	return waiting
}

// waitSentence says what the pool waits for. That is worded as the fault which it becomes at its time limit. A
// Healthy pool has no fault yet, so its page only introduces the condition, which waitDetails quotes.
func (p poolPage) waitSentence() string {
	if p.wait.Report.Type != "" && p.Health == health.Healthy { // A report with a type quotes a condition.
		return "This condition is recent, and affects the pool's health only if it lasts."
	}
	return display.Sentence(p.wait.Sentence)
}

// waitDetails returns what the awaited object reports about itself.
func (p poolPage) waitDetails() []string {
	if p.wait.Report.Object == nil {
		return nil
	}
	return []string{p.wait.Report.String()}
}

// notes returns the notes that no other section has.
func (p poolPage) notes() []string {
	return lists.Filter(p.Notes, func(note string) bool {
		return note != p.wait.Sentence && note != p.quorumWarning() && !slices.Contains(p.Advice, note)
	})
}

// advice returns all that the user should do, as sentences and commands.
func (p poolPage) advice() []string { return asSentences(p.ending().Around(p.adviceForCauses())) }

// ending is the part of the advice that is never cut.
func (p poolPage) ending() health.Ending {
	if len(p.Advice) == 0 {
		return health.Ending{}
	}
	return p.report.Assessment.Ending
}

// adviceForCauses returns the advice for the pool, for what it waits for, and for the machines that the user named.
func (p poolPage) adviceForCauses() []string {
	advice := p.ending().Within(p.Advice)
	if p.wait.Sentence != "" && p.wait.Fix != "" {
		advice = append(advice, "if the wait continues, "+p.wait.Fix)
	}
	return append(advice, p.namedMachineAdvice()...)
}

func asSentences(advice []string) []string {
	return lists.Map(advice, func(line string) string {
		if display.IsCommand(line) {
			return line
		}
		return display.Sentence(line)
	})
}

func (p poolPage) adviceSection() pageSection {
	advice := p.adviceForCauses()
	if p.WantsWorkload {
		// Suggest a flag rather than a whole command, since the user's input may be a pipe or need
		// credentials.
		flag := shell.Command("--workload %s=context:NAME", cmp.Or(p.Cluster, "CLUSTER"))
		advice = append(advice, "To look for the cause in the workload cluster, add "+flag+" to your command.")
	}

	section := newSection(adviceTitle, priorityAdvice, plainParagraphs(asSentences(advice)...))
	section.leadSentence, section.lastLines = p.ending().Warning, asSentences(p.ending().Lines)
	section.hasSteps = p.ending().HasSteps()
	return section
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

// WhyAndNext condenses the page into the two cells that the Markdown table has for a pool: why it has its
// health, and what comes next.
func (l *Line) WhyAndNext() (why, next []string) {
	p, known := l.page()
	switch {
	case !known:
		return l.stored.why, l.stored.next
	case p.manifest != nil:
		return append([]string{p.summary()}, p.manifest.spec()...), nil
	}
	summary := display.JoinNonEmpty(" ", p.summary(), p.waitSentence())
	why = slices.Concat([]string{summary}, p.waitDetails(), p.causeLines(), p.edits, p.notes())
	return why, append(p.advice(), p.whatNext()...)
}
