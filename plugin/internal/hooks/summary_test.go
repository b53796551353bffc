package hooks

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestTerminationMessageKeepsWholeCommands(t *testing.T) {
	s := Summary{
		Status: "BLOCKED", Subject: "Application fleet", Verdict: "rolls 900 machines",
		Reasons:         slices.Repeat([]string{strings.Repeat("é", 900)}, 300),
		ApproveCommands: []string{"approve -f .", "approve" + strings.Repeat(" pool@digest", 300)},
	}
	message := s.TerminationMessage()
	require.LessOrEqual(t, len(message), maxTerminationMessage)
	require.Equal(t, strings.ToValidUTF8(message, ""), message)
	require.Regexp(t, `(?s)^BLOCKED: Application fleet: rolls 900 machines\n.*and 295 more.*approve -f \.\n$`, message)
	require.Contains(t, s.String(), s.ApproveCommands[1])
}
