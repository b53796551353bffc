package health

import (
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/cause"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/text"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Machine is the assessment of one machine of a pool.
type Machine struct {
	Name string
	// Summary gives its phase, age and Node.
	Summary string
	// Step says what it waits for, and Chain which objects report that. Both are empty if it is healthy.
	Step  string
	Chain []Link
	// Advice is empty unless the step is overdue.
	Advice []string
}

// AssessMachine adds the assessment of one of the pool's machines to the report.
func AssessMachine(r *Report, machine *model.Object) {
	in := r.Input
	in.Holds = r.callerHolds

	t := r.fullTree()
	analysis, _ := in.findUnmet(t)
	m := t.ObjectFor(machine)
	assessed := Machine{Name: m.Name, Summary: text.MachineSentence(m, r.upToDateByMachine()[machine], analysis.Input.ChainReader())}

	if diagnosis := cause.DiagnoseMachine(analysis, m); diagnosis.Blamed != nil {
		assessed.Step = text.SummarizeCause(t, diagnosis).Sentence
		assessed.Chain = lists.Map(diagnosis.Chain, newLink)
		if diagnosis.Blamed.IsOverdue() && !cause.HasOldError(t, m) {
			assessed.Advice = text.Advice(analysis, diagnosis)
		}
	}
	r.Assessment.Machines = append(r.Assessment.Machines, assessed)
}
