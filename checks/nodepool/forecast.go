package nodepool

import "slices"

// Edit is what a change asks of a pool, by what it does to the operator's hashes.
type Edit struct {
	// Version is the new release, "" when it stays.
	Version string
	// Config: something that nodes get by request is another one. Management: only
	// content of the operator's side is. Template: the machine template is. Resume:
	// a pause ends, and what waited behind it goes on.
	Config, Management, Template, Resume bool
}

// Forecast is a change played through the operator's passes.
type Forecast struct {
	From   State          `json:"from"`
	Passes []ForecastPass `json:"passes"`
	// NextEdit says when another edit does not disturb this one, "" when that cannot
	// be told.
	NextEdit string `json:"nextEdit,omitempty"`
}

// ForecastPass is a pass that does something, or the wait for one.
type ForecastPass struct {
	State State    `json:"state"`
	Does  []string `json:"does"`
}

// Forecast plays an edit through the decision table, starting from each world that
// the evidence about an explained pool admits. Passes are told as far as all worlds
// agree; nil when nothing can be said or nothing is asked.
func (p *Pool) Forecast(e Edit) *Forecast {
	if p.Ended() || !p.Automated {
		return nil
	}
	if p.Object.Rendered() || e == (Edit{}) {
		return nil
	}

	var all []*Forecast
	for _, w := range p.narrow(p.Evidence).possible {
		for _, edited := range w.World.edited(e) {
			all = append(all, p.play(edited, e))
		}
	}

	if len(all) == 0 {
		return nil
	}
	return agreed(all)
}

// edited are the worlds after an edit. New hashes have no name yet. While a rollout
// runs, the edit may as well take the earlier one back, with or without other content
// of the operator's side.
func (w World) edited(e Edit) []World {
	running := w.rolloutInProgress() || w.rolloutConfigChanged()
	requested := e.Version != "" || e.Config

	if e.Version != "" {
		w.V = e.Version
	}
	if requested || e.Management {
		w.H = fresh("new")
	}
	if requested {
		w.R = fresh("new")
	}

	reverted := w
	if e.Config {
		w.Rw = fresh("new")
	}

	supersedes := running && requested
	hasCompletedRelease := w.completedHash() != "" && !w.versionPending()
	if !supersedes || !hasCompletedRelease {
		return []World{w}
	}

	if e.Config && w.Baseline != "" {
		reverted.Rw = w.Baseline
	}

	revertedWithoutDrift := reverted
	revertedWithoutDrift.H = w.completedHash()
	return []World{w, reverted, revertedWithoutDrift}
}

// agreed keeps what all have in common, pass by pass. Where their states part, it
// names those that the pool can be in then; nil when that is at once.
func agreed(all []*Forecast) *Forecast {
	out := &Forecast{From: all[0].From, NextEdit: all[0].NextEdit}
	for i := range all[0].Passes {
		common := all[0].Passes[i]
		states := []State{}
		for _, f := range all {
			if i >= len(f.Passes) {
				continue
			}
			if s := f.Passes[i].State; !slices.Contains(states, s) {
				states = append(states, s)
			}
			common.Does = slices.DeleteFunc(slices.Clone(common.Does), func(text string) bool { return !slices.Contains(f.Passes[i].Does, text) })
		}

		if len(states) > 1 || len(common.Does) == 0 {
			slices.Sort(states)
			common = ForecastPass{State: Undetermined, Does: []string{"the outcome depends on information that the base lacks: " + JoinStates(states)}}
			out.NextEdit = ""
		}

		if out.Passes = append(out.Passes, common); common.State == Undetermined {
			break
		}
	}

	if out.Passes[0].State == Undetermined {
		return nil
	}
	return out
}
