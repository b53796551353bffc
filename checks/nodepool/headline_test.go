package nodepool

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestRolloutSentence(t *testing.T) {
	none := Gates{Version: No, Config: No, Revert: No, PlatformTemplate: No}
	config, template := none, none
	config.Config, template.PlatformTemplate = Yes, Yes
	for name, c := range map[string]struct {
		state            State
		outdated, exists Answer
		completed        string
		gates            Gates
		want             string
	}{
		"asked for":             {WillRoll, Yes, Yes, "c", config, "A change was requested"},
		"taken back":            {WillRoll, No, Yes, "c", config, "A change was reverted"},
		"of two hashes":         {NewRollout, No, Yes, "c", config, "A change was requested"},
		"template":              {WillRoll, No, Yes, "c", template, "The machine template changes"},
		"workload gone":         {WillRoll, Yes, No, "c", config, "MachineDeployment/ is missing"},
		"workload never there":  {WillRoll, Yes, No, "", config, "A change was requested"},
		"workload of two gone":  {NewRollout, Yes, No, "c", config, "A change was requested"},
		"workload may be there": {WillRoll, Yes, Unknown, "c", config, "A change was requested"},
		"another release":       {Rolling, Yes, Yes, "c", none, "rolling to payload h of release 4.19.0."},
	} {
		p := &Pool{ManagesMachines: true}
		p.State, p.Outdated, p.WorkloadExists, p.Gates, p.EffectiveHash = c.state, c.outdated, c.exists, c.gates, "h"
		p.Hashes.Completed, p.Hashes.Deployed = knownFact(c.completed, ""), knownFact("d", "")
		p.Versions = Versions{Requested: knownFact("4.19.0", ""), Completed: knownFact("4.18.5", "")}
		assert.Contains(t, p.rolloutSentence(), c.want, name)
	}
}

func TestUndeterminedSentenceBeginsWithWhatIsSeen(t *testing.T) {
	p := &Pool{}
	p.Candidates = []State{NewRollout, Rolling}
	assert.Equal(t, "The pool's Secrets are in one of 2 states: NewRollout, Rolling.", p.undeterminedSentence())
	p.Rollout.Active = Yes
	assert.Equal(t, "The pool's Secrets are in one of 2 states: NewRollout, Rolling.", p.undeterminedSentence(), "the assessment says that it rolls")
	p.Versions = Versions{Requested: knownFact("4.19.0", ""), Completed: knownFact("4.18.5", "")}
	assert.Contains(t, p.undeterminedSentence(), "Release 4.19.0 was requested to replace 4.18.5. The pool's Secrets")
}

func TestKindOfChange(t *testing.T) {
	for _, v := range []struct {
		version, config, revert Answer
		release, want           string
	}{
		{Yes, Yes, No, "4.19.0", " (release 4.19.0)"},
		{Yes, Yes, No, "", ""},
		{No, Yes, No, "4.19.0", " (configuration)"},
		{No, No, Yes, "", " (an earlier change was reverted)"},
		{Yes, No, Yes, "", ""},
		{No, No, No, "4.19.0", ""},
	} {
		p := &Pool{}
		p.Gates = Gates{Version: v.version, Config: v.config, Revert: v.revert}
		if v.release != "" {
			p.Versions.Requested = knownFact(v.release, "")
		}
		assert.Equal(t, v.want, p.changeText(), "%v", v)
	}
}

func TestSettledSentence(t *testing.T) {
	for exists, want := range map[Answer]string{Yes: "Nothing is pending", No: "but MachineDeployment/ is missing"} {
		p := &Pool{ManagesMachines: true}
		p.WorkloadExists = exists
		assert.Contains(t, p.steadySentence(), want)
	}
}

func TestWhyNothingIsOutdated(t *testing.T) {
	assert.Contains(t, (&Pool{}).explainOutdated(No, nil), "no new release, configuration")
	assert.Contains(t, (&Pool{}).explainOutdated(Yes, []*possibleWorld{{World: World{Generation: GenerationC, RequestedVersion: "a"}}}), "requested version")
}

func TestWhetherMachinesRoll(t *testing.T) {
	for active, want := range map[Answer]Answer{Yes: Yes, No: No, Unknown: Unknown} {
		p := &Pool{}
		p.State, p.Rollout.Active = Settled, active
		p.Gates = uniformGates(No)
		assert.Equal(t, want, p.Rolls())
	}
}
