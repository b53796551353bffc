package topology

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/topology/plan"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// The rules about a new topology version, in the order of the webhook.
const (
	downgradeID                   = "topology/version-downgrade"
	ceilingID                     = "topology/version-ceiling"
	hookPendingID                 = "topology/after-cluster-upgrade-pending"
	controlPlaneNotSettledID      = "topology/control-plane-not-settled"
	machineDeploymentNotSettledID = "topology/machine-deployment-not-settled"
	machinePoolNotSettledID       = "topology/machine-pool-not-settled"
	unplannableID                 = "topology/version-unplannable"
	notInClassID                  = "topology/version-not-in-class"
	versionSyntaxID               = "topology/version-syntax"
)

// refusal is one reason for which the webhook refuses a new topology version. The webhook's checks
// depend on each other, so they run once for a change, and each rule then reports its own refusals.
type refusal struct {
	rule string
	text string
	// advice says how to lift this refusal.
	advice string
	// subject names the pool that is at fault, if any, and order sorts its finding among those of other pools.
	subject string
	order   int
}

// findVersionRefusals returns why Cluster API's webhook refuses the new topology version. Of the first
// three checks, only the first failure counts. If they pass, it lists all that is still upgrading.
func (c *Change) findVersionRefusals() []refusal {
	if !c.changesVersion() {
		return nil
	}
	for _, check := range []func(*Change) *refusal{(*Change).downgradeRefusal, (*Change).minorSkipRefusal, (*Change).pendingHookRefusal} {
		if r := check(c); r != nil {
			return []refusal{*r}
		}
	}
	return c.stabilityRefusals()
}

func (c *Change) stabilityRefusals() []refusal {
	const prefix = "the Cluster's version cannot change yet, because "

	var out []refusal
	if c.stability.controlPlaneReason != "" {
		out = append(out, refusal{rule: controlPlaneNotSettledID, text: prefix + c.stability.controlPlaneReason, advice: c.unsettledControlPlaneAdvice()})
	}
	for _, p := range c.Pools {
		if reason := c.stability.poolReasons[p]; reason != "" {
			text := prefix + p.String() + " " + reason
			out = append(out, refusal{rule: notSettledRuleID(p.Lane), subject: p.String(), order: p.order, text: text, advice: c.unsettledPoolAdvice(p)})
		}
	}
	afterAllPools := len(c.Pools) + 1
	for _, orphan := range c.stability.orphans {
		text := prefix + orphan.String() + ", which has been removed from spec.topology, " + orphan.reason
		advice := "wait until Cluster API has deleted the pool, and then apply the new version"
		out = append(out, refusal{rule: notSettledRuleID(orphan.kind), subject: orphan.String(), order: afterAllPools, text: text, advice: advice})
	}
	return out
}

func notSettledRuleID(kind plan.Lane) string {
	if kind == MachinePool {
		return machinePoolNotSettledID
	}
	return machineDeploymentNotSettledID
}

// bypassesVersionChecks reports whether the Cluster has the annotation disable-update-version-check.
func (c *Change) bypassesVersionChecks() bool {
	_, ok := c.New.annotation(skipVersionAnnotation)
	return ok
}

// reportRefusals returns a rule body that reports those of c.versionRefusals that have the rule's id.
// If the version changes, it first calls noteMissingInput, which says what the check could not see.
func reportRefusals(id string, noteMissingInput ...func(*Change, *model.Sink)) func(*Change, *model.Sink) {
	return func(c *Change, out *model.Sink) {
		for _, addNote := range noteMissingInput {
			if c.changesVersion() {
				addNote(c, out)
			}
		}
		if c.bypassesVersionChecks() {
			return
		}
		for _, r := range c.versionRefusals {
			if r.rule != id {
				continue
			}
			f := c.newFinding(c.New.version.Value, "%s", r.text)
			f.Subject, f.Order = r.subject, r.order
			f.Fix = &model.Fix{Description: r.advice}
			out.Report(f)
		}
	}
}
