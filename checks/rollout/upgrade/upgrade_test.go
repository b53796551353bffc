package upgrade

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/topology"
)

func TestDecide(t *testing.T) {
	version := rollout.Cause{Path: "spec.topology.version", From: "v1.31.4", To: "v1.33.0"}
	image := rollout.Cause{Path: "spec.topology.variables[0].value", From: "a", To: "b"}
	follows := topology.Owner{Rolls: true, Field: version.Path, From: version.From, To: version.To}
	for _, v := range []struct {
		name    string
		owner   topology.Owner
		outcome topology.Outcome
		before  rollout.Answer
		because []rollout.Cause
		want    rollout.Answer
		how     string
		byImage bool
		empty   bool
	}{
		{name: "the version decides where the template is unknown", owner: follows, before: rollout.Unknown, want: rollout.Yes, how: rollout.Replace, because: []rollout.Cause{version}},
		{name: "both", owner: follows, before: rollout.Yes, because: []rollout.Cause{version, image}, want: rollout.Yes, how: rollout.Replace},
		{name: "people replace the machines", owner: topology.Owner{Rolls: true, Manual: true, Field: version.Path}, before: rollout.No, want: rollout.Yes, how: rollout.OnDelete},
		{name: "refused", owner: follows, outcome: topology.Outcome{Refused: true}, before: rollout.Yes, because: []rollout.Cause{image}, want: rollout.Refused},
		{name: "accepted, and the workers are left behind", owner: follows, outcome: topology.Outcome{Refused: true, Stuck: "..."}, before: rollout.Unknown, want: rollout.Yes, how: rollout.Replace},
		{name: "left behind", outcome: topology.Outcome{Refused: true, Stuck: "..."}, before: rollout.Unknown, want: rollout.Refused},
		{name: "no version is sure", outcome: topology.Outcome{Undecided: "..."}, before: rollout.Yes, because: []rollout.Cause{version}, want: rollout.Unknown},
		{name: "the template rolls in any case", outcome: topology.Outcome{Undecided: "..."}, before: rollout.Yes, because: []rollout.Cause{version, image}, want: rollout.Yes},
		{name: "instances keep their image", owner: follows, byImage: true, before: rollout.No, want: rollout.No},
		{name: "nothing about versions", before: rollout.No, want: rollout.No},
		{name: "no machine is there", owner: follows, empty: true, before: rollout.Unknown, want: rollout.No},
	} {
		t.Run(v.name, func(t *testing.T) {
			r := rollout.Rollout{Rolls: v.before, Because: v.because, ByImage: v.byImage}
			if v.empty {
				r.Machines = new(int)
			}
			for range 2 { // a report asks again after its last finding
				Judged{Outcome: v.outcome}.plannedUpgrade(v.owner).ApplyTo(&r)
				assert.Equal(t, v.want, r.Rolls)
				assert.Equal(t, v.how, r.How)
				if v.because != nil {
					assert.Equal(t, v.because, r.Because)
				}
			}
		})
	}
}
