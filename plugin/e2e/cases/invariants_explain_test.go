package cases

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
)

// pageOrder has the sections of a pool's page. The cause precedes the advice, and each appears at most once.
var pageOrder = []string{"Cause", "Waiting", "What to do", "Machines", "What changed", "What happens next", "Notes", "Secrets", "Payload", "Read before you revert an edit or remove a machine", "Findings"}

var (
	// poolPageHead captures the health and the summary of a page in text or Markdown.
	poolPageHead = regexp.MustCompile(`\A(?:\w+ \S*/\S+  |### rollout-pin explain\n\n\*\*\w+ \S*/\S+: )(\w+).*\n\n?((?:.+\n)*)`)
	pageHeading  = regexp.MustCompile(`(?m)^(?:#### )?(` + strings.Join(pageOrder, "|") + `)(  .*)?$`)
	// failingWait matches our own sentence, which comes first in the section.
	failingWait      = regexp.MustCompile(`\n(#### )?Waiting\n+.*\bfail`)
	verdictOnWaiting = regexp.MustCompile(`you can wait|Before you wait|Nothing is overdue|needs attention`)
	outdatedRow      = regexp.MustCompile(`(?m)^(  \S+   +\S+   +\S+   +no   |(\| \S+ ){3}\| no \|)`)
)

// findExplainBreach says how the page of a pool breaks its layout or contradicts itself. It returns "" for a
// correct page, and for any other report.
func findExplainBreach(r printedReport) string {
	head := poolPageHead.FindStringSubmatch(r.body)
	if head == nil {
		return ""
	}
	health, summary := head[1], head[2]

	var titles []string
	previous := -1
	for _, heading := range pageHeading.FindAllStringSubmatch(r.body, -1) {
		title, restOfLine := heading[1], heading[2]
		switch {
		case restOfLine != "", !strings.Contains(r.body, "\n\n"+heading[0]+"\n"):
			return title + " does not stand alone"
		case slices.Index(pageOrder, title) <= previous:
			return title + " follows " + pageOrder[previous]
		}
		titles, previous = append(titles, title), slices.Index(pageOrder, title)
	}

	hasAdvice := slices.Contains(titles, "What to do")
	switch {
	case (health == "Stuck" || health == "Degraded") && !(slices.Contains(titles, "Cause") && hasAdvice):
		return "a failing pool lacks its cause or advice"
	case health == "Progressing" && !hasAdvice && !verdictOnWaiting.MatchString(summary):
		return "a Progressing pool does not say whether to wait"
	case strings.Contains(r.body, "\n| Severity |") && !slices.Contains(titles, "Findings"):
		return "the findings lack their heading"
	case health == "Healthy" && failingWait.MatchString(r.body):
		return "a Healthy pool is failing"
	case strings.Contains(summary, "available and up to date.") && outdatedRow.MatchString(r.body):
		return "a pool that is up to date has an outdated machine"
	}
	return ""
}

func TestExplainInvariantsFindTheirExamples(t *testing.T) {
	const (
		stuck   = "NodePool a/b  Stuck for 5m\nIt has 1 machine.\n"
		cause   = "\nCause\n  It is paused.\n"
		advice  = "\nWhat to do\n  Resume it.\n"
		healthy = "NodePool a/b  Healthy\n1 of 1 machine is available and up to date.\n"
	)
	for want, page := range map[string]string{
		"":                                                  stuck + cause + advice,
		"Cause follows What to do":                          stuck + advice + cause,
		"What to do follows What to do":                     stuck + cause + advice + advice,
		"Machines follows Secrets":                          "### rollout-pin explain\n\n**NodePool a/b: Healthy**\n\nIt is.\n\n#### Secrets\n\n#### Machines\n",
		"the findings lack their heading":                   healthy + "\n| Severity | Rule |\n",
		"Cause does not stand alone":                        stuck + "\nCause  It is paused.\n" + advice,
		"Waiting does not stand alone":                      healthy + "Waiting\n  It boots.\n",
		"a failing pool lacks its cause or advice":          stuck + advice,
		"a Progressing pool does not say whether to wait":   "NodePool a/b  Progressing\nIt has 1 machine.\n\nWaiting\n  It boots.\n",
		"a Healthy pool is failing":                         healthy + "\nWaiting\n  A condition is failing.\n",
		"a pool that is up to date has an outdated machine": healthy + "\nMachines\n  b-1   n1   v1.32.1   no   running   3d\n",
	} {
		t.Run(want, func(t *testing.T) { assert.Equal(t, want, findExplainBreach(printedReport{body: page})) })
	}
}
