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

// Unstable reports a field that changes on every render. Reason says what it depends on.
func Unstable(o *model.Object, field, reason string) model.Finding {
	f := unstable.Finding(field + " " + reason + ", so machines may be replaced on every sync")
	f.Object, f.Field, f.Position = o.Ref(), field, o.At(o.Follow(field))
	return *f
}

// OnlyInBase reports a pool that the input lacks.
func OnlyInBase(o *model.Object) model.Finding {
	f := onlyInBase.Finding(o.Kind + " " + o.Name + " exists only in the base, and is assumed to stay")
	f.Object, f.Position = o.Ref(), o.At(o.Value)
	return *f
}
