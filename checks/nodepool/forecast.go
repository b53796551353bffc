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

// Forecast simulates an edit of an explained pool in every possible World (combination of values for
// the operator's unknown inputs), and returns the reconciles on which all agree. It returns nil if the
// edit is empty or nothing can be predicted.
func (p *Pool) Forecast(e Edit) *Forecast {
	if p.Ended() || !p.Automated {
		return nil
	}
	if p.Object.Rendered() || e == (Edit{}) {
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
	newHash := placeholder("new")
	userRequested := e.Version != "" || e.Config
	edited := w
	if e.Version != "" {
		edited.set(inputRequestedVersion, e.Version)
	}
	if userRequested || e.Management {
		edited.set(inputCurrentHash, newHash)
	}
	if userRequested {
		edited.set(inputRolloutHash, newHash)
	}
	if e.Config {
		edited.set(inputRolloutConfig, newHash)
	}

	rolloutUnderWay := w.rolloutInProgress() || w.rolloutConfigChanged()
	asksForCompletedRelease := edited.completedHash() != "" && !edited.versionNotCompleted()
	if mayRevert := rolloutUnderWay && userRequested && asksForCompletedRelease; !mayRevert {
		return []World{edited}
	}
	reverted := edited
	if e.Config {
		reverted.set(inputRolloutConfig, cmp.Or(w.Baseline, w.rolloutConfig()))
	}
	revertedToCompletedPayload := reverted
	revertedToCompletedPayload.set(inputCurrentHash, w.completedHash())
	return []World{edited, reverted, revertedToCompletedPayload}
}

// commonForecast returns the reconciles and actions that all forecasts share. At the first disagreement
// it ends with an Undetermined pass that names the possible states. It returns nil if they disagree
// from the start.
func commonForecast(all []*Forecast) *Forecast {
	out := &Forecast{From: all[0].From, NextEdit: all[0].NextEdit}
	for i := range all[0].Passes {
		common := all[0].Passes[i]
		var states []State
		states, common.Does = comparePasses(all, i)
		if len(states) > 1 || len(common.Does) == 0 {
			slices.Sort(states)
			common = ForecastPass{State: Undetermined, Does: []string{"the objects before the change do not show what happens; the possible states of the pool's Secrets are " + JoinStates(states)}}
			out.NextEdit = ""
		}

		out.Passes = append(out.Passes, common)
		if common.State == Undetermined {
			break
		}
	}

	if out.Passes[0].State == Undetermined {
		return nil
	}
	return out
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
