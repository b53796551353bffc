package nodepool

import (
	"fmt"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/shell"
)

// Evidence is what the objects and the user's assumptions (--assume) say about the inputs of the
// operator's rollout decision. Each Fact is a value that may be unknown, with its source (Basis).
type Evidence struct {
	Hashes   Hashes
	Versions Versions
	Operator Operator
	// CompletedKey is whether AnnotationCompleted is present, even if empty. The operator uses that to
	// tell a new pool from one that an older operator managed.
	CompletedKey Answer
	// WorkloadExists is whether the pool's MachineDeployment or MachineSet exists.
	WorkloadExists Answer
}

// Hashes are the hashes of a pool's ignition payload. The first three cover the whole payload. A
// rollout hash, which only newer operators have, covers just the part that users request.
type Hashes struct {
	// Current is what the operator would generate now.
	Current Fact `json:"current"`
	// Deployed is what the workload, the pool's MachineDeployment or MachineSet, references.
	Deployed Fact `json:"deployed"`
	// Completed is what last reached all nodes.
	Completed Fact `json:"completed"`
	// CompletedConfig is Completed without the version.
	CompletedConfig Fact `json:"completedConfig"`
	// RolloutBaseline is what RolloutWithoutVersion was at the last completion.
	RolloutBaseline Fact `json:"rolloutBaseline"`
	// InProgress is the rollout hash for which the running rollout was started.
	InProgress Fact `json:"inProgress"`
	// WorkloadTarget is the workload's copy of InProgress, which stays after completion.
	WorkloadTarget Fact `json:"workloadTarget"`
	// Rollout is the rollout hash of the present spec.
	Rollout Fact `json:"rollout"`
	// RolloutWithoutVersion is Rollout without the release version.
	RolloutWithoutVersion Fact `json:"rolloutWithoutVersion"`
}

// deployedIsCompleted reports whether the deployed payload is known to have completed.
func (h Hashes) deployedIsCompleted() bool {
	return h.Deployed.Set() && h.Completed.Is(h.Deployed.Value)
}

// deployedNotCompleted reports whether a payload is deployed that is not known to have completed.
func (h Hashes) deployedNotCompleted() bool { return h.Deployed.Set() && !h.deployedIsCompleted() }

// Versions are the release versions of a pool: in its spec, on its workload and in its status.
type Versions struct {
	Requested Fact `json:"requested"`
	Deployed  Fact `json:"deployed"`
	Completed Fact `json:"completed"`
}

const notRecorded = "no object records it"

// readEvidence reads what the objects state and what the user assumed. What conditions and Secrets only
// imply is derived later.
func readEvidence(p *Pool) Evidence {
	e := Evidence{Operator: p.JudgeOperator()}
	e.Hashes.Completed = p.annotationFact(AnnotationCompleted)
	e.Hashes.CompletedConfig = p.annotationFact(AnnotationCompletedConfig)
	e.Hashes.RolloutBaseline = p.annotationFact(AnnotationBaseline)
	e.Hashes.InProgress = p.annotationFact(AnnotationInProgress)

	e.CompletedKey = p.hasCompletedAnnotation()
	e.WorkloadExists = p.workloadExists()
	e.Hashes.Deployed = p.workloadFact("bootstrap.dataSecretName", func(w *Workload) string { return w.Hash })
	e.Hashes.WorkloadTarget = p.workloadFact("annotation "+AnnotationTarget, func(w *Workload) string { return w.Target })

	e.Hashes.Current = p.assumption(KeyHash)
	if edit := p.Pass.laterEdit(); edit != "" && !e.Hashes.Current.Known {
		e.Hashes.Current.Basis = notRecorded + ", and " + edit
	}
	e.Hashes.Rollout = p.assumption(KeyRollout)
	e.Hashes.RolloutWithoutVersion = rolloutWithoutVersion(p, e.Operator)

	e.Versions = Versions{
		Requested: requestedVersion(p),
		Deployed:  p.workloadFact("spec.template.spec.version", func(w *Workload) string { return w.Version }),
		Completed: p.completedVersion(),
	}
	return e
}

// annotationFact reads an annotation of the NodePool. If the NodePool is a rendered manifest (one that
// no API server has seen) and lacks the annotation, the live value is unknown.
func (p *Pool) annotationFact(key string) Fact {
	value, present := p.Object.Annotation(key)
	switch {
	case present && p.Object.Rendered():
		return knownFact(value, "annotation "+key+" of the manifest")
	case present:
		return knownFact(value, "annotation "+key)
	case p.Object.Rendered():
		return unknownFact("the manifest has no status, so the live value is unknown")
	}
	return knownFact("", "no annotation "+key)
}

// hasCompletedAnnotation returns whether the NodePool has AnnotationCompleted, even if empty.
func (p *Pool) hasCompletedAnnotation() Answer {
	_, present := p.Object.Annotation(AnnotationCompleted)
	if !present && p.Object.Rendered() {
		return Unknown
	}
	return AnswerOf(present)
}

func (p *Pool) completedVersion() Fact {
	v := p.Object.Get("status", "version")
	switch {
	case v.Text() != "":
		return knownFact(v.Text(), "status.version")
	case p.Object.Rendered():
		return unknownFact("the manifest has no status")
	}
	return knownFact("", "status.version is empty: nothing completed yet")
}

// workloadFact reads a field of the workload. Without a workload, the field is known to be absent only
// if the input proves that none exists.
func (p *Pool) workloadFact(fieldName string, read func(*Workload) string) Fact {
	switch {
	case !p.ManagesMachines:
		return knownFact("", "platform "+p.Platform+" has no MachineDeployment or MachineSet")
	case p.Workload != nil && read(p.Workload) == "":
		return knownFact("", fmt.Sprintf("%s has no usable %s", p.WorkloadName(), fieldName))
	case p.Workload != nil:
		return knownFact(read(p.Workload), p.WorkloadName()+" "+fieldName)
	case p.inputHasAllWorkloads():
		return knownFact("", p.WorkloadName()+" does not exist")
	}
	return unknownFact(p.WorkloadName() + " is not in the input")
}

func (p *Pool) assumption(key Key) Fact {
	if value, ok := p.Params.Assumed(p.Namespace, p.Name, key); ok {
		return knownFact(value, "assumed with "+shell.Command("--assume %s", string(key)))
	}
	return unknownFact(notRecorded)
}

// workloadExists returns whether the pool has a workload. Platforms without machines never have one.
func (p *Pool) workloadExists() Answer {
	switch {
	case p.Workload != nil:
		return Yes
	case !p.ManagesMachines || p.inputHasAllWorkloads():
		return No
	}
	return Unknown
}

// rolloutWithoutVersion returns the current rollout hash without version, from an assumption or from
// the message of UpdatingConfig. In-place pools have the upgrader's text in that message instead.
func rolloutWithoutVersion(p *Pool, op Operator) Fact {
	f := p.assumption(KeyRolloutWithout)
	if f.Known || !op.DualHash() { // only an operator with two hashes has a rollout hash
		return f
	}

	c, _ := p.Current(UpdatingConfig)
	if !c.True() || p.UpgradeType == "InPlace" {
		return f
	}
	if target := lastWord(c.Message); hashPattern.MatchString(target) {
		return knownFact(target, "message of condition UpdatingConfig")
	}
	return f
}
