package rules

import (
	"iter"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/internal/compare"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// Rule is one rule about a change.
type Rule = model.Rule[*compare.Change]

// All lists the rules in the order of the documentation.
func All() []Rule {
	return []Rule{
		refused,
		generatedRefused,
		mayBeRefused,
		applyOrder,
		unknownField,
		unknownKind,
		templateEdited,
		editIgnored,
		sameContent,
		versionLowered,
		versionWithoutImage,
		plainSkew,
		stuckRollout,
		cannotScale,
		minorSkipped,
		raisedTogether,
		ownedByTopology,
		allPoolsAtOnce,
		losesData,
		evictingTaint,
		onDelete,
		whilePaused,
		selectorChanged,
		replicasReset,
		defaultKept,
		definedTwice,
		healthyRemediated,
		selectorOverwritten,
		argumentOrder,
		removedFlag,
		refusedValue,
		unknownArgument,
		invalidPatch,
		imageVersion,
		noImageForVersion,
		cannotJoin,
		kubernetesTooOld,
		controllerTooOld,
		unsupportedVersion,
		noRoom,
		missingSecret,
	}
}

// poolCheck is the body of a rule about one pool.
type poolCheck func(change *compare.Change, p compare.Pool, out *model.Sink)

// eachPool checks the pools that have a verdict of their own.
func eachPool(check poolCheck) func(*compare.Change, *model.Sink) {
	return each((*compare.Change).Pools, check)
}

// eachStandalonePool checks the pools that no topology generates.
func eachStandalonePool(check poolCheck) func(*compare.Change, *model.Sink) {
	return each((*compare.Change).StandalonePools, check)
}

// eachAffectedPool checks every pool whose new machines the change can affect.
func eachAffectedPool(check poolCheck) func(*compare.Change, *model.Sink) {
	return each((*compare.Change).AffectedPools, check)
}

func each(pools func(*compare.Change) iter.Seq[compare.Pool], check poolCheck) func(*compare.Change, *model.Sink) {
	return func(change *compare.Change, out *model.Sink) {
		for p := range pools(change) {
			check(change, p, out)
		}
	}
}

// oncePerSpec caches the result of read for each machine spec. The pools of a fleet share a few specs,
// so a rule is then as fast for many Clusters as for one.
func oncePerSpec[T any](read func(*compare.MachineSpec) T) func(*compare.MachineSpec) T {
	known := map[*compare.MachineSpec]T{}
	return func(spec *compare.MachineSpec) T {
		found, ok := known[spec]
		if !ok {
			found = read(spec)
			known[spec] = found
		}
		return found
	}
}

func withAdvice(f model.Finding, advice string) model.Finding {
	f.Fix = &model.Fix{Description: advice}
	return f
}
