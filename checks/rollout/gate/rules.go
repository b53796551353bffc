package gate

import (
	"fmt"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wording"
)

const source = "rollout-pin: a limit that you set"

// machines counts what rolls, with all that may roll when maybe is true; open tells
// that the size of a pool among them is not known.
func (in *Input) machines(maybe bool) (n int, open bool) {
	for r := range in.caused {
		mayRoll := maybe && r.Rolls == rollout.Unknown
		if !r.Replaces() && !mayRoll {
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
