package evaluate

import (
	"fmt"
	"slices"
	"sync"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/apply"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/chart"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/discover"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate/internal/delivered"
)

// This file finds the parts that were not rendered, and what the change does to them.
// gap_rules.go decides.

// Gap is a part of the input that was not rendered.
type Gap struct {
	render.Gap
	Unit *target.Unit
	// Message names the unit and the reason.
	Message string
	// Changed is true unless the part is known to be as it was.
	Changed bool
	// InBase is true for a part that only the base has.
	InBase bool
	// Disposition and Why are those of the change. They mean nothing for an unchanged part
	// that no class edit reaches.
	Disposition Disposition
	Why         string

	// passesByOutput is true if only what its templates can produce lets the part pass.
	passesByOutput bool
	// approval is the digest under which the unit is approved.
	approval string
	// classes are the edits of ClusterClasses whose Clusters the part may hold.
	classes []pipeline.ClassEdit
}

// Blocks reports whether the part may roll machines, so that a gate must fail.
func (g Gap) Blocks() bool { return g.Disposition == Unaccounted }

// Causes reports whether a finding is the gate's refusal of the part.
func (g Gap) Causes(f *model.Finding) bool { return g.Blocks() && f.About == g.approval }

type gapFinder struct {
	*pipeline.Change
	classes      []pipeline.ClassEdit
	machineKinds []kinds.Link
	// inUse are the ConfigMaps, Secrets and Namespaces that pools depend on.
	inUse func() []model.Reference
	// values are the ConfigMaps and Secrets from which units with machines take values.
	values func() []unitValues
	// hostKinds are those of the servers on which machines may run.
	hostKinds func() []model.GroupKind
	// copies has the new files with the content of each removed one.
	copies func() map[string][]string
	found  []Gap
	// fault is the error for the first unit that the change breaks.
	fault error
}

// findGaps lists the gaps of both sides. The list is whole even if the change breaks a unit.
func findGaps(change *pipeline.Change, machineKinds []kinds.Link) (found []Gap, fault error) {
	f := &gapFinder{Change: change, classes: change.ClassEdits(), machineKinds: machineKinds}
	f.inUse = sync.OnceValue(f.findInUse)
	f.copies = sync.OnceValue(change.Copies)
	f.values = sync.OnceValue(f.findValues)
	f.hostKinds = sync.OnceValue(f.findHostKinds)
	for _, u := range change.Units.Head {
		if !u.InScope() {
			continue
		}
		if u.Dormant && !u.Idle {
			continue
		}
		gaps := u.Gaps
		if !change.Live {
			gaps = slices.Concat(gaps, apply.Transitions(u), apply.HelmGaps(u))
		}
		for _, gap := range gaps {
			f.addHead(u, gap)
		}
		f.addStops(u)
	}
	blocked := unitSet{}
	for _, g := range f.found {
		if g.Blocks() {
			blocked[g.Unit] = true
		}
	}
	for _, u := range target.Awake(change.Units.Base) {
		switch {
		case !u.InScope(), f.assumedToStay(u):
		case blocked[target.Counterpart(u)], blocked[target.HiddenBy(u)]:
		default:
			f.addBase(u)
		}
	}
	return f.found, f.fault
}

// fail records the first fault of the change.
func (f *gapFinder) fail(fault error) {
	if f.fault == nil {
		f.fault = fault
	}
}

// assumedToStay reports whether a file is missing from an input that may be partial.
func (f *gapFinder) assumedToStay(u *target.Unit) bool {
	if f.ComparesRevisions() || f.Prune {
		return false
	}
	return u.Peer == nil && u.Definition == nil
}

func (f *gapFinder) addHead(u *target.Unit, gap render.Gap) {
	g := Gap{Gap: gap, Unit: u, Message: pipeline.Describe(u.Unit, gap), Changed: f.changed(u, gap), approval: approvalDigest(u, gap)}
	if gap.Cause == render.Latent && !g.Changed {
		return
	}
	if gap.Cause == render.Latent && !f.hidesMachineChange(u, gap) {
		return
	}
	if f.fatal(g) {
		f.fail(f.faultOf(u, gap))
	}
	if u.Endangered != "" && !g.Changed {
		g.Changed = true
		g.Message = g.Message + "; its objects may be deleted: " + u.Endangered
	}
	for _, edit := range f.classes {
		if edit.Target.Contains(u.Target) || u.Target.Contains(edit.Target) {
			g.classes = append(g.classes, edit)
		}
	}
	if len(g.classes) > 0 { // another edit of the class needs another approval
		g.approval = manifest.Hash(append(classDigests(g.classes), g.approval)...)
	}
	if len(g.classes) > 0 && !g.Changed {
		g.Message += "; it may hold Clusters of a ClusterClass that changes"
	}
	f.add(g)
}

func classDigests(edits []pipeline.ClassEdit) []string {
	return lists.Set(lists.Map(edits, func(edit pipeline.ClassEdit) string { return edit.Digest }))
}

func (f *gapFinder) changed(u *target.Unit, gap render.Gap) bool {
	if f.Unchanged != nil && f.Unchanged(u.Unit) {
		return false
	}
	return !hasGap(u.Peer, gap)
}

// addBase adds the gaps that only the base has: what they hid may be deleted or changed.
func (f *gapFinder) addBase(u *target.Unit) {
	for _, gap := range u.Gaps {
		if hasGap(u.Peer, gap) {
			continue
		}
		if gap.Cause == render.Latent && !f.baseHidesMachineChange(u, gap) {
			continue
		}
		message := pipeline.Describe(u.Unit, gap) + " (in the base)"
		switch {
		case u.Peer == nil && u.Definition != nil && target.HiddenBy(u) == nil:
			message = u.String() + " is removed, and what it delivered was not rendered: " + gap.Reason
		case f.removesTemplate(u, gap):
			gap.Reason = "a template is removed, and it is unknown what it gave"
			gap.How = render.ReviewUnit(u.Unit)
			message = pipeline.Describe(u.Unit, gap)
		}
		f.add(Gap{Gap: gap, Unit: u, Message: message, Changed: true, InBase: true, approval: baseApprovalDigest(u)})
	}
}

// removesTemplate reports whether a gap of the base stands for a template that the head lacks.
func (f *gapFinder) removesTemplate(u *target.Unit, gap render.Gap) bool {
	if gap.Reason != chart.Unexercised && u.Kind != string(discover.Template) {
		return false
	}
	file, changed := f.Files[f.WithoutRevision(gap.File)]
	return changed && !file.InHead()
}

func (f *gapFinder) add(g Gap) {
	if link, found := f.editInUse(g); found {
		g.Gap = render.RefuteByEdit(g.Unit.Unit, g.Gap)
		g.Message += "; it changes " + describeLink(link) + ", on which pools may depend"
	}

	facts := f.facts(g)
	g.Disposition, g.Why = facts.disposition()
	g.passesByOutput = facts.passesByOutput()
	g.Excluded = g.Disposition == Excluded
	if name, holds := f.namespaceInUse(g.Gap); holds && g.Disposition == Unaccounted {
		g.Message += "; it may deliver the Namespace " + name + ", and deleting that deletes its pools"
	}
	f.found = append(f.found, g)
}

func describeLink(link kinds.Link) string {
	if link.Name == "" {
		return "a " + link.Kind
	}
	return "the " + link.Kind + " " + link.Name
}

func hasGap(u *target.Unit, gap render.Gap) bool {
	return u != nil && slices.ContainsFunc(u.Gaps, gap.Equal)
}

// approvalDigest is the unit's digest, with whatever a gap depends on that it does not cover.
// Users have stored these digests.
func approvalDigest(u *target.Unit, gap render.Gap) string {
	switch {
	case u.Kind == string(discover.Helmfile): // the digest of its gap covers fewer files than it did
		return manifest.Hash(u.Approval, u.Approval)
	case u.Definition == nil:
		return manifest.Hash(u.Approval, gap.Digest)
	case u.Endangered != "":
		return manifest.Hash(u.Approval, u.Endangered)
	case !hasGap(u, gap):
		return manifest.Hash(u.Approval, gap.Digest, fmt.Sprint(u.Revisions))
	}
	return u.Approval
}

// baseApprovalDigest is that of a unit of the base. For a removal it leaves out the old
// inputs, which a hook does not have.
func baseApprovalDigest(u *target.Unit) string {
	if u.Peer == nil {
		return manifest.Hash("removed", u.Key())
	}
	return manifest.Hash(u.Approval, u.Peer.Approval)
}

// fatal reports whether a gap is a fault of this change, and not of the repository.
func (f *gapFinder) fatal(g Gap) bool {
	u := g.Unit
	switch {
	case g.Excluded, g.Cause == render.Latent:
		return false
	case f.Strict && u.Kind == string(discover.Kustomize):
		return true
	case g.Cause == render.Nameless && f.userNamed(g.File):
		return true
	case !g.Changed:
		return false
	case u.Peer != nil && u.File+u.Name != "":
		return g.Cause.FailsForReal() && !slices.ContainsFunc(u.Peer.Gaps, func(old render.Gap) bool { return old.Cause.Fails() })
	case g.Cause.FailsForReal() && f.hidesDefinition(u):
		return true
	}
	return pipeline.Fatal(u.Unit, g.Gap)
}

// hidesDefinition reports whether a unit of the head is a broken folder that defined a unit of the base.
func (f *gapFinder) hidesDefinition(u *target.Unit) bool {
	if !render.FailsToBuild(u.Unit) {
		return false
	}
	return slices.ContainsFunc(f.Units.Base, func(old *target.Unit) bool { return render.HidesDefinition(u.Unit, old.Unit) })
}

// faultOf is the error for a fatal gap. It says so if the change breaks a unit.
func (f *gapFinder) faultOf(u *target.Unit, gap render.Gap) error {
	fault := pipeline.Fault(u.Unit, gap)
	existed := u.Peer != nil || f.hidesDefinition(u)
	if existed && gap.Cause.FailsForReal() {
		fault.Problem += "; the change does not build"
	}
	return fault
}

func (f *gapFinder) userNamed(file string) bool { return f.Named != nil && f.Named(file) }

// unitSet is a set of units of the head.
type unitSet map[*target.Unit]bool

// lostUnits are those that fail the gate and have no output at all.
func lostUnits(gaps []Gap) delivered.LostUnits {
	out := delivered.LostUnits{}
	for _, g := range gaps {
		hasNoOutput := g.Cause != render.Latent && len(g.Unit.Objects) == 0
		if g.Blocks() && hasNoOutput {
			out[g.Unit] = true
		}
	}
	return out
}
