package wait

import (
	"fmt"
	"io"
	"os"
	"strings"
	"time"

	"k8s.io/cli-runtime/pkg/genericiooptions"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/display"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/pool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/shell"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/cmd/cli"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/cmd/feed"
)

// printer prints progress as lines or as JSON. A terminal gets fewer lines, and the live view below them.
type printer struct {
	genericiooptions.IOStreams
	json bool
	// screen is nil without a live view.
	screen *feed.Screen
	// unevaluated are the parts of the change that could not be evaluated. Every result lists them.
	unevaluated []string
	// clusterFlags are added to suggested commands, so that they read the same cluster.
	clusterFlags string

	// These hold what was printed already, so that a poll prints only what is new.
	lastPools               []pool.Status
	lastUnsynced, lastError string
	printed                 map[string]bool
	obstacles               feed.ObstacleLog
}

func newPrinter(streams genericiooptions.IOStreams, json bool) *printer {
	p := &printer{IOStreams: streams, json: json, printed: map[string]bool{}}
	if !json {
		p.screen = feed.NewScreen(streams.Out, os.Getenv("NO_COLOR") == "")
	}
	return p
}

// warn prints each warning once.
func (p *printer) warn(warnings []string) {
	for _, text := range warnings {
		p.printOnce("warning: " + display.Clean(text))
	}
}

func (p *printer) announceSearch() {
	p.printOnce("searching the git history, to tell whether the cluster is at an earlier or a later commit than the change")
}

func (p *printer) printOnce(line string) {
	if p.printed[line] {
		return
	}
	p.printed[line] = true
	p.screen.PrintLine(p.ErrOut, line)
}

func (p *printer) show(r *pollResult) error {
	p.warn(r.warnings)
	for _, notice := range r.notices {
		p.printOnce(display.Clean(notice))
	}
	if r.revisionCaveat != "" {
		p.warn([]string{r.revisionCaveat})
	}
	events := p.eventsSinceLastPoll(r)
	if !p.json {
		err := p.writeLines(r.at, append(events, p.obstacles.Record(r.awaited())...))
		if p.screen != nil {
			p.screen.Draw(r.liveView())
		}
		return err
	}
	for _, e := range events {
		e.Time = r.at
		if err := feed.WriteJSON(p.Out, e); err != nil {
			return err
		}
	}
	return nil
}

// eventsSinceLastPoll returns what is new in a poll: an error, the state of the commit of --revision,
// and the pools' changes. It omits pools until that commit is applied, as their health is outdated.
func (p *printer) eventsSinceLastPoll(r *pollResult) []feed.Event {
	if r.err != nil {
		if r.err.Error() == p.lastError {
			return nil
		}
		p.lastError = r.err.Error()
		return []feed.Event{{Type: feed.Error, Message: p.lastError}}
	}
	p.lastError = ""
	var out []feed.Event
	if r.whyUnsynced != p.lastUnsynced {
		p.lastUnsynced = r.whyUnsynced
		out = append(out, feed.Event{Type: feed.Revision, Message: revisionMessage(r)})
	}
	if r.whyUnsynced != "" {
		return out
	}
	return append(out, p.poolEvents(r)...)
}

// revisionMessage says whether Flux or Argo CD has applied the commit of --revision.
func revisionMessage(r *pollResult) string {
	switch {
	case r.whyUnsynced != "":
		return r.whyUnsynced
	case r.revisionCaveat != "":
		return "the commit is assumed to be applied"
	}
	return "the commit is applied"
}

// poolEvents returns the changes of the pools since the last call. A Cluster is listed only in place of
// the pools that it has yet to create, so it is not "gone" when it leaves the list.
func (p *printer) poolEvents(r *pollResult) []feed.Event {
	var out []feed.Event
	now := lists.Map(r.all(), func(s poolStatus) pool.Status { return s.Status })
	for _, c := range pool.Diff(p.lastPools, now) {
		switch {
		case c.Now != nil:
			if message := p.describe(c, len(now)); message != "" {
				out = append(out, feed.Event{Type: feed.Changed, Status: *c.Now, Message: message})
			}
		case c.Before.Kind != "Cluster":
			out = append(out, feed.Event{Type: feed.Gone, Status: pool.Status{ID: c.Before.ID}, Message: "is gone"})
		}
	}
	p.lastPools = now
	return out
}

// describe returns the message for a new or changed pool, or "" if the change gets no line.
func (p *printer) describe(c pool.Change, poolCount int) string {
	hasLiveView := p.screen.CanDraw() // It shows what the lines leave out.
	sameHealth := c.Before != nil && c.Before.Health == c.Now.Health
	switch {
	case hasLiveView && poolCount > feed.LargeFleetSize && sameHealth:
		return ""
	case hasLiveView && !c.IsMilestone():
		return feed.FinishedMachines(c)
	case !c.Progressed():
		return ""
	}

	message := poolStatus{Status: *c.Now}.String()
	if target := feed.NewTarget(c); target != "" {
		message += "; " + target
	}
	return message
}

// minGroupedPools is the number of pools from which equal changes share one line.
const minGroupedPools = 10

func (p *printer) writeLines(now time.Time, events []feed.Event) error {
	if len(events) == 0 {
		return nil
	}
	p.screen.Erase()

	var text strings.Builder
	at := now.UTC().Format(time.RFC3339)
	for _, same := range lists.GroupBy(events, func(e feed.Event) string { return e.Message }) {
		message := display.Clean(same[0].Message)
		names := lists.Map(same, func(e feed.Event) string { return e.ID.String() })
		switch {
		case same[0].Type == feed.Error:
			fmt.Fprint(p.ErrOut, feed.WrapLine(p.ErrOut, at+" error: "+message+"; trying again"))
		case same[0].Type == feed.Revision:
			text.WriteString(feed.WrapLine(p.Out, at+" "+message))
		case len(same) >= minGroupedPools:
			text.WriteString(feed.WrapLine(p.Out, fmt.Sprintf("%s %d pools: %s (%s)", at, len(same), message, display.Some(names, cli.DefaultLimit))))
		default:
			for _, name := range names {
				text.WriteString(feed.WrapLine(p.Out, at+" "+display.Clean(name)+" "+message))
			}
		}
	}
	_, err := io.WriteString(p.Out, text.String())
	return err
}

// printFailures prints the failed pools with their causes, and returns the exit error.
func (p *printer) printFailures(failures []poolStatus) error {
	var lines []string
	for _, s := range failures {
		lines = append(lines, s.ID.String()+" "+s.String())
		for _, consequence := range s.Chain {
			lines = append(lines, "  so "+consequence.Line)
		}
		for _, advice := range s.Advice {
			if display.IsCommand(advice) { // It belongs to the step before it.
				advice = "  " + advice
			}
			lines = append(lines, "  "+advice)
		}
		lines = append(lines, "  Details: "+shell.Command("kubectl rollout-pin explain %s/%s -n %s", strings.ToLower(s.Kind), s.Name, s.Namespace)+p.clusterFlags)
	}
	healths := lists.SortedUnique(lists.Map(failures, func(s poolStatus) string { return string(s.Health) }))
	return p.finish(cli.ExitFindings, countPools(len(failures))+" "+strings.Join(healths, " or "), lines)
}

// finish prints the result and its details, and returns an ExitError unless the exit code is 0. If a part
// of the change could not be evaluated, unknown pools may still roll, so a success becomes a failure.
func (p *printer) finish(code int, result string, lines []string) error {
	p.screen.Erase()
	if len(p.unevaluated) > 0 && code == cli.ExitOK {
		code = cli.ExitFailed
		result += ", but a part of the change cannot be evaluated"
	}
	for _, part := range p.unevaluated {
		lines = append(lines, "not evaluated: "+part)
	}

	var err error
	if p.json {
		message := strings.Join(append([]string{result}, lines...), "\n")
		err = feed.WriteJSON(p.Out, feed.Event{Time: time.Now(), Type: feed.Result, Message: message, ExitCode: &code})
	} else {
		text := feed.WrapLine(p.Out, "Result: "+result)
		for _, line := range lines {
			text += feed.WrapLine(p.Out, "  "+display.Clean(line))
		}
		_, err = io.WriteString(p.Out, text)
	}
	if err != nil || code == cli.ExitOK {
		return err
	}
	return cli.ExitError{Code: code}
}
