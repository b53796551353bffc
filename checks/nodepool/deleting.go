package nodepool

// explainDeleting answers for a pool that goes away with or without its
// cluster: there is no rollout state any more, only clean-up.
func explainDeleting(p *Pool) {
	p.settle(Deleting)
	for _, s := range p.Secrets {
		p.Verdicts = append(p.Verdicts, deletingVerdict(p, s))
	}
}

// settle fills in the answer of a pool to which the state machine does not
// apply.
func (p *Pool) settle(s State) {
	p.State = s
	p.Candidates = []State{s}
	p.Outdated = Unknown
	p.Gates = noGates(Unknown)
	p.Verdicts = []Verdict{}
	p.Decision = []Step{}
}

// deletingVerdict: a pool that is deleted takes its secrets along after its
// last machine; of a cluster that is deleted the janitor retires everything.
func deletingVerdict(p *Pool, s *Secret) Verdict {
	f := fate{Deleted, "", "the pool is being deleted and no machine is left"}
	switch {
	case p.PoolDeleting() && len(p.Machines) > 0:
		f = fate{Kept, "", "it is deleted after the pool's last machine"}
	case p.PoolDeleting() && !p.Has.Machines:
		f = fate{Deleted, "", "it is deleted after the pool's last machine; the Machines are not in the input"}
	case !p.PoolDeleting():
		f = orphaned(p, s, "the HostedCluster is being deleted")
	}
	return Verdict{Name: s.Name, Role: s.Role, Hash: s.Hash, Observed: true, Fate: f.Fate, At: f.at, Because: []string{f.because}}
}

// orphaned is what the janitor does to a secret whose cluster goes or is gone.
func orphaned(p *Pool, s *Secret, why string) fate {
	switch {
	case s.Role == UserDataSecret:
		return fate{Deleted, "", why + ": secret cleanup deletes it when it next runs"}
	case s.Marked:
		return newJudge(p).marked(slot{s.Name, s.Role, s.Hash, s})
	}
	return fate{Expiring, "", why + ": secret cleanup sets it to expire in 2 h when it next runs"}
}
