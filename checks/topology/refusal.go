package topology

import "github.com/rollout-pin/kubectl-rollout-pin/internal/model"

// The rules about a new topology version, in the order of the webhook.
const (
	downgradeID     = "topology/version-downgrade"
	ceilingID       = "topology/version-ceiling"
	hookPendingID   = "topology/after-cluster-upgrade-pending"
	planeSettledID  = "topology/control-plane-not-settled"
	deployedID      = "topology/machine-deployment-not-settled"
	poolSettledID   = "topology/machine-pool-not-settled"
	unplannableID   = "topology/version-unplannable"
	notInClassID    = "topology/version-not-in-class"
	versionSyntaxID = "topology/version-syntax"
)

// refusal is one reason for which the webhook refuses a new topology version.
type refusal struct {
	rule    string
	pool    *Pool  // for what concerns one pool
	subject string // for a worker without an entry
	text    string
}

// refusals goes through the update checks as the webhook does: the first three
// end it, the settle tests are collected. Source: webhooks of Cluster API.
func (c *Change) refusals() []refusal {
	if !c.bumps() {
		return nil
	}
	for _, check := range []func(*Change) *refusal{(*Change).downgrades, (*Change).overCeiling, (*Change).hookPending} {
		if r := check(c); r != nil {
			return []refusal{*r}
		}
	}
	return c.unsettled()
}

func (c *Change) unsettled() []refusal {
	var out []refusal
	if c.stability.controlPlane != "" {
		out = append(out, refusal{rule: planeSettledID, text: c.stability.controlPlane})
	}
	for _, p := range c.Pools {
		if state := c.stability.pools[p]; state != "" {
			out = append(out, refusal{rule: settledRule(p.Lane.String()), pool: p, text: p.String() + " " + state})
		}
	}
	for _, s := range c.stability.strays {
		out = append(out, refusal{rule: settledRule(s.lane.String()), subject: s.String(), text: s.String() + ", which the topology no longer has, " + s.state})
	}
	return out
}

func settledRule(lane string) string {
	if lane == MachinePool.String() {
		return poolSettledID
	}
	return deployedID
}

// bypassed reports whether the manifest asks the webhook to skip the update
// checks.
func (c *Change) bypassed() bool {
	_, ok := c.New.annotation(skipVersionAnnotation)
	return ok
}

// reportRefusals turns the refusals of one rule into findings. Where the version changes it
// asks for the evidence first.
func reportRefusals(id, fix string, evidence ...func(*Change, *model.Sink)) func(*Change, *model.Sink) {
	return func(c *Change, out *model.Sink) {
		for _, ask := range evidence {
			if c.bumps() {
				ask(c, out)
			}
		}
		if c.bypassed() {
			return
		}
		for _, r := range c.refused {
			if r.rule != id {
				continue
			}
			f := c.find(c.New.version.Value, "%s", r.text)
			if r.pool != nil {
				f.Subject, f.Order = r.pool.String(), r.pool.order
			}
			if r.subject != "" {
				f.Subject, f.Order = r.subject, len(c.Pools)+1
			}
			f.Fix = &model.Fix{Description: fix}
			out.Report(f)
		}
	}
}
