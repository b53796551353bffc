package predict

import (
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool/payload"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/textedit"
)

// TestTable in test/apiserver keeps a row in table.txt for each field of the CRD.
func TestEveryFieldOfTheCRDIsClassified(t *testing.T) {
	for _, name := range []string{"table.txt", "supplement.txt"} {
		text, err := os.ReadFile("../../../internal/model/crd/" + name)
		require.NoError(t, err)
		_, rows, found := strings.Cut(string(text), "hypershift.openshift.io/v1beta1 NodePool\n")
		require.True(t, found, name)
		rows, _, _ = strings.Cut(rows, "\n\n")
		for row := range strings.Lines(rows) {
			if path := strings.Fields(row)[0]; strings.HasPrefix(path, "spec.") {
				assert.True(t, isClassified(path), "find out whether %s rolls a NodePool, and list it in this package", path)
			}
		}
	}
	for _, path := range []string{"spec.new", "spec.release.new", "spec.taints[].new", "spec.platform.new", "spec.platform.aws.new"} {
		assert.False(t, isClassified(path), path)
	}
}

func isClassified(path string) bool {
	steps := strings.Split(strings.NewReplacer("[]", "", ".*", "").Replace(path), ".")
	parent, name := strings.Join(steps[:len(steps)-1], "."), steps[len(steps)-1]
	switch {
	case slices.Contains([]string{"spec.pausedUntil", "spec.platform.type", "spec.platform.ibmcloud", "spec.platform.ibmcloud.providerType"}, path):
		return true // These have code of their own.
	case parent == "spec":
		return slices.Contains(fieldsThatNeverRoll, name) || slices.Contains(fieldsEvaluatedElsewhere, name)
	case parent == "spec.platform":
		return len(platforms[name].fields) > 0
	case steps[1] == "platform": // A platform's field is hashed or ignored with all that is below it.
		return slices.Contains(platforms[steps[2]].fields, steps[3])
	}
	return slices.Contains(knownSubfields[parent], name)
}

func TestUnknownSubfields(t *testing.T) {
	for _, c := range []struct {
		name, from, to string
		want           nodepool.Answer
	}{
		{"a known field", "management: {", "management: {autoRepair: true, ", nodepool.No},
		{"in management", "management: {", "management: {maxAge: 1h, ", nodepool.Unknown},
		{"deeper in management", "management: {", "management: {replace: {strategy: OnDelete, maxAge: 1h}, ", nodepool.Unknown},
		{"in release", "release: {", "release: {variant: fips, ", nodepool.Unknown},
		{"in a list item", "  replicas: 2", "  replicas: 2\n  taints: [{key: a, effect: NoSchedule, atBoot: true}]", nodepool.Unknown},
	} {
		t.Run(c.name, func(t *testing.T) {
			rolls := func(before, after string) nodepool.Answer {
				changes, _ := Evaluate(&Input{New: snapshot(t, "new.yaml", []byte(after)), Base: snapshot(t, "base.yaml", []byte(before))})
				require.Len(t, changes, 1)
				return changes[0].Rolls
			}
			edited := textedit.First(triggerInput, c.from, c.to)
			assert.Equal(t, c.want, rolls(triggerInput, edited), "added")
			assert.Equal(t, nodepool.No, rolls(edited, textedit.First(edited, "replicas: 2", "replicas: 3")), "unchanged")
		})
	}
}

func TestEveryHashedFieldIsEvaluated(t *testing.T) {
	var hashed []string
	for _, path := range payload.PoolFields() {
		hashed = append(hashed, strings.Split(path, ".")[1])
	}
	assert.ElementsMatch(t, hashed, payloadFields)
}
