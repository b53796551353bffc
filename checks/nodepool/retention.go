package nodepool

import "slices"

// unattended is the fate where the janitor does not work.
func (j judge) unattended(s slot, w *possibility) fate {
	switch {
	case s.of(w.deployedHash()):
		return j.deployed(w)
	case j.inUse(s):
		return fate{Kept, "", "a Machine or MachineSet references it, and secret cleanup does not run on this platform"}
	case accepted(s, w):
		return fate{Kept, "", "it belongs to a recorded hash, and secret cleanup does not run on this platform"}
	}
	return fate{Leftover, "", "it is unused, but stays forever because secret cleanup does not run on this platform"}
}

// janitor is the fate where the janitor works: it accepts the recorded hashes
// and retires everything else at the secret's next event.
func (j judge) janitor(s slot, w *possibility) fate {
	switch {
	case s.of(w.deployedHash()) && accepted(s, w):
		return j.deployed(w)
	case accepted(s, w):
		return fate{Kept, "", "secret cleanup keeps this hash"}
	case s.role == TokenSecret:
		return fate{Expiring, "", "its hash is not in use: secret cleanup sets it to expire in 2 h when it next runs"}
	}
	return fate{Deleted, "", "its hash is not in use: secret cleanup deletes it when it next runs"}
}

// accepted reports whether the hash is one that the operator recognises: the
// wanted one, in dual-hash generations also the completed and deployed ones.
func accepted(s slot, w *possibility) bool {
	if s.of(w.currentHash()) {
		return true
	}

	recorded := s.of(w.completedHash()) || s.of(w.deployedHash())
	return recorded && w.dualHash()
}

// inUse reports whether the workload, a revision with replicas or a machine
// names the secret; a token counts for machines that have not joined yet.
func (j judge) inUse(s slot) bool {
	name := SecretName(UserDataSecret, j.Name, s.hash)
	for _, m := range j.Machines {
		needsIt := s.role == UserDataSecret || m.Node == ""
		if m.Reference == name && needsIt {
			return true
		}
	}
	return slices.ContainsFunc(j.Revisions, func(r *Workload) bool { return r.Reference == name && r.inUse() })
}

// inUse reports whether a revision has or wants replicas.
func (w *Workload) inUse() bool {
	positive := func(n *int) bool { return n != nil && *n > 0 }
	return positive(w.Counters.Desired) || positive(w.Counters.Total)
}
