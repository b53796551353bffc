package printer

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/display"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/document"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/reporttest"
)

func TestTemplates(t *testing.T) {
	for format, want := range map[string]string{
		"jsonpath={.rollouts[*].name}":                   "db gpu jobs web",
		"custom-columns=COMMAND:.command,NONE:.nonesuch": "COMMAND   NONE\ncheck     <none>\n",
	} {
		printer, err := NewTemplate(format)
		require.NoError(t, err)
		assert.Equal(t, want, string(reporttest.Render(t, printer.Report, reporttest.Blocked(), document.Context{})), format)
	}
	_, err := NewTemplate("custom-columns=NAME")
	assert.ErrorContains(t, err, "is not HEADER:PATH")
}

func TestFilterSeesWholeLines(t *testing.T) {
	var out strings.Builder
	lines := &lineFilter{out: &out, filter: display.Sanitize}
	fmt.Fprint(lines, "a\n#")
	fmt.Fprint(lines, "#[error]b")
	require.NoError(t, lines.flush())
	assert.Equal(t, "a\n##\\[error]b", out.String())
}
