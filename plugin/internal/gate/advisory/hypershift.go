package advisory

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/install"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/provider"
)

// The HyperShift operator has two generations. Up to v0.1.86 (A), it rolls a NodePool whenever the nodes' boot
// configuration changes. From v0.1.87 (C), it records a hash of the user's inputs on the NodePool as a baseline, and
// postpones its own changes until that hash changes. This file decides which generations an upgrade involves.

// generationBefore returns the generation that runs before the change. The release decides. If that is not one
// of HyperShift's own, the pool's annotations and conditions do.
func (u *upgrade) generationBefore(p *pool) nodepool.Generation {
	if generation := nodepool.GenerationOfRelease(u.From); generation != nodepool.GenerationUnknown {
		return generation
	}
	return p.operator.Value
}

// generationAfter returns the generation that runs after the change.
func (u *upgrade) generationAfter(p *pool) nodepool.Generation {
	if u.newBuild == "" { // Only settings change.
		return u.generationBefore(p)
	}
	return nodepool.GenerationOfRelease(u.To)
}

// dropsRolloutHash reports whether the change takes the HyperShift operator from a release of generation C to one of A.
func (c Change) dropsRolloutHash() bool {
	return c.Controller.Name == install.HyperShift &&
		nodepool.GenerationOfRelease(c.From) == nodepool.GenerationC && nodepool.GenerationOfRelease(c.To) == nodepool.GenerationA
}

// mayFindLeftoverBaseline reports whether the new operator may read a baseline that the running one does not keep
// up to date. That happens after a downgrade: the older operator rolls out edits and leaves the baseline alone, so
// the next upgrade takes those edits for new ones.
func (u *upgrade) mayFindLeftoverBaseline(p *pool) bool {
	if !p.hasBaseline || u.generationAfter(p) == nodepool.GenerationA {
		return false
	}
	// Without a release number, only the hash on the pool's MachineDeployment or MachineSet shows who wrote the baseline.
	isKeptUpToDate := nodepool.GenerationOfRelease(u.From) == nodepool.GenerationC ||
		u.generationBefore(p) == nodepool.GenerationC && p.hasRolloutTarget
	return !isKeptUpToDate
}

// rolloutDeferral says whether HyperShift postpones a rollout that its own upgrade causes.
type rolloutDeferral int

const (
	rolloutNotDeferred rolloutDeferral = iota
	rolloutDeferred
	// dependsOnBaseline means that the pool rolls if its baseline is outdated.
	dependsOnBaseline
	// dependsOnOperator means that the input does not show the generation of the new operator.
	dependsOnOperator
)

func (u *upgrade) deferralOf(a *provider.Advisory, p *pool) rolloutDeferral {
	before, after := u.generationBefore(p), u.generationAfter(p)
	switch {
	case !a.ManagementSide: // the advisory is about the machine template, for example
		return rolloutNotDeferred
	case after == nodepool.GenerationA:
		return rolloutNotDeferred
	case u.mayFindLeftoverBaseline(p):
		return dependsOnBaseline
	case after == nodepool.GenerationC:
		return rolloutDeferred
	case before == nodepool.GenerationC: // A build without a release number is blocked as unreviewed anyway.
		return rolloutDeferred
	}
	return dependsOnOperator
}

// payloadOrigin returns the variable payloadOrigin of the advisories, or "" if the input does not show it.
func payloadOrigin(p *nodepool.Pool, operator nodepool.Operator) string {
	if p.Object.Rendered() {
		return ""
	}
	baseline, _ := p.Object.Annotation(nodepool.AnnotationBaseline)
	if baseline == "" || operator.Value == nodepool.GenerationA {
		return "generationA"
	}

	switch postpones, isCurrent := p.Current("ConfigUpdatePending"); {
	case !isCurrent:
		return ""
	case postpones.False():
		return "runningOperator"
	}
	return "earlierOperator"
}
