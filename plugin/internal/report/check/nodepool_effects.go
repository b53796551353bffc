package check

import (
	"cmp"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wording"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/verdict"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/document"
)

// nodePoolEffects has the reasons of each affected NodePool. Its rollout.Rollout has only the first that rolls
// nodes, but an approval accepts them all:
//
//	cause: spec.release.image: version 4.19.5 -> 4.19.7
//	cause: spec.platform.aws.instanceType m5.large -> t3.micro, which changes the machine template
//	also: spec.nodeDrainTimeout changes, which does not roll nodes
type nodePoolEffects map[poolKey][]wording.Effect

func nodePoolEffectsOf(pools []verdict.Pool) nodePoolEffects {
	effects := nodePoolEffects{}
	for _, p := range pools {
		if p.IsNodePool() && !noneAffected(*p.Rollout) {
			key := keyOfPool(p.Rollout)
			effects[key] = append(effects[key], p.NodePool().Effects...)
		}
	}
	return effects
}

func (e nodePoolEffects) of(r rollout.Rollout) []wording.Effect { return e[keyOfPool(&r)] }

// causesAmong returns the effects for which a NodePool rolls, or may roll. A deletion outweighs any edit.
func causesAmong(effects []wording.Effect, r rollout.Rollout) (causes, others []wording.Effect) {
	for _, e := range effects {
		if e.IsCause || e.MayRoll && AnswerOf(r) != Deleted {
			causes = append(causes, e)
		} else {
			others = append(others, e)
		}
	}
	if len(causes) == 0 { // No single reason decides, so they explain the verdict together.
		return others, nil
	}
	return causes, others
}

// nodePoolFacts returns a line for each effect. A cause without an edit gets the position of the pool's finding.
func nodePoolFacts(c document.Context, r rollout.Rollout, effects []wording.Effect, ofFinding model.Position) (causes, remarks []Fact) {
	facts := func(some []wording.Effect, fallback model.Position) []Fact {
		return lists.Map(some, func(e wording.Effect) Fact {
			at := fallback
			if len(e.Edits) > 0 {
				at = cmp.Or(e.Edits[0].Position, fallback)
			}
			f := newFact(c, e.String(), at)
			f.Edits = e.Edits
			return f
		})
	}
	rolling, others := causesAmong(effects, r)
	return facts(rolling, ofFinding), facts(others, model.Position{})
}
