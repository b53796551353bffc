package topology

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
)

func TestTheDraftImplementation(t *testing.T) {
	const current, older = "v1.32.1", "v1.31.4"
	at := func(pools ...string) exampleCluster { return cluster(current, pools...) }
	unsafe := func(pools ...string) exampleCluster {
		return at(pools...).withAnnotations(skipVersionAnnotation + `: ""`)
	}
	const behind, level, deferred = "md-0@" + older, "md-0@" + current, "md-0+" + wellknown.DeferUpgradeAnnotation
	const gate = "pin/feature-gate"

	for name, v := range map[string]struct {
		from, to exampleCluster
		// lagging are the pools that run the older version.
		lagging        string
		gateOff        bool
		refusal, rolls string
	}{
		"a deferred pool is pinned":  {from: at(deferred), to: at(behind), lagging: "md-0", refusal: notStableID},
		"another pinned pool rolls":  {from: at(behind, "md-1@"+current), to: at(level, "md-1@"+current), lagging: "md-0 md-1", refusal: notStableID},
		"two pins are raised":        {from: at(behind, "md-1@"+older), to: at(level, "md-1@"+current), lagging: "md-0 md-1", rolls: "md-0 md-1"},
		"an unpin beside a deferral": {from: at(level, "md-1+"+wellknown.DeferUpgradeAnnotation), to: at("md-0", "md-1+"+wellknown.DeferUpgradeAnnotation), lagging: "md-1"},
		"an early unpin":             {from: at(behind), to: at("md-0"), lagging: "md-0", refusal: unpinMismatchID},

		"unchecked stability":   {from: at(deferred), to: unsafe(level), lagging: "md-0", rolls: "md-0"},
		"unchecked decrease":    {from: at(level), to: unsafe(behind), rolls: "md-0"},
		"unchecked first pin":   {from: at("md-0"), to: unsafe(behind), rolls: "md-0"},
		"unchecked unpin":       {from: at(behind), to: unsafe("md-0"), lagging: "md-0", rolls: "md-0"},
		"the ceiling stays":     {from: at(level), to: unsafe("md-0@v1.32.2"), refusal: "pin/above-control-plane"},
		"the skew policy stays": {from: at(level), to: unsafe("md-0@v1.28.0"), refusal: "pin/skew"},

		"gate off, no update":      {gateOff: true, from: at(behind), to: at(behind), lagging: "md-0"},
		"gate off, another pool":   {gateOff: true, from: at(level), to: at(level, "md-1"), refusal: gate},
		"gate off, an annotation":  {gateOff: true, from: at(level), to: at(level).withAnnotations("team: a"), refusal: gate},
		"gate off, an early unpin": {gateOff: true, from: at(behind), to: at("md-0"), lagging: "md-0", rolls: "md-0"},
	} {
		t.Run(name, func(t *testing.T) {
			base := []string{v.from.stored(), controlPlaneYAML(current, current)}
			for _, pool := range []string{"md-0", "md-1"} {
				running := current
				if strings.Contains(v.lagging, pool) {
					running = older
				}
				base = append(base, workerYAML(pool, running))
			}
			c, got := evaluate(t, Settings{Profile: DraftImpl, Gates: Gates{PinningGate: !v.gateOff}}, []string{v.to.manifest()}, base...)

			var refusals []string
			for _, f := range got.Findings {
				assert.False(t, f.Rule == "pin/preflight-blocks-scale" && f.Subject == "MachineDeployment/md-0", f.Message)
				if f.Severity == model.Error {
					refusals = append(refusals, f.Rule)
				}
			}
			assert.Equal(t, v.refusal, strings.Join(refusals, " "))
			if !got.Refused {
				assert.Equal(t, v.rolls, strings.Join(rolled(c), " "))
			}
		})
	}
}
