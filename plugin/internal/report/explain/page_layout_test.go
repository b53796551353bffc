package explain

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/display"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

func TestLongFindingLosesOnlyQuotedText(t *testing.T) {
	before := strings.Repeat("The operator has stopped. ", 15)
	after := strings.Repeat(" Repair the pool.", 25)
	message := `"OuterError ` + strings.Repeat("retrying ", 500) + `RootCause"`

	got := findingParagraph(model.Finding{Severity: model.Error}, before+message+after, display.Style{}).shortText()

	assert.Contains(t, got, before+`"OuterError`)
	assert.Contains(t, got, `RootCause"`+after)
	assert.Less(t, len(got), 1000)
}

func TestLongPageKeepsTheLastStep(t *testing.T) {
	const command = "kubectl delete machine.cluster.x-k8s.io web-1 -n shop"
	advice := newSection(adviceTitle, priorityAdvice, plainParagraphs(slices.Repeat([]string{"Read the log."}, 2*pageLines)...))
	advice.lastLines = []string{"Delete it: " + command}

	page := layOutPage(display.Style{}, []pageSection{advice}, "")

	assert.True(t, strings.HasSuffix(page, "Delete it:\n    "+command+"\n"), page)
	assert.LessOrEqual(t, strings.Count(page, "\n"), pageLines)
}

func TestPageHeightCountsTheRowsOfALongCommand(t *testing.T) {
	advice := pageSection{title: adviceTitle, lastLines: []string{"Delete it: kubectl delete machine " + strings.Repeat("x", 80)}}

	assert.Equal(t, 4, pageHeight(display.Style{Width: 80}, []pageSection{advice}), "the title, the sentence, and two rows for the command")
}
