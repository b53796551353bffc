package machinepool

import (
	"encoding/base64"
	"slices"

	"github.com/zclconf/go-cty/cty"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/contract"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/internal/trial"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// bootstrapChoice is a bootstrap format with a Kubernetes release. The contract lets a module reject
// formats and releases, so the rules examine it with a choice that it accepts.
type bootstrapChoice struct {
	format  string
	release release
}

func (c bootstrapChoice) inputs() inputs {
	payload := samplePayload()
	if c.format == ignitionFormat {
		payload = ignitionPayload()
	}
	return inputs{
		contract.BootstrapFormat: cty.StringVal(c.format),
		contract.BootstrapData:   payload,
		contract.Version:         cty.StringVal(c.release.String()),
	}
}

func ignitionPayload() cty.Value {
	return cty.StringVal(base64.StdEncoding.EncodeToString([]byte(ignitionSample)))
}

func (in *Input) acceptedChoice() bootstrapChoice {
	if in.cachedChoice == nil {
		choice := in.findAcceptedChoice()
		in.cachedChoice = &choice
	}
	return *in.cachedChoice
}

// findAcceptedChoice evaluates the module with one choice after another, and returns the first that the
// fewest validations and preconditions reject. For most modules that is cloud-config with the preferred
// release. A module with
//
//	condition = var.bootstrap_format == "ignition"
//
// would fail every evaluation with that, and so could not be checked at all.
func (in *Input) findAcceptedChoice() bootstrapChoice {
	preferred := bootstrapChoice{format: cloudConfigFormat, release: in.preferredRelease()}
	// The zones of the module's cloud are not known yet, because the data-flow analysis that finds the
	// cloud needs this result.
	samples := sampleValues{bootstrapChoice: preferred, zones: numberedZones, poolZoneCount: typicalZoneCount}
	cloud := *runningCloud(typicalReplicas, typicalReplicas, samples.poolZones())
	base := trial.New(in.Module, in.Contract).Start(samples.typicalInputs(in.Module), cloud)

	best := preferred
	fewest := len(choiceRejections(base))
	if fewest == 0 {
		return best
	}

	releases := in.releasesToTry(preferred.release)
	for _, format := range bootstrapFormats {
		var rejections []trial.Failure
		for _, r := range releases {
			choice := bootstrapChoice{format: format, release: r}
			run := base.With(choice.inputs(), cloud)
			mayPass := func(f trial.Failure) bool { return !run.CertainlyRepeats(f) }
			if len(rejections) > 0 && !slices.ContainsFunc(rejections, mayPass) {
				continue // There are hundreds of releases, and evaluating the whole module for each takes seconds.
			}
			rejections = choiceRejections(run)
			if run.Exhausted() {
				return best // The evaluator has reached its limit of steps.
			}
			if len(rejections) < fewest {
				best = choice
				fewest = len(rejections)
			}
			if fewest == 0 {
				return best
			}
			if !slices.ContainsFunc(rejections, func(f trial.Failure) bool { return run.DependsOn(f, contract.Version) }) {
				break // Another release cannot help with this format.
			}
		}
	}
	return best
}

// choiceRejections returns the false conditions of a run that are about the format or the release.
func choiceRejections(run *trial.Run) []trial.Failure {
	return lists.Filter(run.Failures(), func(f trial.Failure) bool {
		if f.Cause != trial.ConditionFalse {
			return false
		}
		if run.DependsOn(f, contract.BootstrapFormat) || run.DependsOn(f, contract.BootstrapData) {
			// If the condition also reads a variable of the user or an output of the cluster, other
			// values of those may allow the format.
			return !f.DependsOnUserVariables() && !run.ReadsClusterOutputs(f)
		}
		return run.DependsOn(f, contract.Version)
	})
}

// acceptedZoneCount returns how many failure domains the typical pool gets. That is two, unless the module
// rejects two and accepts one or three. A module for a zonal group may have:
//
//	condition = length(var.failure_domains) <= 1
func (set *scenarioSet) acceptedZoneCount() int {
	for _, count := range []int{typicalZoneCount, 1, len(set.zones)} {
		zones := set.zones[:count]
		run := set.baseRun.With(inputs{failureDomains: trial.StringList(zones...)}, *runningCloud(typicalReplicas, typicalReplicas, zones))
		rejectsZones := func(f trial.Failure) bool { return f.Cause == trial.ConditionFalse && run.DependsOn(f, failureDomains) }
		if !slices.ContainsFunc(run.Failures(), rejectsZones) {
			return count
		}
	}
	return typicalZoneCount
}
