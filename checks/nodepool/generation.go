package nodepool

import "slices"

// Generation is a generation of the operator, as far as rollouts differ.
type Generation string

// The generations: A rolls on any change of the full hash, B was the first
// with two hashes, C also records the target on the workload.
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
		return "The operator rolls nodes on any change to their ignition payload."
	case GenerationB, GenerationC:
		return "The operator defers management-side changes to the ignition payload until the next rollout."
	case GenerationBC:
		return "The operator defers management-side changes to the ignition payload, unless it was downgraded: the signs of that design stay on the pool."
	case GenerationUnsupported:
		return "The operator has an architecture that this tool does not support."
	}
	return "It is unknown whether the operator rolls nodes on management-side changes to the ignition payload, or defers them."
}

// Operator is the generation that a pool's objects show.
type Operator struct {
	Value Generation `json:"value"`
	Basis string     `json:"basis"`
}

// possible lists the single generations that the value stands for.
func (o Operator) possible() []Generation {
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

// DualHash reports whether only generations with two hashes are possible.
func (o Operator) DualHash() bool {
	p := o.possible()
	return len(p) > 0 && !slices.Contains(p, GenerationA)
}

// JudgeOperator finds the generation, strongest evidence first.
func (p *Pool) JudgeOperator() Operator {
	if name, ok := payloadObject(p); ok {
		return Operator{GenerationUnsupported, "IgnitionPayload " + name + " belongs to a later architecture"}
	}
	if g := p.Params.Generation; g != "" {
		return Operator{g, "given with --operator-generation"}
	}
	if p.Object.Rendered() {
		return Operator{GenerationUnknown, "a manifest without status does not identify the operator"}
	}
	if pendingIsStale(p) {
		return Operator{GenerationA, "ConfigUpdatePending has an older observedGeneration than UpdatingConfig, so the operator no longer writes it"}
	}
	if p.Workload != nil && p.Workload.Target != "" {
		return Operator{GenerationC, p.WorkloadName() + " records its rollout target"}
	}
	return judgeByPool(p)
}

func judgeByPool(p *Pool) Operator {
	keys := p.rolloutKeys()
	for _, key := range []string{keys.Baseline, keys.InProgress} {
		if v, _ := p.Object.Annotation(key); v != "" {
			return Operator{GenerationBC, "annotation " + key + " is set, and no target was found on the workload"}
		}
	}

	if _, ok := p.Conditions.Get(configUpdatePending); ok {
		return Operator{GenerationBC, "condition ConfigUpdatePending is set, and no target was found on the workload"}
	}

	_, updating := p.Conditions.Get(UpdatingConfig)
	reconciled := updating && p.reconciled()
	if reconciled && p.lastStop().ReportsUpdates() {
		return Operator{GenerationA, "the pool is reconciled, but has no rollout baseline or ConfigUpdatePending condition"}
	}
	return Operator{GenerationUnknown, "no annotation or condition identifies the operator"}
}

// reconciled reports whether the operator has worked on the pool: it recorded
// a completion or made a workload.
func (p *Pool) reconciled() bool {
	if p.Workload != nil {
		return true
	}
	completed, _ := p.Object.Annotation(AnnotationCompleted)
	return completed != "" && p.Object.Get("status", "version").Text() != ""
}

// pendingIsStale recognises a downgrade: a dual-hash operator writes both
// conditions in the same pass.
func pendingIsStale(p *Pool) bool {
	pending, hasPending := p.Conditions.Get(configUpdatePending)
	updating, hasUpdating := p.Conditions.Get(UpdatingConfig)
	if !hasPending || !hasUpdating {
		return false
	}
	return pending.ObservedGeneration < updating.ObservedGeneration
}

// payloadObject finds an object of the architecture that has no token secrets
// for Replace pools any more.
func payloadObject(p *Pool) (string, bool) {
	for _, gk := range p.payloadKinds {
		if list := p.Snapshot.List(gk, p.ControlPlaneNamespace); len(list) > 0 {
			return list[0].Namespace + "/" + list[0].Name, true
		}
	}
	return "", false
}
