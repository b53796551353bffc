package nodepool

import "slices"

// predictSecrets predicts what the HyperShift operator does with each token and user-data Secret of a
// NodePool. That depends on hashes which the operator does not record, so possible has each guess at them,
// called a world. If a token is Kept in one world and Expiring in another, its Fate is unknown, and its
// reasons read "possibly kept: ..." and "possibly expiring: ...".
func predictSecrets(p *Pool, possible []*possibleWorld) []Verdict {
	sp := newSecretPredictor(p)
	out := []Verdict{}
	for _, s := range secretsToPredict(p, possible) {
		out = append(out, sp.verdict(s, possible))
	}
	return out
}

// secretOutcome is what happens to a Secret in one world.
type secretOutcome struct {
	Fate               Fate
	expiresAt, because string
}

// verdictOn returns the verdict on a Secret of the input that has only this outcome.
func (o secretOutcome) verdictOn(s *Secret) Verdict {
	return Verdict{Name: s.Name, Role: s.Role, Hash: s.Hash, Observed: true, Fate: o.Fate, At: o.expiresAt, Because: []string{o.because}}
}

// verdict merges a Secret's outcomes in all possible worlds. If they differ, it lists each as a
// possibility.
func (sp secretPredictor) verdict(s secretRef, possible []*possibleWorld) Verdict {
	v := Verdict{Name: s.name, Role: s.role, Hash: s.hash, Observed: s.isInInput()}
	var outcomes []secretOutcome
	for _, w := range possible {
		if outcome := sp.outcome(s, w); !slices.Contains(outcomes, outcome) {
			outcomes = append(outcomes, outcome)
		}
	}

	worldsAgree := !slices.ContainsFunc(outcomes, func(outcome secretOutcome) bool { return outcome.Fate != outcomes[0].Fate })
	v.Fate = UnknownFate
	if worldsAgree {
		v.Fate = outcomes[0].Fate
		v.At = outcomes[0].expiresAt
	}

	for _, outcome := range outcomes {
		text := outcome.because
		if !worldsAgree && outcome.Fate != UnknownFate {
			text = "possibly " + string(outcome.Fate) + ": " + text
		}
		if !slices.Contains(v.Because, text) {
			v.Because = append(v.Because, text)
		}
	}

	v.Because = append(v.Because, sp.reasonsInEveryWorld(s)...)
	return v
}

// reasonsInEveryWorld returns the caveats that do not depend on any hash.
func (sp secretPredictor) reasonsInEveryWorld(s secretRef) []string {
	var out []string
	if !s.isInInput() && !sp.pool.inputHasAllSecrets() {
		out = append(out, "this Secret is expected but was not seen, because the input does not have all Secrets of namespace "+sp.pool.ControlPlaneNamespace)
	}
	if sp.pool.Paused() {
		out = append(out, "while the pool is paused, the operator only cleans up old Secrets")
	}
	return out
}
