package nodepool

// Question is a branch of the state machine.
type Question string

// The questions, in an order in which every path asks them.
const (
	AskTargetDeployed    Question = "targetDeployed"
	AskOutdated          Question = "outdated"
	AskDeployedDiffers   Question = "deployedDiffers"
	AskCompletedDiffers  Question = "completedDiffers"
	AskVersionDiffers    Question = "deployedVersionDiffers"
	AskRolloutInProgress Question = "rolloutInProgress"
	AskRequestRecorded   Question = "requestRecorded"
	AskRequestMatches    Question = "requestMatches"
	AskDeployedAhead     Question = "deployedAhead"
)

// Questions lists them.
func Questions() []Question {
	return []Question{
		AskTargetDeployed, AskOutdated, AskDeployedDiffers, AskCompletedDiffers, AskVersionDiffers,
		AskRolloutInProgress, AskRequestRecorded, AskRequestMatches, AskDeployedAhead,
	}
}

// Decision is the outcome of the state machine in one world.
type Decision struct {
	State State
	// Effective is the hash whose Secrets are maintained, possibly a symbol.
	Effective string
	Outdated  bool
	// Path has the questions asked, in order, with their answers.
	Path []Asked
}

// Asked is a question with its answer.
type Asked struct {
	Question Question
	Yes      bool
}

// Decide runs the operator's resolveEffectiveHash, or generation A's
// comparison, in one world. It is pure.
func Decide(w World) Decision { return decide(&w, w.isOutdated()) }

// decide takes outdated apart from the world, because the table of states is
// defined over all combinations, also contradictory ones.
func decide(w *World, outdated bool) Decision {
	var path []Asked
	state := secretState(w, outdated, func(q Question, yes bool) bool {
		path = append(path, Asked{q, yes})
		return yes
	})
	return Decision{State: state, Effective: w.effectiveHash(state), Outdated: outdated, Path: path}
}

// outcome is Decide without the path, for the many worlds of little evidence.
func outcome(w *World) Decision {
	outdated := w.isOutdated()
	state := secretState(w, outdated, func(_ Question, yes bool) bool { return yes })
	return Decision{State: state, Effective: w.effectiveHash(state), Outdated: outdated}
}
