package nodepool

import "slices"

// HasNoSecretsYet reports whether every reconcile of the pool has stopped before it wrote a Secret, as
// when a new pool waits for the ignition endpoint of its cluster. Such a pool has no MachineDeployment,
// MachineSets or Machines either, so the input does not lack them.
func (p *Pool) HasNoSecretsYet() bool { return p.hasNoSecretsYet }

// recordIfNoSecretsYet decides HasNoSecretsYet.
func (p *Pool) recordIfNoSecretsYet() {
	hasUnreadableObjects := len(p.Unread) > 0
	if hasUnreadableObjects || !p.conditionsShowEarlyStop() {
		return
	}
	if p.hasChildren() || p.recordsCompleteReconcile() {
		return
	}

	p.hasNoSecretsYet = true

	// No such objects exist, so the input has all of them.
	p.Has.Workload = true
	p.Has.Revisions = true
	p.Has.Machines = true
	p.Has.Secrets = true
}

// conditionsShowEarlyStop reports whether the last reconcile stopped before it wrote Secrets, and the
// conditions, which the operator never removes, do not show that an earlier one got further. A reconcile:
//
//  1. validates the pool, and stops at a failing condition such as ValidReleaseImage;
//  2. sets UpdatingConfig, and sets ValidGeneratedPayload to NotFound if there is no token Secret;
//  3. stops if the pool is paused;
//  4. writes the Secrets.
func (p *Pool) conditionsShowEarlyStop() bool {
	failedStep := p.stepOfLastFailure()
	reachesUpdatingConfig := failedStep.ReportsUpdates()
	if len(p.Conditions.Blocking()) > 0 && !reachesUpdatingConfig { // Validation has failed.
		_, earlierOneGotFurther := p.Conditions.Get(UpdatingConfig)
		return !earlierOneGotFurther
	}

	// A reconcile that stops later has already looked for the token Secret.
	payload, _ := p.Conditions.Get(ValidPayload)
	stopsBeforeSecrets := p.Paused() || !failedStep.WritesSecrets()
	return stopsBeforeSecrets && payload.Reason == "NotFound"
}

func (p *Pool) hasChildren() bool {
	return p.Workload != nil || len(p.Revisions)+len(p.Machines)+len(p.Secrets) > 0
}

// recordsCompleteReconcile reports whether the NodePool shows that an earlier reconcile wrote Secrets.
// The operator never removes these signs.
func (p *Pool) recordsCompleteReconcile() bool {
	for _, key := range []string{AnnotationCompleted, AnnotationCompletedConfig, AnnotationTemplate} {
		if _, present := p.Object.Annotation(key); present {
			return true
		}
	}

	nodes := p.Object.Find("status", "replicas").Count()
	if p.completedVersion().Set() || (nodes != nil && *nodes > 0) || p.machinesSeen() > 0 {
		return true
	}

	return slices.ContainsFunc(p.Conditions, func(c Condition) bool {
		isWrittenAfterSecrets := slices.Contains(conditionsWrittenLast, c.Type)
		needsToken := c.Type == ValidPayload || c.Type == ReachedIgnition
		return isWrittenAfterSecrets || (needsToken && c.True())
	})
}
