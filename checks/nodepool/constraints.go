package nodepool

import "slices"

// constraints lists what the operator's construction, current conditions and
// secrets imply, in order of strength.
func constraints(p *Pool) []constraint {
	out := []constraint{versionOfCompleted(), versionOfPayload(p)}
	out = append(out, versionConstraints(p)...)
	out = append(out, configConstraints(p)...)
	out = append(out, requestConstraints(p)...)
	out = append(out, driftConstraints(p)...)
	out = append(out, targetOfCompleted())
	out = append(out, wantedHash(p)...)
	return append(out, secretConstraints(p)...)
}

// versionOfCompleted holds by construction: a workload that has the completed
// payload has the completed release.
func versionOfCompleted() constraint {
	return constraint{
		source: "the workload has the completed payload, but its release is not the completed one",
		about:  []string{"DV", "S"}, kind: structural,
		holds: func(w *World) bool {
			bothRecorded := w.DV != "" && w.S != ""
			if w.deployedCompleted() && bothRecorded {
				return w.DV == w.S
			}
			return true
		},
	}
}

// versionOfPayload holds by construction: the release is part of the full hash,
// so a payload that was made for another release is not the one wanted now. What
// the workload and the pool record is the payload's release except in generation
// B, which can adopt a payload for the next release.
func versionOfPayload(p *Pool) constraint {
	made := map[string]string{}
	for _, s := range p.Secrets {
		if s.Hash == "" {
			continue
		}
		if v, ok := s.Data("release-version"); ok && versionPattern.Match(v) {
			made[s.Hash] = string(v)
		}
	}

	return constraint{
		source: "the current full hash belongs to a payload of a different release",
		about:  []string{"H", "V"}, kind: structural,
		holds: func(w *World) bool {
			switch {
			case w.otherRelease(made[w.currentHash()]):
				return false
			case w.Generation == GenerationB:
				return true
			case w.currentDeployed() && w.otherRelease(w.DV):
				return false
			}
			return !w.currentCompleted() || !w.otherRelease(w.S)
		},
	}
}

// otherRelease reports whether a version is known, and is not the requested one.
func (w *World) otherRelease(version string) bool { return version != "" && version != w.V }

// targetOfCompleted: a workload that has the completed payload, while neither
// release nor baseline moved, was last written for the present request.
func targetOfCompleted() constraint {
	return constraint{
		source: "the deployed and completed hashes are equal, and neither the release nor the rollout baseline has changed",
		about:  []string{"R", "WT"}, kind: circumstantial,
		holds: func(w *World) bool {
			if w.Baseline == "" || w.Target == "" {
				return true
			}

			settled := w.deployedCompleted() && !w.updating()
			return !settled || w.R == w.Target
		},
	}
}

// updating reads a current Updating* condition. A False that stands for a
// failed in-place upgrade is an update, too. A True says nothing when the same pass
// has recorded its target as completed: it writes its conditions first.
func updating(p *Pool, typ string) Answer {
	c, ok := p.Current(typ)
	switch {
	case !ok:
		return Unknown
	case c.True() && p.recorded(lastWord(c.Message)):
		return Unknown
	case c.True(), c.Reason == InPlaceFailed:
		return Yes
	case c.False():
		return No
	}
	return Unknown
}

// recorded reports whether a target of an update is that of the last completion.
func (p *Pool) recorded(target string) bool {
	return target != "" && slices.ContainsFunc([]Fact{
		p.Versions.Completed, p.Hashes.RolloutBaseline, p.Hashes.CompletedConfig,
	}, func(f Fact) bool { return f.Is(target) })
}

func versionConstraints(p *Pool) []constraint {
	c := constraint{about: []string{"V", "S"}, kind: stated}
	switch updating(p, UpdatingVersion) {
	case Yes:
		c.source = "condition UpdatingVersion is True"
		c.holds = (*World).versionPending
	case No:
		c.source = "condition UpdatingVersion is False"
		c.holds = func(w *World) bool { return !w.versionPending() }
	default:
		return nil
	}
	return []constraint{c}
}

// configConstraints read UpdatingConfig: a comparison of the rollout hash
// without version with its baseline, in generation A of the full hash without
// version, which says nothing when equal because it leaves the global
// configuration out.
func configConstraints(p *Pool) []constraint {
	c := constraint{about: []string{"Rw", "H"}, kind: stated}
	switch updating(p, UpdatingConfig) {
	case Yes:
		c.source = "condition UpdatingConfig is True"
		c.holds = func(w *World) bool {
			if !w.dualHash() {
				return !w.currentCompleted()
			}
			return w.migrating() || w.rolloutConfigChanged()
		}
	case No:
		c.source = "condition UpdatingConfig is False"
		c.holds = func(w *World) bool {
			return !w.dualHash() || !w.rolloutConfigChanged()
		}
	default:
		return nil
	}
	return []constraint{c}
}

// updateRuns reports whether current conditions say that an update runs.
func updateRuns(p *Pool) bool {
	return updating(p, UpdatingConfig) == Yes || upgradeRuns(p)
}

// noUpdateRuns reports whether current conditions rule an update out.
func noUpdateRuns(p *Pool) bool {
	return updating(p, UpdatingConfig) == No && updating(p, UpdatingVersion) == No
}

// upgradeRuns reads UpdatingVersion. If the input leaves that out, a release other than the completed
// one says the same, once the operator has seen the spec. Equal releases cannot stand for a False:
// the other conditions may be from the reconcile that completed an upgrade.
func upgradeRuns(p *Pool) bool {
	if _, present := p.Conditions.Get(UpdatingVersion); present {
		return updating(p, UpdatingVersion) == Yes
	}
	if _, seen := p.Current(UpdatingConfig); !seen || p.assumption(KeyVersion).Known {
		return false
	}

	requested := requestedVersion(p)
	completed := p.completedVersion()
	if !requested.Set() || !completed.Set() {
		return false
	}
	return requested.Value != completed.Value
}

// requestConstraints: a change was asked for while the completed payload is
// deployed, so the payload wanted now is another one. A baseline that absorbed a
// change during migration, and that change taken back afterwards, would be the
// exception; nothing tells it apart.
func requestConstraints(p *Pool) []constraint {
	if !updateRuns(p) {
		return nil
	}
	return []constraint{{
		source: "an update was requested while deployed equals completed",
		about:  []string{"H"}, kind: stated,
		holds: func(w *World) bool { return !w.deployedCompleted() || w.deployedDiffers() },
	}}
}

// driftConstraints read ConfigUpdatePending, which only dual-hash operators
// write and which is True only while nothing updates. Generation B compares
// the full hash with the completed one; generation C's code is not public, and may
// compare it with the deployed one. So only what holds for both is used.
func driftConstraints(p *Pool) []constraint {
	c, ok := p.Current(configUpdatePending)
	if !ok {
		return nil
	}
	if c.True() {
		return []constraint{{
			source: "condition ConfigUpdatePending is True", about: []string{"H", "V", "Rw"}, kind: stated, holds: driftReported,
		}}
	}

	if !c.False() || !noUpdateRuns(p) {
		return nil
	}

	return []constraint{{
		source: "nothing is updating and condition ConfigUpdatePending is False",
		about:  []string{"H"}, kind: stated, holds: noDriftReported,
	}}
}

func driftReported(w *World) bool {
	if !w.dualHash() {
		return true
	}

	drifts := w.deployedDiffers() || !w.currentCompleted()
	return drifts && !w.updating()
}

func noDriftReported(w *World) bool {
	if !w.dualHash() {
		return true
	}
	return !w.completedDiffers() || w.currentDeployed()
}
