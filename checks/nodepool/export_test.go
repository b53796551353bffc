package nodepool

// Worlds explains a pool once for each world that its evidence admits, as far as Secrets are concerned.
func Worlds(p *Pool) []Explanation {
	var out []Explanation
	for _, w := range p.narrowWorlds(p.Evidence).possible {
		out = append(out, Explanation{State: w.State, EffectiveHash: w.Effective, Verdicts: secretVerdicts(p, []*possibleWorld{w})})
	}
	return out
}
