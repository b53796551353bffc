package nodepool

// outcomeWhileStopped applies while reconciles stop before they write Secrets. Only the janitor and the
// ignition server still act.
func (sp secretPredictor) outcomeWhileStopped(s secretRef, w *possibleWorld) secretOutcome {
	switch {
	case !sp.exists(s, w):
		return sp.outcomeIfAbsentWhileStopped(s, w)
	case s.hasExpiry():
		return sp.outcomeOfExpiringToken(s)
	case mayHaveUnreadExpiry(s, w):
		return unreadExpiryOutcome
	case sp.stop.Step.StopsJanitor():
		return secretOutcome{Fate: Kept, because: "this Secret is neither refreshed nor cleaned up while " + sp.stop.Message}
	case sp.pool.silentStop.Step.StopsJanitor(): // the janitor fails at a later error, such as a missing trust bundle
		return secretOutcome{Fate: Kept, because: "this Secret is neither refreshed nor cleaned up while " + sp.pool.silentStop.Message}
	case !w.Janitor:
		return sp.outcomeWithoutJanitor(s, w)
	}
	return sp.outcomeWithJanitor(s, w)
}

// outcomeIfAbsentWhileStopped handles a Secret that the input lacks, and that no reconcile will create.
func (sp secretPredictor) outcomeIfAbsentWhileStopped(s secretRef, w *possibleWorld) secretOutcome {
	if s.hasHash(w.DeployedHash) || s.hasHash(w.Effective) {
		return secretOutcome{Fate: Missing, because: "this Secret is needed, but is not created while " + sp.stop.Message}
	}
	return sp.outcomeIfAbsent(s, w)
}
