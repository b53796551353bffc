package gate

import (
	"fmt"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

var tooMany = Rule{Meta: model.Meta{
	ID: "rollout/too-many", Severity: model.Error, Assumes: model.AssumesNothing,
	Title:  "More machines would roll than is allowed",
	Why:    "--max-machines limits how many machines one change may replace, even if the change is approved. Pools that may roll count too, and a pool of unknown size is assumed to have as many machines as its autoscaler allows. A small edit of a shared template or ClusterClass can roll many pools.",
	Fix:    "Split the change into smaller changes, or raise --max-machines for this change.",
	Source: ruleSource,
	Fails:  example("--max-machines 3", "v1.32.4", ""),
	Passes: example("--max-machines 4", "v1.32.4", ""),
}, Check: func(in *Input, out *model.Sink) {
	if in.MaxMachines == nil {
		return
	}

	if certain := in.certainCount(); certain.machines > *in.MaxMachines {
		in.reportCertainExcess(certain, out)
	} else {
		in.reportPossibleExcess(out)
	}
}}

// reportCertainExcess reports that the pools which certainly roll have more machines than the limit.
func (in *Input) reportCertainExcess(certain machineCount, out *model.Sink) {
	for r := range in.causedRollouts {
		if !r.Replaces() {
			continue
		}

		qualifier := ""
		if certain.hasUnknownSize {
			qualifier = "at least "
		}

		verb := "rolls"
		if in.gatesScaleDown() {
			verb = "replaces or deletes"
		}

		f := in.newFinding(r, fmt.Sprintf("the change %s %s%d machines, but --max-machines allows %d", verb, qualifier, certain.machines, *in.MaxMachines))
		f.Subject = "" // the finding is about the whole change
		f.Fix = &model.Fix{Description: "split the change into smaller changes, or raise --max-machines"}
		if in.editsClass() {
			f.Fix.Description = "roll the Clusters in waves: copy the ClusterClass, edit the copy, and move a few Clusters at a time to the copy (docs/waves.md); or raise --max-machines"
		}
		out.Report(f)
		return // one finding is enough, at the first pool that rolls
	}
}

// editsClass reports whether any pool rolls because its ClusterClass or one of its templates was edited.
func (in *Input) editsClass() bool {
	isClass := func(ref model.Reference) bool { return ref.Kind == "ClusterClass" }
	for r := range in.causedRollouts {
		rollsFromClass := r.Replaces() && slices.ContainsFunc(r.Inputs, isClass) // Inputs are what the pool is generated from
		if rollsFromClass && slices.ContainsFunc(r.Inputs, in.isSpecEdited) {
			return true
		}
	}
	return false
}

func (in *Input) isSpecEdited(ref model.Reference) bool {
	if in.Base == nil {
		return false
	}

	old, had := in.Base.Get(ref.GroupKind, ref.Namespace, ref.Name)
	updated, has := in.New.Get(ref.GroupKind, ref.Namespace, ref.Name)
	if !had || !has {
		return false
	}

	skipNoField := func(string, model.Value) bool { return false }
	return old.Get("spec").Canonical(skipNoField) != updated.Get("spec").Canonical(skipNoField)
}

// reportPossibleExcess reports a change that may exceed the limit through approved or annotated pools
// whose verdict or size is unknown. The rule rollout/not-known reports such pools without permission.
func (in *Input) reportPossibleExcess(out *model.Sink) {
	worstCase := in.worstCaseCount()
	if !worstCase.mayExceed(*in.MaxMachines) {
		return
	}

	for r := range in.causedRollouts {
		certain := r.Replaces() && r.Machines != nil
		if certain || !in.Permits(r) {
			continue
		}

		f := in.newFinding(r, fmt.Sprintf("the change may roll up to %d machines, but --max-machines allows %d", worstCase.machines, *in.MaxMachines))
		f.Fix = &model.Fix{Description: "split the change into smaller changes, run with --base live to compare with the cluster, or raise --max-machines"}
		if worstCase.hasUnknownSize {
			f.Message = fmt.Sprintf("the change may exceed --max-machines %d, because the input does not show the size of a pool that may roll", *in.MaxMachines)
			f.Fix.Description = "run with --base live to count the machines in the cluster, or set replicas or the autoscaler's maximum on each pool"
		}

		f.Subject = "" // the finding is about the whole change
		out.Report(f)
		return
	}
}
