package nodepool

import "slices"

// workloadWrites says for which reasons the next reconcile writes the pool's MachineDeployment or
// MachineSet (its workload), given one guess w at the operator's hashes. Each reason is called a gate:
//
//	Version  spec.release.image has another version than the workload
//	Config   the requested configuration is not that of the last completed rollout
//	Revert   the spec is no longer the one for which the last rollout was started
//
// dataSecretName names the workload's bootstrap Secret. That name ends in the hash of a payload, which is
// the nodes' ignition configuration.
func (w *possibleWorld) workloadWrites(dataSecretName, pool string) Gates {
	if !w.operatorHasRolloutHash() {
		return w.singleHashWorkloadWrites(dataSecretName, pool)
	}

	// Like the operator's propagateVersionAndTemplate, skip a write that would change nothing.
	workloadExists, wantedHash := w.Workload, w.Effective
	hasWantedSecret := workloadExists && dataSecretName == SecretName(UserDataSecret, pool, wantedHash)
	if hasWantedSecret && !w.workloadLacksRequestedVersion() {
		return Gates{Version: No, Config: No, Revert: No}
	}

	return Gates{
		Version: AnswerOf(w.workloadLacksRequestedVersion()),
		Config:  AnswerOf(w.configChangedSinceCompletion()),
		Revert:  AnswerOf(w.specChangedSinceRolloutStart()),
	}
}

// singleHashWorkloadWrites returns the gates of an older operator. It has no separate hash of what users
// request, so it writes the workload whenever that lacks the newest payload. The payload's hash includes
// the version.
func (w *possibleWorld) singleHashWorkloadWrites(dataSecretName, pool string) Gates {
	writes := dataSecretName != SecretName(UserDataSecret, pool, w.CurrentHash)
	return Gates{Version: AnswerOf(writes && w.workloadLacksRequestedVersion()), Config: AnswerOf(writes), Revert: No}
}

func uniformGates(a Answer) Gates {
	return Gates{Version: a, Config: a, Revert: a, PlatformTemplate: a}
}

// merge sets each gate to Unknown unless g and o agree on it.
func (g Gates) merge(o Gates) Gates {
	return Gates{
		Version: g.Version.merge(o.Version), Config: g.Config.merge(o.Config),
		Revert: g.Revert.merge(o.Revert), PlatformTemplate: g.PlatformTemplate.merge(o.PlatformTemplate),
	}
}

// predictWorkloadWrites returns the gates on which all guesses agree. The others are Unknown.
func predictWorkloadWrites(p *Pool, possible []*possibleWorld) Gates {
	if !p.ManagesMachines {
		return uniformGates(No)
	}
	var out Gates // merging into the zero value gives the other gates
	for _, w := range possible {
		out = out.merge(w.workloadWrites(bootstrapReference(p, w), p.Name))
	}
	out.PlatformTemplate = willSwitchTemplate(p)
	return out
}

// bootstrapReference returns the workload's bootstrap.dataSecretName. If the input lacks the workload, the
// name follows from the hash that w guesses for it.
func bootstrapReference(p *Pool, w *possibleWorld) string {
	if p.Workload != nil {
		return p.Workload.Reference
	}
	if w.DeployedHash == "" {
		return ""
	}
	return SecretName(UserDataSecret, p.Name, w.DeployedHash)
}

// willSwitchTemplate returns whether the machine template is about to be switched. The template's name
// has a hash that cannot be computed from outside, so the target is read from the condition's message.
func willSwitchTemplate(p *Pool) Answer {
	c, ok := p.Current(UpdatingTemplate)
	if !ok {
		// The condition is missing or stale. If UpdatingConfig is current and nothing stops the operator, it
		// has reconciled the present spec, and would have reported a new template.
		if _, sawSpec := p.Current(UpdatingConfig); sawSpec && !p.isPausedOrBlocked() {
			return No
		}
		return Unknown
	}

	if !c.True() {
		return No
	}
	if p.Workload == nil {
		return Unknown
	}
	targetTemplate := lastWord(c.Message) // "... Target template: NAME"
	return AnswerOf(targetTemplate != p.Workload.Template)
}

// Rolls returns whether machines are being replaced, or will be after the next reconcile.
func (p *Pool) Rolls() Answer {
	active := p.Rollout.Active
	write := p.WillWrite()
	switch {
	case p.State == Deleting:
		return No
	case p.State == Unsupported:
		return Unknown
	case active == Yes || write == Yes:
		return Yes
	case active == No && write == No:
		return No
	}
	return Unknown
}

// WillWrite returns whether the next reconcile points the workload (the pool's MachineDeployment or
// MachineSet) to another payload or version.
func (p *Pool) WillWrite() Answer {
	writesField := []Answer{p.Gates.Version, p.Gates.Config, p.Gates.Revert}
	switch {
	case slices.Contains(writesField, Yes):
		return Yes
	case slices.Contains(writesField, Unknown):
		return Unknown
	}
	return No
}
