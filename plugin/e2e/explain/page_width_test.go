package explain

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/casetest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/sweep"
)

var (
	pageTitle = regexp.MustCompile(`^\w+ \S*/\S+  \w+`)
	// cutText captures the words on both sides of a cut.
	cutText = regexp.MustCompile(`(\S+\s+\S+)\s+\.\.\.\s+(\S+\s+\S+)`)
	// punctuation is what YAML's quoting and the wrapping of lines can change in a message.
	punctuation = regexp.MustCompile(`\\+[nt]|\W`)
)

// TestPagesCutOnlyQuotedText prints the report of each case on a terminal. Wherever a pool's page is cut,
// the words on both sides must come from the input.
func TestPagesCutOnlyQuotedText(t *testing.T) {
	pages := 0
	for _, c := range casetest.Select(t, 100, explainsFiles) {
		t.Run(c.Name, func(t *testing.T) {
			sweep.SkipUnlessIncluded(t)
			t.Chdir(c.Dir)
			for _, columns := range []int{80, 100} {
				report := onTerminal(t, columns, slices.Concat(c.Runs[0].Args, []string{"-o", "table"})...)
				if !pageTitle.MatchString(report) {
					assert.NotRegexp(t, `(?m) (Stuck|Degraded) .*\.\.\.$`, report)
					continue
				}

				pages++
				page, _, _ := strings.Cut(report, "Add -o wide to see")
				assert.Less(t, strings.Count(page, "\n"), 50, report)
				for _, cut := range cutText.FindAllStringSubmatch(page, -1) {
					assert.True(t, isInInput(t, c, cut[1]) && isInInput(t, c, cut[2]), "%q is cut:\n%s", cut[0], report)
				}
			}
		})
	}
	assert.Positive(t, pages)
}

func explainsFiles(c casetest.Case) bool {
	if c.Command() != "explain" || c.Git {
		return false
	}
	run := c.Runs[0]
	return run.Stdin == "" && slices.Contains(run.Args, "-f") && !slices.Contains(run.Args, "--report") && !slices.Contains(run.Args, "--no-headers")
}

func isInInput(t *testing.T, c casetest.Case, words string) bool {
	t.Helper()
	return slices.ContainsFunc(c.Files("*.yaml"), func(file string) bool {
		text, err := os.ReadFile(file)
		require.NoError(t, err)
		return strings.Contains(punctuation.ReplaceAllString(string(text), ""), punctuation.ReplaceAllString(words, ""))
	})
}

func TestPageCutsAMessageThatFillsTheScreen(t *testing.T) {
	for name, filler := range map[string]string{"many words": "retrying ", "one word": "retrying,"} {
		t.Run(name, func(t *testing.T) {
			file := filepath.Join(t.TempDir(), "pool.yaml")
			require.NoError(t, os.WriteFile(file, fmt.Appendf(nil, `
apiVersion: hypershift.openshift.io/v1beta1
kind: NodePool
metadata: {name: web, namespace: clusters}
spec: {clusterName: shop, replicas: 2, platform: {type: AWS}}
status:
  conditions:
  - {type: ValidReleaseImage, status: "False", reason: ValidationFailed, message: "OuterError %s RootCause"}
`, strings.Repeat(filler, 1000)), 0o600))

			page := onTerminal(t, 80, "explain", "-f", file)
			assert.Regexp(t, `(?s)OuterError.*\.\.\..*RootCause.*What to do`, page)
			assert.Less(t, len(page), 50*80)
		})
	}
}
