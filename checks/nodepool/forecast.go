package nodepool

import (
	"cmp"
	"slices"
)

// Edit describes a change to a NodePool by its effect on the operator's hashes.
type Edit struct {
	// Version is the new release, or "" if the release does not change.
	Version string
	// Config is true if configuration that users request changes, Management if only content that the
	// operator adds changes, and Template if the machine template changes. Resume is true if a pause
	// ends.
	Config, Management, Template, Resume bool
}

// Forecast is the sequence of reconciles (passes) by which the operator would apply a change.
type Forecast struct {
	From   State          `json:"from"`
	Passes []ForecastPass `json:"passes"`
	// NextEdit says when another edit can be made without disturbing this one. It is empty if that is
	// unknown.
	NextEdit string `json:"nextEdit,omitempty"`
}

// ForecastPass is one reconcile, or the wait for one. Does describes its actions.
type ForecastPass struct {
	State State    `json:"state"`
	Does  []string `json:"does"`
}

// Forecast predicts the reconciles with which the HyperShift operator would apply an edit. The operator decides
// by comparing hashes, some of which no object shows. A World is one guess at all of them. So the edit is
// simulated in every World that fits the objects, and the result has the reconciles on which all agree.
// It is nil if the edit is empty or nothing can be predicted.
func (p *Pool) Forecast(e Edit) *Forecast {
	if p.IsDeletingOrUnsupported() || !p.ManagesMachines {
		return nil
	}
	if p.Object.Rendered() || e == (Edit{}) { // a rendered manifest has no status to start from
		return nil
	}

	var all []*Forecast
	for _, w := range p.narrowWorlds(p.Evidence).possible {
		for _, edited := range w.World.afterEdit(e) {
			all = append(all, p.simulate(edited, e))
		}
	}

	if len(all) == 0 {
		return nil
	}
	return commonForecast(all)
}

// afterEdit returns the worlds that can result from an edit. The hashes after the edit are unknown, so
// a placeholder stands for them. During a rollout from configuration X to Y, there are three results:
//
//   - The edit asks for a third configuration.
//   - It returns to X, but the operator's own content has changed since, so the payload is still new.
//   - It returns to X, and to the payload that the nodes had.
func (w World) afterEdit(e Edit) []World {
	edited := w.withNewHashes(e)

	// The edit can return to X only if the pool has left X, and if it asks for the release of X.
	hasLeftCompletedState := w.rolloutInProgress() || w.configChangedSinceCompletion()
	asksForCompletedRelease := edited.CompletedHash != "" && edited.RequestedVersion == edited.CompletedVersion
	mayRevert := hasLeftCompletedState && e.isUserRequest() && asksForCompletedRelease
	if !mayRevert {
		return []World{edited}
	}

	reverted := edited
	if e.Config {
		completedConfigHash := w.Baseline // the hash of X, if the operator has recorded it
		reverted.set(inputRequestedConfigHash, cmp.Or(completedConfigHash, w.RequestedConfigHash))
	}
	revertedToCompletedPayload := reverted
	revertedToCompletedPayload.set(inputCurrentHash, w.CompletedHash)
	return []World{edited, reverted, revertedToCompletedPayload}
}

// withNewHashes returns a copy of w in which each hash that covers the edit has a new value.
func (w World) withNewHashes(e Edit) World {
	newHash := placeholder("new")
	if e.Version != "" {
		w.set(inputRequestedVersion, e.Version)
	}
	if e.isUserRequest() || e.Management {
		w.set(inputCurrentHash, newHash) // covers the whole ignition payload
	}
	if e.isUserRequest() {
		w.set(inputRolloutHash, newHash) // covers the release and the user's configuration
	}
	if e.Config {
		w.set(inputRequestedConfigHash, newHash) // covers only the user's configuration
	}
	return w
}

func (e Edit) isUserRequest() bool { return e.Version != "" || e.Config }

// commonForecast returns the reconciles and actions that all forecasts share. At the first disagreement
// it ends with an Undetermined pass that names the possible states. It returns nil if they disagree
// from the start.
func commonForecast(all []*Forecast) *Forecast {
	first := all[0]
	var agreed []ForecastPass
	for i, pass := range first.Passes {
		states, sharedActions := comparePasses(all, i)
		if len(states) == 1 && len(sharedActions) > 0 {
			agreed = append(agreed, ForecastPass{State: pass.State, Does: sharedActions})
			continue
		}
		if len(agreed) == 0 {
			return nil
		}
		return &Forecast{From: first.From, Passes: append(agreed, undeterminedPass(states))}
	}
	return &Forecast{From: first.From, Passes: agreed, NextEdit: first.NextEdit}
}

func undeterminedPass(states []State) ForecastPass {
	slices.Sort(states)
	return ForecastPass{State: Undetermined, Does: []string{"the objects before the change do not show what happens; the possible states of the pool's Secrets are " + JoinStates(states)}}
}

// comparePasses returns the states that the forecasts have in pass i, and the actions that they all take.
func comparePasses(all []*Forecast, i int) (states []State, sharedActions []string) {
	sharedActions = slices.Clone(all[0].Passes[i].Does)
	for _, f := range all {
		if i >= len(f.Passes) {
			continue
		}
		pass := f.Passes[i]
		if !slices.Contains(states, pass.State) {
			states = append(states, pass.State)
		}
		sharedActions = slices.DeleteFunc(sharedActions, func(action string) bool { return !slices.Contains(pass.Does, action) })
	}
	return states, sharedActions
}
