package ci

import (
	"fmt"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/golden"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/poolplan"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/check"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/reporttest"
)

func TestPullRequestComment(t *testing.T) {
	comment := reporttest.Render(t, Markdown, reporttest.Blocked(), reporttest.Context())
	golden.Equal(t, "blocked.md", comment)
	reporttest.StatesCausesOnce(t, string(comment))
}

// upgradedFleet has one pool in each of some Clusters. cause returns the edits of the ith.
func upgradedFleet(clusters int, cause func(i int) []rollout.Cause) *check.Check {
	d := reporttest.Blocked()
	d.Rollouts, d.NodePools = nil, nil
	for i := range clusters {
		pool := reporttest.Pool(fmt.Sprintf("web-%04d", i), rollout.Yes)
		pool.Cluster, pool.How, pool.Because = fmt.Sprintf("shop-%04d", i), rollout.Replace, cause(i)
		d.Rollouts = append(d.Rollouts, pool)
	}
	d.Plan = reporttest.PlanOf(d.Rollouts)
	d.Seal()
	return d
}

func commentOn(t *testing.T, d *check.Check) string {
	c := reporttest.Context()
	c.Style.Limit = 5
	return string(reporttest.Render(t, Markdown, d, c))
}

func TestEqualCausesLeaveRoomForAnother(t *testing.T) {
	comment := commentOn(t, upgradedFleet(5, func(i int) []rollout.Cause {
		causes := []rollout.Cause{{Path: "spec.version", From: "v1", To: "v2", Position: model.Position{File: fmt.Sprint("shop-", i), Line: 3}}}
		if i == 4 {
			causes = append(causes, rollout.Cause{Path: "spec.type", From: "large", To: "micro"})
		}
		return causes
	}))

	assert.Contains(t, comment, "- cause: `spec.version` `v1` → `v2` (`shop-0:3` and 3 other places)\n- where: ")
	assert.Contains(t, comment, "- cause: `spec.type` `large` → `micro`\n- where: prod/shop-0004: web-0004 (3)\n")
}

func TestACommentShowsEveryCauseAndPoolOrSaysSo(t *testing.T) {
	ownImage := func(i int) []rollout.Cause {
		return []rollout.Cause{{Path: "spec.image", From: "old", To: fmt.Sprintf("image-%04d", i)}}
	}

	t.Run("the limits cut some", func(t *testing.T) {
		comment := commentOn(t, upgradedFleet(30, ownImage))
		for i := range 30 {
			assert.Equal(t, 1, strings.Count(comment, fmt.Sprintf("image-%04d", i)), i)
			assert.Contains(t, comment, fmt.Sprintf("web-%04d", i))
		}
		assert.NotContains(t, comment, incompleteNotice)
	})
	t.Run("one Cluster has many pools", func(t *testing.T) {
		d := upgradedFleet(100, func(int) []rollout.Cause { return ownImage(0) })
		for i := range d.Rollouts {
			d.Rollouts[i].Cluster = "shop"
		}
		d.Plan = reporttest.PlanOf(d.Rollouts)
		assert.Contains(t, commentOn(t, d), "web-0099")
	})
	t.Run("they do not fit", func(t *testing.T) {
		comment := commentOn(t, upgradedFleet(2000, ownImage))
		assert.Contains(t, comment, incompleteNotice)
		assert.Contains(t, comment, "kubectl rollout-pin approve")
		assert.Less(t, len(comment), 65536)
	})
}

func TestALongStepKeepsWhatToDo(t *testing.T) {
	const end = "from pruning with the annotation `helm.sh/resource-policy: keep`; make this change once that has synced."
	objects := strings.Repeat("MachineDeployment shop-workers, ", 200)

	short := shortenStep("First protect " + objects + "Cluster shop " + end)

	assert.Contains(t, short, "First protect MachineDeployment")
	assert.Contains(t, short, end+" This step is shortened")
	assert.Less(t, 3*len(short), stepsBudget)
}

func TestTheCommentOnAFleetFitsOneScreen(t *testing.T) {
	d := upgradedFleet(1000, func(int) []rollout.Cause { return []rollout.Cause{{Path: "spec.image", From: "old", To: "new"}} })
	for i := range d.Rollouts {
		d.Rollouts[i].Machines = new(1 + i%30)
	}
	d.Rollouts[999].How = rollout.Deleted
	d.Plan = reporttest.PlanOf(d.Rollouts)
	d.Seal()

	comment := commentOn(t, d)

	assert.Contains(t, comment, "|\n| prod/shop-0999 | web-0999 | 10 | v1.33.1 | **deleted** |\n| 999 Clusters | 999 pools | 15,390 in all | v1.33.1 | **replaced** |\n")
	assert.Contains(t, comment, incompleteNotice)
	unfolded := regexp.MustCompile(`(?s)<details>.*?</details>`).ReplaceAllString(comment, "")
	assert.LessOrEqual(t, len(strings.FieldsFunc(unfolded, func(r rune) bool { return r == '\n' })), check.ScreenLines)
}

func TestOnlyACutRowThatNeedsAnApprovalMakesACommentIncomplete(t *testing.T) {
	d := upgradedFleet(1000, func(int) []rollout.Cause { return nil })
	for i := range d.Rollouts {
		d.Rollouts[i].Rolls, d.Rollouts[i].How, d.Rollouts[i].New = rollout.No, "", true
	}
	d.Plan = reporttest.PlanOf(d.Rollouts)
	d.Seal()

	comment := commentOn(t, d)

	assert.Contains(t, comment, "more did not fit")
	assert.NotContains(t, comment, incompleteNotice)
}

func TestUsersTextStaysTextInThePlan(t *testing.T) {
	d := reporttest.Blocked()
	d.Plan = []poolplan.Row{{
		Kind: "MachineDeployment", Namespace: "prod", Cluster: "a|b", Pool: "<b>x\n| y",
		Effects: []poolplan.Effect{{Action: poolplan.NewMachinesOnly, Fields: []string{"spec.a|`b", "spec.cores"}}},
	}}

	assert.Contains(t, commentOn(t, d), "\n| prod/a\\|b | &lt;b&gt;x\\\\n\\| y | ? | stay; only new machines get a\\|\\`b, `cores` |\n")
}
