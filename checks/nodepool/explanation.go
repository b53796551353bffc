package nodepool

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool/payload"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// Explanation is the result of explaining a NodePool: its rollout state, what the operator does next,
// and what happens to its Secrets.
type Explanation struct {
	// State is Undetermined if there are several Candidates.
	State State
	// Candidates are all states that the evidence admits, most likely first.
	Candidates []State
	// EffectiveHash is the hash of the payload whose Secrets the operator maintains. It is empty if it
	// is unknown.
	EffectiveHash string
	// Outdated is whether a requested change has not completed yet.
	Outdated Answer
	// Decision is the path through the state machine, question by question.
	Decision []Step
	// Routes are all ways through the state machine that the evidence admits.
	Routes []Route
	Gates  Gates
	// Verdicts has one entry per secret: those observed, and those of the
	// effective, deployed and completed hash even when not observed.
	Verdicts []Verdict
	Rollout  Rollout
	Payload  Payload
	// Next says in plain sentences what happens next.
	Next []string
	// Contradictions describe pieces of evidence that exclude each other.
	Contradictions []string
	// Decider is the missing fact that best tells the candidates apart. It is nil if the state is
	// certain, if the pool has no Secrets yet, or if only NewRollout and ContinuedRollout are possible.
	Decider *Decider
	// usesLastReconcile is true if the explanation depends on what the operator's last reconcile wrote.
	usesLastReconcile bool
	model.Result
}

// Step is one question of the decision.
type Step struct {
	Question string `json:"question"`
	// Answer is yes, no or unknown.
	Answer  Answer `json:"answer"`
	Because string `json:"because"`
}

// Gates say, for each kind of change, whether it makes the next reconcile update the workload (the
// pool's MachineDeployment or MachineSet). A gate is Yes only if the operator's test passes and the
// write would change something.
type Gates struct {
	Version          Answer `json:"version"`
	Config           Answer `json:"config"`
	Revert           Answer `json:"revert"`
	PlatformTemplate Answer `json:"platformTemplate"`
}

// Fate is what happens to a Secret.
type Fate string

// The fates of secrets.
const (
	Kept        Fate = "kept"
	Created     Fate = "created"
	Expiring    Fate = "expiring"
	ExpiredFate Fate = "expired"
	Deleted     Fate = "deleted"
	Leftover    Fate = "leftover"
	Missing     Fate = "missing"
	UnknownFate Fate = "unknown"
)

// Verdict predicts what happens to one Secret. Observed is true if the Secret is in the input.
type Verdict struct {
	Name     string     `json:"name"`
	Role     SecretRole `json:"kind"`
	Hash     string     `json:"hash"`
	Observed bool       `json:"observed"`
	Fate     Fate       `json:"verdict"`
	// At is the time of expiry, RFC 3339, "" when not known.
	At      string   `json:"at"`
	Because []string `json:"because"`
}

// Rollout is the progress of the workload. A count is nil if it is not reported.
type Rollout struct {
	// Active is whether machines are being replaced or updated.
	Active Answer `json:"active"`
	// Complete is whether the operator's test for completion passes.
	Complete  Answer `json:"complete"`
	Desired   *int   `json:"desired,omitempty"`
	Updated   *int   `json:"updated,omitempty"`
	Available *int   `json:"available,omitempty"`
	Total     *int   `json:"total,omitempty"`
	// BlockedBy names what keeps the rollout from moving.
	BlockedBy []string `json:"blockedBy"`
	// Because says how Complete was decided.
	Because string `json:"because,omitempty"`
}

// Payload is what was learned from the pool's readable ignition payloads and from their hashes.
type Payload struct {
	// Verified is whether the recomputed hash equals the one in the Secret's name. It refers to the
	// deployed payload if that is readable, or else to the effective one.
	Verified Answer `json:"verified"`
	// Basis says how Verified was decided.
	Basis string `json:"basis,omitempty"`
	// From and To are the full hashes that Difference compares: what nodes run
	// and what they get. Both are empty when nothing was compared.
	From string `json:"from,omitempty"`
	To   string `json:"to,omitempty"`
	// Difference lists the documents that differ.
	Difference []payload.Change `json:"difference"`
	// Notes are conclusions from the hashes alone, one sentence each.
	Notes []string `json:"notes,omitempty"`

	// Examined are the payloads that were read.
	Examined []Examined `json:"-"`
}

// Decider is something that the user can get to tell the candidates apart.
type Decider struct {
	// Fact names it, for example "the MachineDeployment"; How is the command
	// that fetches it or the flag that gives it.
	Fact, How string
	// Left is the number of states that remain at worst when it is known; 0
	// when that cannot be told.
	Left int
}
