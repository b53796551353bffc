package nodepool

// Question is a branch of the state machine by which the operator chooses the payload whose Secrets it
// maintains.
type Question string

// The questions, in an order in which every path asks them.
const (
	AskTargetDeployed    Question = "targetDeployed"         // Does the MachineDeployment or MachineSet need no write?
	AskOutdated          Question = "outdated"               // Has a requested change yet to complete?
	AskDeployedDiffers   Question = "deployedDiffers"        // Would the operator generate another payload than the deployed one?
	AskCompletedDiffers  Question = "completedDiffers"       // Would it generate another one than that of the last completed rollout?
	AskVersionDiffers    Question = "deployedVersionDiffers" // Is another release deployed than the requested one?
	AskRolloutInProgress Question = "rolloutInProgress"      // Is a rollout unfinished?
	AskRequestRecorded   Question = "requestRecorded"        // Does an annotation say which spec the rollout was started for?
	AskRequestMatches    Question = "requestMatches"         // Is that still the pool's spec?
	AskDeployedAhead     Question = "deployedAhead"          // Has the deployed payload yet to complete?
)

// Questions returns all questions, in the order in which they are asked.
func Questions() []Question {
	return []Question{
		AskTargetDeployed, AskOutdated, AskDeployedDiffers, AskCompletedDiffers, AskVersionDiffers,
		AskRolloutInProgress, AskRequestRecorded, AskRequestMatches, AskDeployedAhead,
	}
}

// Decision is the outcome of the state machine for one World (one set of input values).
type Decision struct {
	State State
	// Effective is the hash whose Secrets are maintained. If it is unknown, it is a placeholder that
	// starts with "?".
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

// Decide runs the operator's state machine (its resolveEffectiveHash) for one World. It is pure.
func Decide(w World) Decision { return decide(&w, w.isOutdated()) }

// decide takes outdated as a parameter instead of computing it from w, because the table of states
// covers all combinations, even contradictory ones.
func decide(w *World, outdated bool) Decision {
	var path []Asked
	state := secretState(w, outdated, func(q Question, yes bool) bool {
		path = append(path, Asked{q, yes})
		return yes
	})
	return Decision{State: state, Effective: w.effectiveHash(state), Outdated: outdated, Path: path}
}

// decideWithoutPath is a cheaper Decide, for when sparse evidence leaves many worlds to evaluate.
func decideWithoutPath(w *World) Decision {
	outdated := w.isOutdated()
	state := secretState(w, outdated, func(_ Question, yes bool) bool { return yes })
	return Decision{State: state, Effective: w.effectiveHash(state), Outdated: outdated}
}

// selectedPayload returns Decision.Effective: the hash of the payload whose Secrets the operator maintains.
func (w *World) selectedPayload() string { return decideWithoutPath(w).Effective }
