package gate

import (
	"fmt"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

var tooMany = Rule{Meta: model.Meta{
	ID: "rollout/too-many", Severity: model.Error,
	Title:  "More machines would roll than is allowed",
	Why:    "With --max-machines a change must not replace more machines than that, approved or not. Pools that may roll count too, and those of unknown size count as their maximum. A shared template or ClusterClass reaches further than a diff shows.",
	Fix:    "Split the change, or raise the limit for it.",
	Source: source,
	Fails:  example("--max-machines 3", "v1.32.4", ""),
	Passes: example("--max-machines 4", "v1.32.4", ""),
}, Check: func(in *Input, out *model.Sink) {
	if in.MaxMachines == nil {
		return
	}

	n, open := in.machines(false)
	if n <= *in.MaxMachines {
		in.reportPermittedExcess(out)
		return
	}

	for r := range in.caused {
		if !r.Replaces() {
			continue
		}

		least := ""
		if open {
			least = "at least "
		}

		f := in.find(r, fmt.Sprintf("the change rolls %s%d machines, and %d are allowed", least, n, *in.MaxMachines))
		f.Subject = ""
		f.Fix = &model.Fix{Description: "split the change, or raise --max-machines for it"}
		if in.editsClass() {
			f.Fix.Description = "roll the Clusters in waves: copy the ClusterClass, edit the copy, and move some Clusters to it at a time (docs/waves.md); or raise --max-machines"
		}
		out.Report(f)
		return // one limit, one finding: at what rolls first
	}
}}

// editsClass reports whether a pool rolls whose ClusterClass, or a template of it, was edited.
func (in *Input) editsClass() bool {
	isClass := func(ref model.Reference) bool { return ref.Kind == "ClusterClass" }
	for r := range in.caused {
		rollsFromClass := r.Replaces() && slices.ContainsFunc(r.Inputs, isClass)
		if rollsFromClass && slices.ContainsFunc(r.Inputs, in.edited) {
			return true
		}
	}
	return false
}

func (in *Input) edited(ref model.Reference) bool {
	if in.Base == nil {
		return false
	}

	old, had := in.Base.Get(ref.GroupKind, ref.Namespace, ref.Name)
	now, has := in.New.Get(ref.GroupKind, ref.Namespace, ref.Name)
	if !had || !has {
		return false
	}

	keepAll := func(string, model.Value) bool { return false }
	return old.Get("spec").Canonical(keepAll) != now.Get("spec").Canonical(keepAll)
}

// reportPermittedExcess holds to the limit the pools that may roll and have a permission. Without
// one, they are reported as not known.
func (in *Input) reportPermittedExcess(out *model.Sink) {
	most, open := in.machines(true)
	if !open && most <= *in.MaxMachines {
		return
	}

	for r := range in.caused {
		certain := r.Replaces() && r.Machines != nil
		if certain || !in.Permits(r) {
			continue
		}

		f := in.find(r, fmt.Sprintf("the change may roll %d machines, and %d are allowed", most, *in.MaxMachines))
		f.Fix = &model.Fix{Description: "split the change, compare with the cluster (--base live), or raise --max-machines for it"}
		if open {
			f.Message = fmt.Sprintf("the change may roll an unknown number of machines, and %d are allowed", *in.MaxMachines)
			f.Fix.Description = "compare with the cluster (--base live), or give each pool its size or its autoscaling maximum"
		}

		f.Subject = ""
		out.Report(f)
		return
	}
}
