package evaluate

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/gate"
)

func TestWindowsOfSeveralApprovals(t *testing.T) {
	var (
		open     = gate.Approval{Reason: "agreed"}
		waiting  = gate.Approval{Problem: "the window opens later", Opens: time.Date(2040, 3, 2, 0, 0, 0, 0, time.UTC)}
		outdated = gate.Approval{Problem: "the input changed"}
		none     gate.Approval
	)
	for name, tc := range map[string]struct{ narrow, wide, wantEither, wantBoth gate.Approval }{
		"the narrow one waits":        {narrow: waiting, wide: open, wantEither: waiting, wantBoth: waiting},
		"the wide one waits":          {narrow: open, wide: waiting, wantEither: open, wantBoth: waiting},
		"only the narrow one matches": {narrow: waiting, wide: outdated, wantEither: waiting, wantBoth: none},
		"only the wide one matches":   {narrow: outdated, wide: waiting, wantEither: waiting, wantBoth: none},
		"neither matches":             {narrow: outdated, wide: none, wantEither: outdated, wantBoth: none},
	} {
		t.Run(name, func(t *testing.T) {
			narrow, wide := func(string) gate.Approval { return tc.narrow }, func(string) gate.Approval { return tc.wide }
			assert.Equal(t, tc.wantEither, firstApproval("pool", narrow, wide))
			assert.Equal(t, tc.wantBoth, approvalOfAll([]gate.Approval{tc.narrow, tc.wide}, func(a gate.Approval) gate.Approval { return a }))
		})
	}
}
