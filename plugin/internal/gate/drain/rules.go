package drain

import (
	"strings"

	"k8s.io/apimachinery/pkg/util/duration"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	forecast "github.com/rollout-pin/kubectl-rollout-pin/internal/model/drain"
)

// Rules lists the rules in the order of the documentation.
func Rules() []model.Meta { return []model.Meta{blockedRule, atRiskRule} }

const ruleSource = "the drain package of Cluster API, and the eviction API of Kubernetes"

// obstacleFinding returns the finding for something that blocks or may block the drain of a pool.
func obstacleFinding(p *pool, plan *forecast.Plan, o *forecast.Obstacle) model.Finding {
	rule := atRiskRule
	if o.Outlook == forecast.Blocked {
		rule = blockedRule
	}

	f := rule.Finding(p.title() + " " + describeOutcome(p, plan, o) + ": " + o.Reason)
	f.Fix.Description = o.Fix
	if o.KeepsVolume != nil {
		f.Message += "; pod " + o.KeepsVolume.Name + " then keeps a volume attached, and the Machine is not deleted until that volume is detached"
	}
	if o.ProtectsData() && plan.Timeout > 0 {
		f.Fix.Description += "; the pool's drain timeout overrides the operator and can lose data, so make sure that it leaves the operator enough time"
	} else if o.KeepsVolume != nil {
		f.Fix.Description += ". Setting " + p.detachTimeoutName() + " would end the wait too, but some providers then delete the attached volumes with the instance, so back them up first"
	}
	f.Object = p.definition.Ref()
	f.Folder = p.Folder
	f.Position = p.position()

	// The subject lets a suppression accept one obstacle and not the next.
	f.Subject = o.Subject
	if !p.inTopology() {
		return *f
	}

	f.Subject = p.Subject() + " " + o.Subject
	if o.Outlook == forecast.Blocked && p.class() == nil {
		f.Assumed = true
		f.Message += ", assuming that its ClusterClass sets no " + missingTimeout(o)
	}
	return *f
}

func missingTimeout(o *forecast.Obstacle) string {
	if o.KeepsVolume != nil {
		return "volume detach timeout"
	}
	return "drain timeout"
}

// detachTimeoutName returns the name of the volume detach timeout, in the API version in which the
// drain timeout is written.
func (p *pool) detachTimeoutName() string {
	if _, inSeconds := p.setting(timeoutFields).Int(); inSeconds {
		return "nodeVolumeDetachTimeoutSeconds"
	}
	return "nodeVolumeDetachTimeout"
}

func describeOutcome(p *pool, plan *forecast.Plan, o *forecast.Obstacle) string {
	hang := "hang while draining"
	if service := p.drainer().cloudService; service != "" {
		hang = "fail while " + service + " drains its Nodes"
	}
	if o.KeepsVolume != nil {
		hang = "hang despite its drain timeout of " + duration.HumanDuration(plan.Timeout)
	} else if plan.Timeout > 0 {
		hang = "wait for its drain timeout of " + duration.HumanDuration(plan.Timeout)
	}

	switch {
	case o.Outlook == forecast.Blocked:
		return "will " + hang
	case o.Outlook == forecast.TimesOut:
		return "will " + hang + ", and then stop the pods without an eviction"
	case o.Outlook == forecast.DependsOnMachine:
		return "may " + hang + ", depending on which machine is deleted"
	case p.How == rollout.OnDelete && p.mayLoseAllMachines():
		return "may " + hang + " once its Machines are deleted"
	case p.Rolls == rollout.Unknown && p.mayLoseAllMachines():
		return "may " + hang + " if its machines are replaced or deleted"
	}
	return "may " + hang
}

// position returns where the edit that deletes the machines is, or else where the pool is.
func (p *pool) position() model.Position {
	ownSpec := p.settingLayers()[0]
	onlyScalesDown := !p.mayLoseAllMachines()
	if size := ownSpec.Find("replicas"); size.Exists() && onlyScalesDown {
		return p.definition.At(size)
	}
	if edited := p.definition.Find(strings.Split(p.Field, ".")...); edited.Exists() {
		return p.FindingPosition(p.definition.At(edited))
	}
	return p.FindingPosition(p.definition.At(p.definition.Value))
}
