package gate

import (
	"fmt"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
)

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

// withoutBaseObject renames the example's old object, so that the new one has nothing to compare with.
func withoutBaseObject(e model.Example) model.Example {
	desired, base, _ := strings.Cut(e.Files, "-- base.yaml --\n")
	e.Files = desired + "-- base.yaml --\n" + strings.ReplaceAll(base, "prod", "other")
	e.Args += " --prune=false"
	return e
}
