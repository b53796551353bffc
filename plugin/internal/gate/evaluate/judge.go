package evaluate

import (
	"cmp"
	"slices"
	"sync"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/apply"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/advisory"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate/internal/delivered"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate/internal/locate"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate/internal/references"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate/internal/rules"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate/internal/scope"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate/internal/size"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/verdict"
)

// judgement is the answer about one management cluster, before the gate.
type judgement struct {
	Verdicts
	sides   scope.Sides
	lacks   lacks
	remarks delivered.Remarks
	// controllers is what the changed controllers do to the pools.
	controllers advisory.Assessment

	// These keep what they have found, for the later stages.
	templates func() *templateUse
	locator   *locate.Locator
}

// judge gives every pool of one management cluster its final verdict.
func judge(in input, lost delivered.LostUnits, unrendered references.Unrendered, kapp *kapp, options Options) judgement {
	sides := in.sides
	sizes := size.NewReader(sides)
	locator := locate.New(sides)
	templates := sync.OnceValue(func() *templateUse { return findTemplateUse(sides) })

	// The rules compare the two sides. They are told what is deleted, since a pool may still need it.
	ruled := rules.RunWithAlternatives(rules.Input{
		Sides:     sides,
		Config:    options.forRules(),
		Admission: in.admission,
		Gone:      slices.Concat(goneForGood(sides.Delivery.Gone, templates), delivered.DeletedRequirements(sides.Delivery, lost)),
		Renamed:   kapp.renamed,
		Resize:    sizes.Resize,
	})
	doubtAmbiguous(ruled.Ambiguous)

	// Only the causes that the rules give can come from a template, so they are traced before others join them.
	for _, p := range ruled.Pools {
		if p.IsNodePool() {
			sizes.Resize(p.Rollout) // the rules of Cluster API ask for this themselves
		}
		p.Because = locator.Trace(p.Rollout)
	}

	// Deletions and hidden values override the rules. They follow them, since a refused update can end in a deletion.
	amended := delivered.Amend(delivered.Input{
		Sides:   sides,
		Pools:   ruled.Pools,
		Found:   ruled.Result,
		Refused: refusedObjects(ruled.Findings),
		Lost:    lost,
	})
	found := amended.Found

	// Whether a reference resolves depends on what is deleted, and pools that go need no template.
	followed := references.Follow(references.Input{Sides: sides, Pools: amended.Pools, Lost: lost, Unrendered: unrendered})
	found.Merge(followed.Found)

	// Delivery has cleared the pools whose inputs do not change. An upgraded controller may roll even those.
	upgraded := withControllerChanges(sides, sizes, followed.Pools, options.forRules())
	found.Merge(upgraded.found)

	// A pool that is deleted or refused is not scaled, so sizes are compared once the answers stand.
	pools, warnings := withSizeChanges(sides, sizes, upgraded.pools)
	found.Merge(warnings)

	// All causes are known now. What follows only says where they are.
	for _, p := range pools {
		p.Because = locator.Causes(p.Rollout)
	}
	for i := range found.Findings {
		if f := &found.Findings[i]; isAboutEdit(f) {
			f.Position = locator.Finding(f)
		}
	}

	verdicts := publish(sides, ruled.Clusters, pools, found)
	verdicts.Merge(in.lacks.Result)
	return judgement{
		Verdicts:    verdicts,
		sides:       sides,
		lacks:       in.lacks,
		remarks:     amended.Remarks,
		controllers: upgraded.controllers,
		templates:   templates,
		locator:     locator,
	}
}

// unrenderedSides says where a part that fails the gate may deliver a template.
func unrenderedSides(gaps []Gap) references.Unrendered {
	var out references.Unrendered
	for _, g := range gaps {
		switch {
		case !g.Changed, !g.Blocks():
		case g.InBase:
			out.Base = true
		default:
			out.Head = true
			out.Base = out.Base || g.Unit.Peer != nil && !g.Unit.Peer.Rendered()
		}
	}
	return out
}

// doubtAmbiguous is the only place where the evaluation writes to the change. Delivery, dispositions
// and approvals then treat these objects like any other whose change cannot be seen.
func doubtAmbiguous(objects []*apply.Outcome) {
	for _, o := range objects {
		o.Doubt = cmp.Or(o.Doubt, "the base defines it several times, and it is unknown which definition is applied")
	}
}

// withSizeChanges marks the pools that are created, and counts the machines that a lower size removes.
func withSizeChanges(sides scope.Sides, sizes *size.Reader, pools []verdict.Pool) ([]verdict.Pool, model.Result) {
	if sets := shrinkingMachineSets(sides, sizes); len(sets) > 0 {
		pools = append(pools, sets...)
		verdict.Sort(pools)
	}

	var found model.Result
	for _, p := range pools {
		if sides.Base != nil {
			machines, warnings := sizes.ScaleDown(p.Rollout)
			p.ScaledDown = machines
			found.Findings = append(found.Findings, warnings...)
		}
		if p.Rolls == rollout.No {
			p.New = sizes.IsNew(p.Rollout)
		}
	}
	return pools, found
}
