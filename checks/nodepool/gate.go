package nodepool

// gates are those of the operator's propagateVersionAndTemplate in one world. They stay shut
// if the write would change nothing: the operator then goes on to the completion step.
func (w *possibility) gates(reference, pool string) Gates {
	if !w.dualHash() {
		return w.singleHashGates(reference, pool)
	}

	hasPayload := w.Workload && reference == SecretName(UserDataSecret, pool, w.Effective)
	if hasPayload && !w.versionChanged() {
		return Gates{Version: No, Config: No, Revert: No}
	}

	return Gates{
		Version: AnswerOf(w.versionChanged()),
		Config:  AnswerOf(w.rolloutConfigChanged()),
		Revert:  AnswerOf(w.requestChanged()),
	}
}

// singleHashGates: generation A writes whenever the reference is not the one
// of the full hash, and only then; the version is part of that.
func (w *possibility) singleHashGates(reference, pool string) Gates {
	writes := reference != SecretName(UserDataSecret, pool, w.currentHash())
	return Gates{Version: AnswerOf(writes && w.versionChanged()), Config: AnswerOf(writes), Revert: No}
}

// noGates is the answer for pools without a workload to write.
func noGates(a Answer) Gates { return Gates{Version: a, Config: a, Revert: a, PlatformTemplate: a} }

// join keeps what two worlds agree on.
func (g Gates) join(o Gates) Gates {
	return Gates{
		Version: g.Version.join(o.Version), Config: g.Config.join(o.Config),
		Revert: g.Revert.join(o.Revert), PlatformTemplate: g.PlatformTemplate.join(o.PlatformTemplate),
	}
}

// joinGates evaluates the gates of every world.
func joinGates(p *Pool, possible []*possibility) Gates {
	if !p.Automated {
		return noGates(No)
	}
	var out Gates
	for _, w := range possible {
		out = out.join(w.gates(reference(p, w), p.Name))
	}
	out.PlatformTemplate = templateGate(p)
	return out
}

// reference is the bootstrap reference of the workload in a world.
func reference(p *Pool, w *possibility) string {
	if p.Workload != nil {
		return p.Workload.Reference
	}
	if w.deployedHash() == "" {
		return ""
	}
	return SecretName(UserDataSecret, p.Name, w.deployedHash())
}

// templateGate tells whether the machine template is about to be switched. The
// template's name holds a hash that cannot be computed from outside, so the
// condition that names the target is the evidence.
func templateGate(p *Pool) Answer {
	c, ok := p.Current(UpdatingTemplate)
	if !ok {
		if _, current := p.Current(UpdatingConfig); current && !p.held() {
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
	return AnswerOf(lastWord(c.Message) != p.Workload.Template)
}

// Rolls tells whether machines are being replaced, or will be by the next pass.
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
