package docs

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/topology"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/catalog"
)

// If a refusal lacks its declaration, the pools are not judged again once a user accepts it.
func TestRulesDeclareTheirRefusals(t *testing.T) {
	// These are the verdicts of a Cluster API pool, and of a NodePool that the operator or the API server rejects.
	refusedVerdicts := []string{`"rolls": "refused"`, "operator stops reconciling", "API server rejects"}
	declaresRefusal := func(id string) bool {
		rule, _ := catalog.Lookup(id)
		return rule.RefusedBy != model.RefusedByNobody
	}

	for _, rule := range catalog.Rules() {
		if rule.Severity != model.Error || !strings.HasPrefix(rule.Fails.Args, "check ") {
			continue
		}
		t.Run(rule.ID, func(t *testing.T) {
			out, _ := runExample(t, rule.Fails)
			if slices.ContainsFunc(refusedVerdicts, func(verdict string) bool { return strings.Contains(string(out), verdict) }) {
				assert.True(t, slices.ContainsFunc(ruleIDs(t, out), declaresRefusal), "set RefusedBy")
			}
		})
	}
}

func TestTopologyAgreesWithTheDeclaredRefusals(t *testing.T) {
	for _, rule := range catalog.Rules() {
		isAboutNodePool := strings.HasPrefix(rule.ID, "pin/nodepool-")
		if rule.Severity != model.Error || rule.RunsIn[0] != "check" || isAboutNodePool {
			continue
		}
		t.Run(rule.ID, func(t *testing.T) {
			// The released function leaves out these rules, which are about a machine pool and not its Cluster.
			isAboutMachinePool := strings.HasPrefix(rule.ID, "machinepool/")
			assert.Equal(t, rule.RefusedBy != model.RefusedByNobody && !isAboutMachinePool, topology.Refused([]model.Finding{*rule.Finding("")}))
		})
	}
}
