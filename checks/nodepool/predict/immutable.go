package predict

import (
	"cmp"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
)

var immutable = model.Rule[*Input]{Meta: model.Meta{
	ID: "pin/nodepool-immutable", Severity: model.Error,
	Title:  "Immutable field of a NodePool changes",
	Why:    "The API server rejects changes to the HostedCluster, the platform type, the architecture and the upgrade type of a NodePool.",
	Fix:    "Create a NodePool with the new values and remove the old one.",
	Source: "HyperShift NodePool API",
	Fails:  example(samplePool, samplePool, "upgradeType: Replace", "upgradeType: InPlace"),
	Passes: example(samplePool, samplePool),
}, Check: eachPool(checkImmutable)}

// fixed are the fields that never change after creation, with their defaults.
var fixed = []struct {
	path []string
	def  string
}{
	{[]string{"clusterName"}, ""},
	{[]string{"platform", "type"}, ""},
	{[]string{"arch"}, "amd64"},
	{[]string{"management", "upgradeType"}, ""},
}

func checkImmutable(p *pool, out *model.Sink) {
	changed := p.refused()
	if len(changed) == 0 {
		return
	}
	f := p.finding(changed[0], "the API server rejects the change: %s", p.refusedText())
	f.Fix = &model.Fix{Description: "create a NodePool with the new values and remove this one"}
	out.Report(f)
}

// refused lists the immutable fields that change, as they will be.
func (p *pool) refused() []model.Value {
	if p.old == nil {
		return nil
	}
	var out []model.Value
	for _, f := range fixed {
		before, now := p.old.Get("spec").Get(f.path...), p.object.Get("spec").Get(f.path...)
		if cmp.Or(before.Text(), f.def) != cmp.Or(now.Text(), f.def) && !poolspec.OpaqueText(before.Text()) && !poolspec.OpaqueText(now.Text()) {
			out = append(out, now)
		}
	}
	return out
}

func (p *pool) refusedText() string {
	var out []string
	for _, now := range p.refused() {
		before := p.old.Get(strings.Split(now.Path(), ".")...)
		out = append(out, differs(now.Path(), before, now))
	}
	return strings.Join(out, ", ") + " (immutable)"
}

var rollingUpdate = model.Rule[*Input]{Meta: model.Meta{
	ID: "pin/nodepool-rolling-update", Severity: model.Error,
	Title:  "Rolling update that can neither add nor remove a node",
	Why:    "With maxSurge 0 and maxUnavailable 0 a rolling update can neither add a node nor remove one, so it never progresses.",
	Fix:    "Set maxSurge or maxUnavailable above 0.",
	Source: "HyperShift NodePool API",
	Fails:  example(samplePool, "", "upgradeType: Replace", rollingNothing+"0"),
	Passes: example(samplePool, "", "upgradeType: Replace", rollingNothing+"1"),
}, Check: eachPool(checkRollingUpdate)}

// checkRollingUpdate knows the defaults: maxSurge 1 and maxUnavailable 0.
func checkRollingUpdate(p *pool, out *model.Sink) {
	strategy := poolspec.OwnStrategy(p.object)
	removesNone := strategy.MaxUnavailable.Text == "" || strategy.MaxUnavailable.IsZero()
	if !strategy.MaxSurge.IsZero() || !removesNone {
		return
	}
	f := p.finding(strategy.MaxSurge.At, "maxSurge and maxUnavailable are both 0, so a rolling update can never replace a node")
	f.Fix = &model.Fix{Description: "set maxSurge or maxUnavailable above 0"}
	out.Report(f)
}

// rollingNothing lacks the number of maxUnavailable.
const rollingNothing = `upgradeType: Replace
    replace:
      strategy: RollingUpdate
      rollingUpdate:
        maxSurge: 0
        maxUnavailable: `
