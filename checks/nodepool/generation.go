package nodepool

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool/payload"
)

// Generation identifies a design of the HyperShift operator's rollout logic.
type Generation string

// The generations differ in which changes of the payload, the nodes' ignition configuration, roll the nodes.
// No release had a generation B.
//
//	   releases       rolls on             traces
//	A  up to v0.1.86  any change           none of those below
//	C  from v0.1.87   changes by the user  ConfigUpdatePending, and hashes of the user's part in the annotations
//	                                       of the NodePool and of its MachineDeployment or MachineSet
const (
	GenerationA           Generation = "A"
	GenerationC           Generation = "C"
	GenerationUnknown     Generation = "unknown"
	GenerationUnsupported Generation = "Unsupported"
)

// Operator is the detected operator generation. Basis describes the evidence for it.
type Operator struct {
	Value Generation `json:"value"`
	Basis string     `json:"basis"`
	// Unconfirmed is true if only the NodePool has traces of generation C, which an earlier operator may have left.
	Unconfirmed bool `json:"-"`
}

// Meaning says what the operator does.
func (o Operator) Meaning() string {
	switch {
	case o.Value == GenerationA:
		return "The HyperShift operator rolls nodes on any change to their payload."
	case o.Unconfirmed:
		return "If HyperShift itself changes the nodes' payload, the operator postpones that change. " +
			"This is not true if the operator was downgraded, which the pool's objects would not show."
	case o.Value == GenerationC:
		return "If HyperShift itself changes the nodes' payload, the operator postpones that change until the next rollout."
	case o.Value == GenerationUnsupported:
		return "The HyperShift operator has a design that rollout-pin does not support."
	}
	return "It is unknown whether the operator rolls nodes when HyperShift itself changes their payload, or postpones such a change."
}

func (o Operator) possibleGenerations() []Generation {
	switch o.Value {
	case GenerationA, GenerationC:
		return []Generation{o.Value}
	case GenerationUnsupported:
		return nil
	}
	return []Generation{GenerationA, GenerationC}
}

// DualHash reports whether the operator is of generation C, which hashes the user's part of the payload separately.
func (o Operator) DualHash() bool { return o.Value == GenerationC }

// PostponesOwnChanges reports whether the operator is known not to roll nodes for a change that HyperShift itself makes.
func (o Operator) PostponesOwnChanges() bool { return o.DualHash() && !o.Unconfirmed }

// JudgeOperator detects the operator's generation, trying the strongest evidence first.
func (p *Pool) JudgeOperator() Operator {
	if name, ok := findIgnitionPayload(p); ok {
		return Operator{Value: GenerationUnsupported, Basis: "IgnitionPayload " + name + " exists, and no HyperShift release that the plugin knows creates such objects"}
	}
	if g := p.Params.Generation; g != "" {
		return Operator{Value: g, Basis: "given with --operator-generation"}
	}
	if p.Object.Rendered() { // It is a manifest, and not from a cluster.
		return Operator{Value: GenerationUnknown, Basis: "a manifest without status does not identify the operator"}
	}
	if pendingConditionIsStale(p) {
		return Operator{Value: GenerationA, Basis: "ConfigUpdatePending has an older observedGeneration than UpdatingConfig, so the operator no longer writes it"}
	}
	if deployment := p.Workload; deployment != nil && deployment.Target != "" {
		if updatingConfigNamesDeployedPayload(p) {
			return Operator{Value: GenerationA, Basis: "UpdatingConfig names a hash of the whole payload, and not a rollout hash"}
		}
		return Operator{Value: GenerationC, Basis: p.WorkloadName() + " records its rollout target"}
	}
	return detectOperatorFromPool(p)
}

func detectOperatorFromPool(p *Pool) Operator {
	// These annotations hold the hashes of the last completed rollout and of the running one.
	for _, key := range []string{AnnotationBaseline, AnnotationInProgress} {
		if v, _ := p.Object.Annotation(key); v != "" {
			return Operator{Value: GenerationC, Unconfirmed: true, Basis: "annotation " + key + " is set, and no rollout target was found on " + p.WorkloadName()}
		}
	}

	if _, ok := p.Conditions.Get(configUpdatePending); ok {
		return Operator{Value: GenerationC, Unconfirmed: true, Basis: "condition ConfigUpdatePending is set, and no rollout target was found on " + p.WorkloadName()}
	}

	// The lack of traces proves generation A only if the reconcile gets far enough to write them.
	_, hasUpdatingConfig := p.Conditions.Get(UpdatingConfig)
	wouldHaveLeftTraces := hasUpdatingConfig && p.wasReconciled() && p.stepOfLastFailure().ReportsUpdates()
	if wouldHaveLeftTraces {
		return Operator{Value: GenerationA, Basis: "the pool is reconciled, but has neither the annotation nodePoolCurrentRolloutConfig nor the condition ConfigUpdatePending"}
	}
	return Operator{Value: GenerationUnknown, Basis: "no annotation or condition identifies the operator"}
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

// pendingConditionIsStale detects a downgrade to generation A. Generation C writes
// ConfigUpdatePending and UpdatingConfig in the same reconcile.
func pendingConditionIsStale(p *Pool) bool {
	pending, hasPending := p.Conditions.Get(configUpdatePending)
	updating, hasUpdating := p.Conditions.Get(UpdatingConfig)
	if !hasPending || !hasUpdating {
		return false
	}
	return pending.ObservedGeneration < updating.ObservedGeneration
}

// updatingConfigNamesDeployedPayload detects a rollout that a downgrade to generation A has started. Only that
// generation ends the condition's message with a hash from which the deployed payload's hash follows.
func updatingConfigNamesDeployedPayload(p *Pool) bool {
	updating, _ := p.Conditions.Get(UpdatingConfig)
	named, hasHash := payload.ParseHash(lastWord(updating.Message))
	if !updating.True() || !hasHash || p.HostedCluster == nil {
		return false
	}
	return slices.ContainsFunc(p.Formulas(p.Workload.Version), func(formula payload.Variant) bool {
		return formula.Suffix.Full(formula.Suffix.ConfigOfWithoutVersion(named)).String() == p.Workload.Hash
	})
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
