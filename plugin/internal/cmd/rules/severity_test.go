package rules

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/catalog"
)

var (
	// expectedFindings matches the lists of findings that a case must have, unlike "lacks".
	expectedFindings = regexp.MustCompile(`"(?:exact|has)": *\[((?:\s*"[^"]*",?)*)`)
	findingOfCase    = regexp.MustCompile(`"(error|warning|info) ([a-z]+/[a-z0-9-]+)[ "]`)
	findingOfPage    = regexp.MustCompile(`(?m)^(error|warning|info) +([a-z]+/[a-z0-9-]+)`)
)

// TestPagesNameOtherSeverities fails if a case or an example has a finding with a severity
// that the rule's page does not mention.
func TestPagesNameOtherSeverities(t *testing.T) {
	for id := range catalog.OtherSeverities {
		_, exists := catalog.Lookup(id)
		assert.True(t, exists, "there is no rule %s", id)
	}

	compare := func(file string, findings [][]string) {
		for _, f := range findings {
			severity := f[1]
			rule, exists := catalog.Lookup(f[2])
			if exists && severity != string(rule.Severity) {
				assert.Contains(t, catalog.OtherSeverities[rule.ID], severity, "%s in %s: say when in catalog.OtherSeverities", rule.ID, file)
			}
		}
	}
	for file, text := range readAll(t, "../../../../testdata/cases/*/*/case.json") {
		for _, list := range expectedFindings.FindAllStringSubmatch(text, -1) {
			compare(file, findingOfCase.FindAllStringSubmatch(list[1], -1))
		}
	}
	for file, text := range readAll(t, "../../../../docs/rules/*/*.md") {
		compare(file, findingOfPage.FindAllStringSubmatch(text, -1))
	}
}

func readAll(t *testing.T, pattern string) map[string]string {
	t.Helper()
	files, err := filepath.Glob(pattern)
	require.NoError(t, err)
	require.NotEmpty(t, files)

	texts := map[string]string{}
	for _, file := range files {
		data, err := os.ReadFile(file)
		require.NoError(t, err)
		texts[file] = string(data)
	}
	return texts
}

// An error without a declaration would lock a team out, since nobody could approve it.
func TestErrorsOfTheGateDeclareTheirAssumption(t *testing.T) {
	for _, rule := range catalog.Rules() {
		isOfGate := rule.RunsIn[0] == "check" || strings.HasPrefix(rule.ID, "config/")
		mayBeError := rule.Severity == model.Error || strings.HasPrefix(catalog.OtherSeverities[rule.ID], "The finding is an error")
		if isOfGate && mayBeError {
			assert.NotZero(t, rule.Assumes, "set Assumes in %s", rule.ID)
		}
	}
}
