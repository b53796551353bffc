package gate

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wording"
)

const source = "rollout-pin: a limit that you set"

var notAllowed = Rule{Meta: model.Meta{
	ID: "rollout/not-allowed", Severity: model.Error,
	Title:  "Machines would roll where no rollout is allowed",
	Why:    "With --no-rollout or --require-approval, a change must not replace or delete machines without permission. Most edits are not meant to, and a rollout is easier to refuse than to stop.",
	Fix:    "Revert the change, or record an approval with `kubectl rollout-pin approve`. --no-rollout also accepts the annotation " + AllowAnnotation + " with a reason, on the object, its Cluster, its ClusterClass or the pool's entry. --require-approval, which the job from `init` uses, does not.",
	Source: source,
	CEL:    celNotAllowed,
	Fails:  example("--no-rollout", "v1.32.4", ""),
	Passes: example("--no-rollout", "v1.32.4", AllowAnnotation+": security release"),
}, Check: func(in *Input, out *model.Sink) {
	for r := range in.caused {
		if !in.closed() || !r.Replaces() || in.Permits(r) {
			continue
		}

		why := outcome(r) + ", and no rollout is allowed"
		if in.RequireApproval {
			why = outcome(r) + " without a valid approval"
		}
		if cause := r.Summary(); cause != "" {
			why += ": " + cause
		}

		f := in.refuse(r, poolName(r)+why, "revert the change")
		f.Cause = why
		out.Report(f)
	}
}}

var notKnown = Rule{Meta: model.Meta{
	ID: "rollout/not-known", Severity: model.Error,
	Title:  "It is unknown whether machines would roll",
	Why:    "A gate must not pass a change that it could not evaluate. An unknown result fails --no-rollout and --require-approval, and fails --max-machines when the limit could be exceeded.",
	Fix:    "Supply what the report lists as not evaluated, or review the change and record an approval with `kubectl rollout-pin approve`.",
	Source: source,
	Fails:  without(example("--no-rollout", "v1.32.4", "")),
	Passes: without(example("--no-rollout", "v1.32.4", AllowAnnotation+": reviewed by hand")),
}, Check: func(in *Input, out *model.Sink) {
	most, open := in.machines(true)
	exceeds := in.MaxMachines != nil && (open || most > *in.MaxMachines)
	for r := range in.caused {
		switch {
		case in.Permits(r):
		case r.Rolls == rollout.Unknown && (in.closed() || exceeds):
			remedy := supplyEvidence
			if r.How == rollout.Deleted {
				remedy = "restore the manifest, or keep the pool with two commits: first switch pruning off for it, then move or remove it"
			}
			out.Report(in.refuse(r, "it is unknown whether "+poolName(r)+outcome(r), remedy))
		case r.Replaces() && r.Machines == nil && exceeds:
			out.Report(in.refuse(r, fmt.Sprintf("%s rolls an unknown number of machines, and %d are allowed", poolName(r), *in.MaxMachines), "compare with the cluster (--base live)"))
		}
	}
	for _, u := range in.Units {
		if approval := in.UnitApproval(u); approval.Reason == "" {
			out.Report(approval.explain(u.finding()))
		}
	}
	for _, p := range in.Unseen {
		out.Report(model.Finding{
			Message: "it is unknown whether this change rolls machines: " + p.Message, Position: p.Position,
			Fix: &model.Fix{Description: cmp.Or(p.How, "render it, and pipe the result to -f -")},
		})
	}
}}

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
		if r.Replaces() && slices.ContainsFunc(r.Inputs, isClass) && slices.ContainsFunc(r.Inputs, in.edited) {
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
	keepAll := func(string, model.Value) bool { return false }
	return had && has && old.Get("spec").Canonical(keepAll) != now.Get("spec").Canonical(keepAll)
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

// machines counts what rolls, with all that may roll when maybe is true; open tells
// that the size of a pool among them is not known.
func (in *Input) machines(maybe bool) (n int, open bool) {
	for r := range in.caused {
		if !r.Replaces() && (!maybe || r.Rolls != rollout.Unknown) {
			continue
		}
		switch {
		case r.Machines != nil:
			n += *r.Machines
		case maybe && r.Most > 0:
			n += r.Most
		default:
			open = true
		}
	}
	return n, open
}

func counted(r rollout.Rollout) string {
	switch {
	case r.Machines == nil:
		return ""
	case *r.Machines == 1:
		return " 1 machine"
	}
	return fmt.Sprintf(" %d machines", *r.Machines)
}

// timed says when machines are replaced that stay until then.
func timed(r rollout.Rollout) string {
	if r.Rolls != rollout.No {
		return ""
	}
	return " at " + r.Due.Format(time.RFC3339)
}

// poolName is "shop/md-0", or "Cluster shop" for all of its pools.
func poolName(r rollout.Rollout) string {
	if r.Kind == "Cluster" {
		return "Cluster " + r.Owner()
	}
	return wording.Pool(r.Owner(), r.Label())
}

// outcome follows the name of the pool: " rolls 3 machines".
func outcome(r rollout.Rollout) string {
	switch {
	case r.How != rollout.Deleted:
		return " rolls" + counted(r) + timed(r)
	case r.Machines == nil || *r.Machines == 0:
		return " is deleted"
	}
	return " is deleted with" + counted(r)
}

const supplyEvidence = "supply the missing input"

// refuse is the finding about a pool; remedy is the alternative to permitting it.
func (in *Input) refuse(r rollout.Rollout, message, remedy string) model.Finding {
	f := in.find(r, message)
	f.Fix = &model.Fix{Description: remedy + ", or " + wording.RecordApproval}
	if in.RequireApproval && in.reason(r) != "" {
		f.Fix.Description += "; --require-approval ignores the " + AllowAnnotation + " annotation"
	}
	return in.Approval(r).explain(f)
}

// explain adds to a finding why a recorded approval did not count.
func (a Approval) explain(f model.Finding) model.Finding {
	if a.Problem != "" {
		f.Message += " (" + a.Problem + ")"
	}
	if !a.Opens.IsZero() {
		f.Fix = &model.Fix{Description: "sync again when the window is open"}
	}
	return f
}

// example raises a MachineDeployment of four machines to a version.
func example(flag, to, annotation string) model.Example {
	return annotatedExample(flag, to, annotation, "")
}

func annotatedExample(flag, to, annotation, baseAnnotation string) model.Example {
	md := func(version, annotation string) string {
		if annotation != "" {
			annotation = "  annotations:\n    " + annotation + "\n"
		}
		return model.ExampleObject("cluster.x-k8s.io/v1beta2", "MachineDeployment", "prod-md-0", annotation+fmt.Sprintf(`spec:
  clusterName: prod
  replicas: 4
  selector: {}
  template:
    spec:
      clusterName: prod
      version: %s
      bootstrap:
        configRef: {apiGroup: bootstrap.cluster.x-k8s.io, kind: KubeadmConfigTemplate, name: prod-md-0}
      infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: DockerMachineTemplate, name: prod-md-0}
`, version))
	}
	return model.Example{
		Args:  "check -f new.yaml --base base.yaml " + flag,
		Files: "-- new.yaml --\n" + md(to, annotation) + "-- base.yaml --\n" + md("v1.32.1", baseAnnotation),
	}
}

// without takes the object out of the base: there is nothing left to compare with.
func without(e model.Example) model.Example {
	desired, base, _ := strings.Cut(e.Files, "-- base.yaml --\n")
	e.Files = desired + "-- base.yaml --\n" + strings.ReplaceAll(base, "prod", "other")
	return e
}
