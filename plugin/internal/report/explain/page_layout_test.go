package explain

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/display"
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
