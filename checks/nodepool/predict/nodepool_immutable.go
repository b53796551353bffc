package predict

import (
	"cmp"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
)

var immutable = model.Rule[*Input]{Meta: model.Meta{
	ID: "pin/nodepool-immutable", Severity: model.Error, Assumes: model.AssumesState, RefusedBy: model.RefusedByAdmission, NeedsBase: true,
	Title:  "Immutable field of a NodePool changes",
	Why:    "The API server rejects changes to a NodePool's spec.clusterName, platform type, architecture and upgrade type.",
	Fix:    "Create a NodePool with the new values. Remove the old one only when the new nodes are ready, because that deletes all its nodes at once.",
	Source: "HyperShift NodePool API",
	Fails:  example(samplePool, samplePool, "upgradeType: Replace", "upgradeType: InPlace"),
	Passes: example(samplePool, samplePool),
}, Check: eachPool(checkImmutable)}

func checkImmutable(p *pool, out *model.Sink) {
	changed := p.changedImmutableFields()
	if len(changed) == 0 {
		return
	}
	f := p.finding(changed[0], "the API server rejects the change: %s", p.immutableChangeText())
	f.Fix = &model.Fix{Description: "create a NodePool with the new values, and remove this one only when the new nodes are ready"}
	out.Report(f)
}

var immutableFields = []struct {
	path         []string
	defaultValue string
}{
	{[]string{"clusterName"}, ""},
	{[]string{"platform", "type"}, ""},
	{[]string{"arch"}, "amd64"},
	{[]string{"management", "upgradeType"}, ""},
}

// changedImmutableFields returns the new values of the immutable fields that change.
func (p *pool) changedImmutableFields() []model.Value {
	if p.before == nil {
		return nil
	}

	var out []model.Value
	for _, f := range immutableFields {
		before := p.before.Get("spec").Get(f.path...)
		now := p.after.Get("spec").Get(f.path...)
		if poolspec.IsUnknownText(before.Text()) || poolspec.IsUnknownText(now.Text()) {
			continue
		}
		if cmp.Or(before.Text(), f.defaultValue) != cmp.Or(now.Text(), f.defaultValue) {
			out = append(out, now)
		}
	}
	return out
}

func (p *pool) immutableChangeText() string {
	var out []string
	for _, now := range p.changedImmutableFields() {
		before := p.before.Get(strings.Split(now.Path(), ".")...)
		out = append(out, fieldEdit{now.Path(), before, now}.shown(p.after).String())
	}
	return strings.Join(out, ", ") + " (immutable)"
}
