package gate

import (
	"cmp"
	"fmt"
	"strings"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wording"
)

const ruleSource = "rollout-pin: a limit that you set"

// The values of countMachines' parameter.
const (
	onlyCertain    = false
	includeUnknown = true
)

// countMachines counts the machines that roll (are replaced). With includeUnknown, it adds those that
// may roll, and counts a pool of unknown size as its autoscaler's maximum (Most).
func (in *Input) countMachines(withUnknown bool) (n int, hasUnknownSize bool) {
	for r := range in.causedRollouts {
		mayRoll := withUnknown && r.Rolls == rollout.Unknown
		if !r.Replaces() && !mayRoll {
			continue
		}

		switch {
		case r.Machines != nil:
			n += *r.Machines
		case withUnknown && r.Most > 0:
			n += r.Most
		default:
			hasUnknownSize = true
		}
	}
	return n, hasUnknownSize
}

func machineCountSuffix(r rollout.Rollout) string {
	switch {
	case r.Machines == nil:
		return ""
	case *r.Machines == 1:
		return " 1 machine"
	}
	return fmt.Sprintf(" %d machines", *r.Machines)
}

func dueTimeSuffix(r rollout.Rollout) string {
	if r.Rolls != rollout.No {
		return ""
	}
	return " at " + r.Due.Format(time.RFC3339)
}

// poolName names a pool as its finding does: by its object, or by its entry in a Cluster's topology.
func poolName(r rollout.Rollout) string {
	switch {
	case r.Kind == "Cluster":
		return wording.Object(r.Kind, r.Namespace, r.Owner())
	case r.Kind == "Namespace":
		return wording.Object(r.Kind, "", r.Name)
	case r.Group == "" && r.Kind != "NodePool":
		return wording.TopologyPool(r.Subject(), r.Namespace, r.Cluster)
	}
	return wording.Object(r.Kind, r.Namespace, r.Name)
}

// outcomeSuffix is the text that follows the pool's name, such as " rolls 3 machines".
func outcomeSuffix(r rollout.Rollout) string {
	switch {
	case r.GatedScaleDown != nil:
		return scaleDownSuffix(r.GatedScaleDown)
	case r.How != rollout.Deleted:
		return " rolls" + machineCountSuffix(r) + dueTimeSuffix(r)
	case dropsReplicas(r) && r.Machines == nil:
		return " loses its machines"
	case dropsReplicas(r):
		return " loses" + machineCountSuffix(r)
	case r.Machines == nil || *r.Machines == 0:
		return " is deleted"
	}
	return " is deleted together with its" + machineCountSuffix(r)
}

// dropsReplicas reports whether a deletion comes from removing the pool's size, so that the pool itself
// stays. A verdict without causes names the field in Field.
func dropsReplicas(r rollout.Rollout) bool {
	if len(r.Because) == 0 {
		return r.Field == "spec.replicas"
	}
	return strings.HasSuffix(r.Because[0].Path, ".replicas")
}

// refusalText has the parts of a message, which is the statement followed by the cause. A report that
// shows the cause elsewhere ends the statement with withoutCause instead.
type refusalText struct{ statement, cause, withoutCause string }

// refusalFinding returns a finding that advises either remedy or an approval.
func (in *Input) refusalFinding(r rollout.Rollout, text refusalText, remedy model.Remedy) model.Finding {
	remedies := []model.Remedy{remedy, {Kind: model.RemedyApprove, Text: "record an approval with `kubectl rollout-pin approve`"}}
	if in.RequireApproval && in.annotatedReason(r) != "" {
		remedies = append(remedies, model.Remedy{Kind: model.RemedyCaveat, Text: "--require-approval ignores the " + AllowAnnotation + " annotation"})
	}

	f := in.newFinding(r, text.statement+text.cause)
	f.Statement = text.statement + text.withoutCause
	f.Cause = text.cause
	f.Fix = model.NewFix(remedies...)
	return in.Approval(r).withProblem(f)
}

// withProblem adds to a finding why a recorded approval did not count. Opens is set if the approval is
// for a time window that has not begun.
func (a Approval) withProblem(f model.Finding) model.Finding {
	if a.Problem != "" {
		f.Statement = cmp.Or(f.Statement, f.Message) + " (" + a.Problem + ")"
		f.Message += " (" + a.Problem + ")"
	}
	if !a.Opens.IsZero() {
		f.Fix = &model.Fix{Description: "sync again when the approval's time window has opened"}
	}
	return f
}

// example returns files and arguments for a rule's documentation: check, with flag, upgrades a
// MachineDeployment of four machines to the version to. annotation is a line of YAML, or "".
func example(flag, to, annotation string) model.Example {
	return annotatedExample(flag, to, annotation, "")
}

func annotatedExample(flag, to, annotation, baseAnnotation string) model.Example {
	md := func(version, annotation string) string {
		if annotation != "" {
			annotation = "  annotations:\n    " + annotation + "\n"
		}

		return model.ExampleObject(wellknown.ClusterAPIV1Beta2, "MachineDeployment", "prod-md-0", annotation+fmt.Sprintf(`spec:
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
