package limits

import (
	"flag"
	"fmt"
	"os"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

var update = flag.Bool("update", false, "rewrite the table of limits in the manual")

func TestManualHasTheLimits(t *testing.T) {
	const page = "../../../../docs/time-limits.md"
	text, err := os.ReadFile(page)
	require.NoError(t, err)

	rows := markdownTable()
	header, _, _ := strings.Cut(rows, "\n")
	before, rest, found := strings.Cut(string(text), header)
	require.True(t, found, "%s has no table with the header %q", page, header)
	_, after, _ := strings.Cut(rest, "\n\n")

	want := before + rows + "\n" + after
	if *update {
		require.NoError(t, os.WriteFile(page, []byte(want), 0o644))
		return
	}
	assert.Equal(t, want, string(text), "run make generate")
}

// markdownTable is the table for the manual.
func markdownTable() string {
	var out strings.Builder
	out.WriteString("Situation | Limit | Counted from | Reason for the limit\n---|---|---|---\n")

	for _, r := range table {
		fmt.Fprintf(&out, "%s | %s%s | %s | %s\n", r.situation, inWords(r.duration), r.adjustment, r.start, r.reason)
	}
	return out.String()
}

func inWords(d time.Duration) string {
	switch {
	case d == time.Hour:
		return "1 hour"
	case d%time.Hour == 0:
		return fmt.Sprintf("%d hours", d/time.Hour)
	}
	return fmt.Sprintf("%d minutes", d/time.Minute)
}
