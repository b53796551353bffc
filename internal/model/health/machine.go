package health

import (
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health/internal/cause"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health/internal/text"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Machine is the answer about one machine of a pool.
type Machine struct {
	Name string
	// Summary gives its phase, age and Node.
	Summary string
	// Step says what it waits for, and Chain who reports that. Both are empty for a machine in order.
	Step  string
	Chain []Link
	// Advice is empty unless the step is late.
	Advice []string
}

// Focus adds the answer about one of the pool's machines to its assessment.
func Focus(r *Report, machine *model.Object) {
	in := r.Input
	in.Holds = r.knownHolds

	t := r.wholeTree()
	found, _ := in.findUnmet(t)
	m := t.Of(machine)
	answer := Machine{Name: m.Name, Summary: text.Machine(m, found.Chains())}

	if d := cause.OfMachine(found, m); d.Unmet != nil {
		answer.Step = text.GistOf(t, d).Sentence
		answer.Chain = lists.Map(d.Chain, newLink)
		if d.Unmet.IsLate() {
			answer.Advice = text.Advice(found, d)
		}
	}
	r.Assessment.machines = append(r.Assessment.machines, answer)
}

// MachinesOf lists the answers that Focus has added.
func MachinesOf(a Assessment) []Machine { return a.machines }
