package compare

import (
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/engine"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/topology/plan"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// ClusterAPI is the release of Cluster API that is compiled in. Its code gives the verdicts: whether
// the machines of a pool are replaced.
const ClusterAPI = engine.Version

// Input is what a check compares.
type Input struct {
	// New is the wanted state.
	New *model.Snapshot
	// Base is the old state, or nil if nothing exists yet.
	Base *model.Snapshot
	// Whole is true if an object that Base lacks does not exist, because Base was read from a cluster
	// or from a revision of the same files.
	Whole bool
	// Removed are the pools and Clusters that the change deletes. Base does not contain them.
	Removed []*model.Object
	// Gone are the other objects that the change deletes: classes, templates, Secrets, ConfigMaps,
	// hosts and IP pools. Unlike Removed, Base still contains them.
	Gone []*model.Object
	// Gates are the feature gates of the controllers that are known, by name.
	Gates map[string]bool
	// Now is the time against which rollout times are compared.
	Now time.Time
	// Selects limits the objects that are evaluated.
	Selects func(*model.Object) bool
	// Refused reports whether other rules refuse the change of a Cluster.
	Refused func(*model.Object) bool
	// Pins is true if a worker entry of a topology may have a Kubernetes version of its own (a pin).
	Pins bool
	// Rejected lists what the API server refuses by schema or in a dry run: object, field and reason.
	Rejected []model.Finding
	// CRDs are those that the user has supplied. They replace the built-in schemas of generated objects.
	CRDs []*model.Object
	// HasHiddenValues reports whether Helm values that cannot be read may set fields of an object. It may be nil.
	HasHiddenValues func(*model.Object) bool
	// Admitted are the objects whose refusals the user has accepted as mistaken. Their pools are judged as
	// if the cluster took the edit.
	Admitted map[model.Reference]bool
	// Renamed reports whether the deploy tool creates a changed object under a new name
	// instead of updating it. It may be nil.
	Renamed func(*model.Object) bool
	// Resize corrects the size (Machines) and the autoscaler's maximum (Most) of a pool whose manifest
	// may not show them. It runs before empty pools are recognized, and may be nil.
	Resize func(*Rollout)
	// Steps is the upgrade plan of a Cluster. It may be nil; then only the final version is checked.
	Steps func(cluster *model.Object) []plan.Step
}

// Evaluate compares a change, and passes the result to check, which runs the rules under the input's
// feature gates. It returns a sorted verdict (Rollout) for each pool, and the findings and notes.
func Evaluate(in Input, check func(*Change) model.Result) (out []Rollout, result model.Result) {
	err := engine.With(in.Gates, func() { out, result = assessAndCheck(in, check) })
	if err != nil {
		result.NotEvaluated = append(result.NotEvaluated, model.NotEvaluated{ID: "topology", Because: err.Error(), How: "correct --feature-gates"})
	}
	return out, result
}

func assessAndCheck(in Input, check func(*Change) model.Result) ([]Rollout, model.Result) {
	m := newAssessment(in)
	result := check(newChange(m))
	result.NotEvaluated = append(result.NotEvaluated, m.danglingReferenceNotes()...)
	result.NotEvaluated = append(result.NotEvaluated, m.uncomparedUserDataNotes()...)
	result.NotEvaluated = append(result.NotEvaluated, m.uncomparedVariableNotes()...)
	for _, o := range in.Removed {
		p := m.removedPool(o)
		m.addDependenciesAndSize(p)
		m.pools = append(m.pools, p)
	}

	for _, p := range m.pools {
		m.applyDroppedReplicas(p)
		result.NotEvaluated = append(result.NotEvaluated, p.notes...)
	}
	return m.sortedRollouts(), result
}
