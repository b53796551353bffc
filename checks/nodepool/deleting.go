package nodepool

// explainDeleting explains a pool that is being deleted, alone or with its cluster. Such a pool has no
// rollout state, so only the cleanup of its Secrets is predicted.
func explainDeleting(p *Pool) {
	p.setFixedState(Deleting)
	for _, s := range p.Secrets {
		p.Verdicts = append(p.Verdicts, deletingVerdict(p, s))
	}
}

// setFixedState fills in the explanation of a pool to which the state machine does not apply.
func (p *Pool) setFixedState(s State) {
	p.State = s
	p.Candidates = []State{s}
	p.Outdated = Unknown
	p.Gates = uniformGates(Unknown)
	p.Verdicts = []Verdict{}
	p.Decision = []Step{}
}

// deletingVerdict predicts what happens to a Secret. A deleted pool's Secrets are deleted after its
// last machine. If only the cluster is deleted, secret cleanup removes them all.
func deletingVerdict(p *Pool, s *Secret) Verdict {
	outcome := secretOutcome{Fate: Deleted, because: "the operator will delete this Secret, because the pool is being deleted and no machine is left"}
	switch {
	case p.PoolDeleting() && len(p.Machines) > 0:
		outcome = secretOutcome{Fate: Kept, because: "the operator will delete this Secret when the pool's last machine is gone"}
	case p.PoolDeleting() && !p.Has.Machines:
		outcome = secretOutcome{Fate: Deleted, because: "the operator will delete this Secret when the pool's last machine is gone; the Machines are not in the input"}
	case !p.PoolDeleting():
		outcome = orphanedSecretOutcome(p, s, "the HostedCluster is being deleted")
	}
	return outcome.verdictOn(s)
}

// orphanedSecretOutcome predicts what secret cleanup does to a Secret whose HostedCluster is being
// deleted or is gone.
func orphanedSecretOutcome(p *Pool, s *Secret, reason string) secretOutcome {
	switch {
	case s.Role == UserDataSecret:
		return secretOutcome{Fate: Deleted, because: reason + ", so the operator's next cleanup will delete this Secret"}
	case s.HasExpiry:
		return newSecretPredictor(p).outcomeOfExpiringToken(secretRef{s.Name, s.Role, s.Hash, s})
	}
	return secretOutcome{Fate: Expiring, because: reason + ", so the operator's next cleanup will set this Secret to expire in 2 hours"}
}
