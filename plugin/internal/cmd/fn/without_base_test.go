package fn

import (
	"regexp"
	"testing"

	"github.com/stretchr/testify/assert"

	_ "github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/isolate"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/catalog"
)

// A rule that the list lacks would be reported below the verdict "pins and skew hold".
func TestSkewRulesAreThoseOfTheCatalog(t *testing.T) {
	aboutSkew := regexp.MustCompile(`skew|above-(control-plane|cluster)`)

	var want []string
	for _, rule := range catalog.Rules() {
		if aboutSkew.MatchString(rule.ID) {
			want = append(want, rule.ID)
		}
	}
	assert.ElementsMatch(t, want, skewRules)
}
