package text

import (
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/manifests"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/steps"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/tree"
)

const placeholderOrFormatError = `[{}\x00]|%!`

func TestNoTextKeepsAPlaceholder(t *testing.T) {
	snapshot, err := manifests.Read("{apiVersion: cluster.x-k8s.io/v1beta2, kind: MachineDeployment, metadata: {name: web, namespace: prod}}")
	require.NoError(t, err)
	pool := tree.Build(tree.Input{Snapshot: snapshot, Pool: snapshot.All()[0]})
	drain := steps.Unmet{Step: steps.Drain, Object: pool.Pool}

	texts := slices.Concat(slices.Collect(maps.Values(stepAdvice)), slices.Collect(maps.Values(specialCaseAdvice)))
	for _, known := range KnownErrors() {
		texts = append(texts, known.Fix)
	}
	for _, text := range texts {
		assert.NotRegexp(t, placeholderOrFormatError, expandPlaceholders(pool, drain, text))
	}

	// A sentence about what is missing can name only the machine and the pool.
	fillIn := strings.NewReplacer(machinePlaceholder, "", subjectPlaceholder, "")
	for _, text := range slices.AppendSeq(slices.Collect(maps.Values(missingAtStep)), maps.Values(missingInSpecialCase)) {
		assert.NotRegexp(t, placeholderOrFormatError, fillIn.Replace(text))
	}
}

// Nothing fills in the meaning of an error, or the fix for a pod.
func TestLiteralTextsHaveNoPlaceholder(t *testing.T) {
	for _, known := range KnownErrors() {
		assert.NotRegexp(t, placeholderOrFormatError, known.Meaning)
		if appliesToPods := len(known.Steps) == 0 || slices.Contains(known.Steps, steps.NoStep.String()); appliesToPods {
			assert.NotRegexp(t, placeholderOrFormatError, known.Fix)
		}
	}
}
