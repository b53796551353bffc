// Package delivery has the rules about how manifests reach a cluster. The pipeline finds
// the facts; the rules word them.
package delivery

import (
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// Rules lists the rules in the order of the documentation.
func Rules() []model.Meta {
	return []model.Meta{unstable, onlyInBase, scaleDown, notCovered, disjointWindows, missingTemplate}
}

func pool(name, template string) string {
	return model.ExampleObject("cluster.x-k8s.io/v1beta2", "MachineDeployment", name, `spec:
  clusterName: prod
  replicas: 4
  selector: {}
  template:
    spec:
      clusterName: prod
      version: v1.32.1
      bootstrap: {dataSecretName: prod}
      infrastructureRef:
        apiGroup: infrastructure.cluster.x-k8s.io
        kind: DockerMachineTemplate
        name: `+template+"\n")
}

func chart(suffix string) model.Example {
	return model.Example{
		Args:  "check -f chart --base none",
		Files: "-- chart/Chart.yaml --\napiVersion: v2\nname: pools\nversion: 1.0.0\n-- chart/templates/pool.yaml --\n" + pool("prod-md-0", "prod-"+suffix),
	}
}

var unstable = model.Meta{
	ID: "rollout/unstable-render", Severity: model.Warning,
	Title:  "A pool changes on every render",
	Why:    "A template name that depends on a random value, the clock or the commit is different on every sync, so the pool rolls although nobody edited it.",
	Fix:    "Derive the value only from what describes the machines, for example from a hash of the template's spec.",
	Source: "our own: the chart is rendered twice and the results are compared",
	Fails:  chart("{{ randAlpha 5 | lower }}"),
	Passes: chart("{{ toYaml .Values | sha256sum | trunc 5 }}"),
}

// Unstable reports a field that changes on every render. Reason says what it depends on.
func Unstable(o *model.Object, field, reason string) model.Finding {
	f := unstable.Finding(field + " " + reason + ", so machines may be replaced on every sync")
	f.Object, f.Field, f.Position = o.Ref(), field, o.At(o.Follow(field))
	return *f
}

func renamed(name string) model.Example {
	return model.Example{
		Args:  "check -f new.yaml --base base.yaml --no-rollout",
		Files: "-- new.yaml --\n" + pool(name, "prod") + "-- base.yaml --\n" + pool("prod-md-0", "prod"),
	}
}

var onlyInBase = model.Meta{
	ID: "rollout/only-in-base", Severity: model.Warning,
	Title:  "A pool exists only in the base",
	Why:    "With --base FILE the input may be a part of the desired state, so a missing pool is assumed to stay. If the input is complete and is applied with pruning, the pool's machines are deleted.",
	Fix:    "Use --prune to treat such pools as deleted.",
	Source: "our own: a gate says what it assumes",
	Fails:  renamed("prod-md-1"),
	Passes: renamed("prod-md-0"),
}

// OnlyInBase reports a pool that the input lacks.
func OnlyInBase(o *model.Object) model.Finding {
	f := onlyInBase.Finding(o.Kind + " " + o.Name + " exists only in the base, and is assumed to stay")
	f.Object, f.Position = o.Ref(), o.At(o.Value)
	return *f
}
