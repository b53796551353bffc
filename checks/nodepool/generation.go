package nodepool

import "slices"

// Generation identifies a design of the HyperShift operator's rollout logic.
type Generation string

// The generations differ in which changes of the payload, the nodes' ignition configuration, roll the nodes.
// Each leaves its own traces:
//
//	   rolls on              traces
//	A  any change            none of those below
//	B  changes by the user   a hash of the user's part in the NodePool's annotations; ConfigUpdatePending
//	C  changes by the user   those of B, and the rollout's target hash on the MachineDeployment or MachineSet
const (
	GenerationA           Generation = "A"
	GenerationB           Generation = "B"
	GenerationC           Generation = "C"
	GenerationBC          Generation = "B/C"
	GenerationUnknown     Generation = "unknown"
	GenerationUnsupported Generation = "Unsupported"
)

// Meaning says what an operator of the generation does.
func (g Generation) Meaning() string {
	switch g {
	case GenerationA:
		return "The HyperShift operator rolls nodes on any change to their payload."
	case GenerationB, GenerationC:
		return "If HyperShift itself changes the nodes' payload, the operator postpones that change until the next rollout."
	case GenerationBC:
		return "If HyperShift itself changes the nodes' payload, the operator postpones that change. " +
			"This is not true if the operator was downgraded, which the pool's objects would not show."
	case GenerationUnsupported:
		return "The HyperShift operator has a design that rollout-pin does not support."
	}
	return "It is unknown whether the operator rolls nodes when HyperShift itself changes their payload, or postpones such a change."
}

// Operator is the detected operator generation. Basis describes the evidence for it.
type Operator struct {
	Value Generation `json:"value"`
	Basis string     `json:"basis"`
}

func (o Operator) possibleGenerations() []Generation {
	switch o.Value {
	case GenerationA, GenerationB, GenerationC:
		return []Generation{o.Value}
	case GenerationBC:
		return []Generation{GenerationB, GenerationC}
	case GenerationUnsupported:
		return nil
	}
	return []Generation{GenerationA, GenerationB, GenerationC}
}

// DualHash reports whether the operator is certainly B or C, which hash the user's part of the payload separately.
func (o Operator) DualHash() bool {
	p := o.possibleGenerations()
	return len(p) > 0 && !slices.Contains(p, GenerationA)
}

// JudgeOperator detects the operator's generation, trying the strongest evidence first.
func (p *Pool) JudgeOperator() Operator {
	if name, ok := findIgnitionPayload(p); ok {
		return Operator{GenerationUnsupported, "IgnitionPayload " + name + " exists, and no HyperShift release that the plugin knows creates such objects"}
	}
	if g := p.Params.Generation; g != "" {
		return Operator{g, "given with --operator-generation"}
	}
	if p.Object.Rendered() { // It is a manifest, and not from a cluster.
		return Operator{GenerationUnknown, "a manifest without status does not identify the operator"}
	}
	if pendingConditionIsStale(p) {
		return Operator{GenerationA, "ConfigUpdatePending has an older observedGeneration than UpdatingConfig, so the operator no longer writes it"}
	}
	if deployment := p.Workload; deployment != nil && deployment.Target != "" {
		return Operator{GenerationC, p.WorkloadName() + " records its rollout target"}
	}
	return detectOperatorFromPool(p)
}

func detectOperatorFromPool(p *Pool) Operator {
	// These annotations hold the hashes of the last completed rollout and of the running one.
	annotations := p.rolloutKeys()
	for _, key := range []string{annotations.Baseline, annotations.InProgress} {
		if v, _ := p.Object.Annotation(key); v != "" {
			return Operator{GenerationBC, "annotation " + key + " is set, and no rollout target was found on " + p.WorkloadName()}
		}
	}

	if _, ok := p.Conditions.Get(configUpdatePending); ok {
		return Operator{GenerationBC, "condition ConfigUpdatePending is set, and no rollout target was found on " + p.WorkloadName()}
	}

	// The lack of traces proves generation A only if the reconcile gets far enough to write them.
	_, hasUpdatingConfig := p.Conditions.Get(UpdatingConfig)
	wouldHaveLeftTraces := hasUpdatingConfig && p.wasReconciled() && p.stepOfLastFailure().ReportsUpdates()
	if wouldHaveLeftTraces {
		return Operator{GenerationA, "the pool is reconciled, but has neither the annotation nodePoolCurrentRolloutConfig nor the condition ConfigUpdatePending"}
	}
	return Operator{GenerationUnknown, "no annotation or condition identifies the operator"}
}

// wasReconciled reports whether the operator has recorded a completion or created a workload for the
// pool.
func (p *Pool) wasReconciled() bool {
	if p.Workload != nil {
		return true
	}
	completed, _ := p.Object.Annotation(AnnotationCompleted)
	return completed != "" && p.Object.Get("status", "version").Text() != ""
}

// pendingConditionIsStale detects a downgrade to generation A. Later generations write
// ConfigUpdatePending and UpdatingConfig in the same reconcile.
func pendingConditionIsStale(p *Pool) bool {
	pending, hasPending := p.Conditions.Get(configUpdatePending)
	updating, hasUpdating := p.Conditions.Get(UpdatingConfig)
	if !hasPending || !hasUpdating {
		return false
	}
	return pending.ObservedGeneration < updating.ObservedGeneration
}

// findIgnitionPayload returns the name of an IgnitionPayload in the pool's control plane namespace.
// That kind belongs to a later architecture, in which Replace pools have no token Secrets.
func findIgnitionPayload(p *Pool) (string, bool) {
	for _, gk := range p.payloadKinds {
		if list := p.Snapshot.List(gk, p.ControlPlaneNamespace); len(list) > 0 {
			return list[0].Namespace + "/" + list[0].Name, true
		}
	}
	return "", false
}
