package advisory

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool/predict"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/install"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// LostEditRule is the id of the finding about an edit that an upgrade of HyperShift keeps from the nodes.
const LostEditRule = "rollout/upgrade-loses-edit"

const (
	keepEditAdvice = "before you upgrade, resume or repair the NodePool, and let the edit's rollout begin. " +
		"To put that rollout off, take the edit back, and make it again once the new operator has annotated the resumed NodePool with nodePoolCurrentRolloutConfig"

	pausedEditCaution = ". Do not let an edit of a NodePool's configuration wait during that pause: the upgrade to " +
		nodepool.FirstReleaseWithRolloutHash + " or later never rolls it out"
)

var lostEditRule = model.Rule[Assessment]{Meta: model.Meta{
	ID: LostEditRule, Severity: model.Warning, NeedsBase: true,
	Title: "The upgrade of the HyperShift operator loses an edit that waits in a NodePool",
	Why: "When HyperShift v0.1.87 or later first reconciles an older NodePool, it assumes that the nodes already have the configuration in the spec. " +
		"An edit that a pause or an error has held back therefore starts no rollout, and the pool looks healthy without it. The edit reaches the nodes only with the pool's next rollout. " +
		"A new OpenShift release is not affected. Under a gate, such an upgrade needs an approval. " +
		"A manifest does not show whether an edit waits, so a paused NodePool in git counts too.",
	Fix: "Before you upgrade, resume or repair the NodePool, and let the edit's rollout begin. " +
		"To put that rollout off, take the edit back, and make it again once the new operator has annotated the resumed NodePool with `nodePoolCurrentRolloutConfig`.",
	Source: "seedRolloutAnnotation in HyperShift v0.1.89; see docs/controller-upgrades.md",
	Fails:  hyperShiftExample("  pausedUntil: \"true\"\n"),
	Passes: hyperShiftExample(""),
}, Check: func(a Assessment, out *model.Sink) {
	for _, u := range a.upgrades {
		for _, group := range lists.GroupBy(u.lostEdits, func(e lostEdit) bool { return e.isCertain }) {
			f := u.finding(u.describeLostEdits(group), keepEditAdvice)
			f.Subject = subjectPrefix + u.Controller.Name
			if !group[0].isCertain { // a report keeps one finding for each subject
				f.Subject += "/unknown"
			}
			if slices.ContainsFunc(group, func(e lostEdit) bool { return e.pool.object.Rendered() }) {
				f.Fix.Description = "to see whether an edit waits, compare with the cluster (--base live). If one does, then " + keepEditAdvice
			}
			out.Report(f)
		}
	}
}}

// lostEdit is a NodePool whose waiting edit the new operator takes for rolled out.
type lostEdit struct {
	pool *pool
	// isCertain is false if the input does not show that an edit waits, or that the upgrade brings generation C.
	isCertain bool
}

// findLostEdits returns the pools for which the new operator may record its first baseline while an edit waits.
func (u *upgrade) findLostEdits(in Input) []lostEdit {
	candidates := lists.Filter(u.pools, u.mayRecordFirstBaseline)
	if len(candidates) == 0 {
		return nil
	}
	desired := in.Desired
	if desired == nil {
		desired = model.NewBuilder().Snapshot()
	}
	waiting := predict.WaitingConfig(&predict.Input{New: desired, Base: in.Existing, Whole: in.Complete, Parameters: in.Parameters})

	return lists.FilterMap(candidates, func(p *pool) (lostEdit, bool) {
		waits := waiting[p.object.Reference()]
		isCertain := waits == nodepool.Yes && u.generationAfter(p) == nodepool.GenerationC
		return lostEdit{pool: p, isCertain: isCertain}, waits != nodepool.No
	})
}

func (u *upgrade) mayRecordFirstBaseline(p *pool) bool {
	return u.mayBringRolloutHash() && !p.unmanaged && !p.hasBaseline && u.generationBefore(p) != nodepool.GenerationC
}

// mayBringRolloutHash reports whether the change may take the HyperShift operator from generation A to C.
func (c Change) mayBringRolloutHash() bool {
	return c.Controller.Name == install.HyperShift && c.newBuild != "" && !c.mayKeepImage &&
		nodepool.GenerationOfRelease(c.From) != nodepool.GenerationC && nodepool.GenerationOfRelease(c.To) != nodepool.GenerationA
}

// withPauseCaution completes advice to pause the pools.
func (c Change) withPauseCaution(advice string) string {
	if c.mayBringRolloutHash() {
		return advice + pausedEditCaution
	}
	return advice
}

func (u *upgrade) describeLostEdits(edits []lostEdit) string {
	pools := describePools(lists.Map(edits, func(e lostEdit) *pool { return e.pool }))
	if slices.ContainsFunc(edits, func(e lostEdit) bool { return !e.isCertain }) {
		return u.String() + ", and an edit of the configuration may be lost, because a pause or an error may hold one back in " + pools
	}
	return u.String() + ", and the new operator never rolls out the edit of the configuration that waits in " + pools
}

// hyperShiftExample upgrades the operator of a NodePool that has further lines in its spec.
func hyperShiftExample(spec string) model.Example {
	pool := model.ExampleObject(wellknown.HyperShiftV1Beta1, "NodePool", "workers", `spec:
  clusterName: shop
  replicas: 3
  release: {image: "quay.io/openshift-release-dev/ocp-release:4.21.10-multi"}
  management: {upgradeType: Replace}
  platform: {type: Agent}
`+spec)
	side := func(tag string) string {
		return model.ExampleObject("apps/v1", "Deployment", "operator", `spec:
  template:
    spec:
      containers:
      - {name: operator, image: "registry.example.com/hypershift-operator:`+tag+"\"}\n") + "---\n" + pool
	}
	return model.Example{Args: "check -f new.yaml --base base.yaml", Files: "-- new.yaml --\n" + side("v0.1.89") + "-- base.yaml --\n" + side("v0.1.86")}
}
