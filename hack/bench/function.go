package main

import (
	"errors"
	"fmt"
	"path/filepath"
	"strings"
)

// functionWork shows that the cost of the KRM function grows linearly with its findings.
func (s suite) functionWork() work {
	return work{
		id: "fn/scale", name: "the KRM function with 2,000 pools that roll; with 200",
		ours: s.function(2_000), peer: s.function(200), ratio: 12,
	}
}

// function runs the KRM function as a gate, on a build that upgrades every pool without an approval.
func (s suite) function(pools int) command {
	c := s.command("sh", "-c", `exec "$0" fn < list.yaml`, s.binary)
	c.dir = filepath.Join(s.dir, fmt.Sprint("function-", pools))
	c.exits = []int{1}
	c.prepare = func() error {
		return errors.Join(
			writeFile(filepath.Join(c.dir, "base.yaml"), "apiVersion: v1\nkind: List\n"+poolItems(pools, "v1.33.1")),
			writeFile(filepath.Join(c.dir, "list.yaml"), resourceListHeader+poolItems(pools, "v1.33.2")),
		)
	}
	return c
}

func poolItems(pools int, version string) string {
	var items strings.Builder
	items.WriteString("items:\n")
	for i := range pools {
		fmt.Fprintf(&items, poolItem, i, version)
	}
	return items.String()
}

const resourceListHeader = `apiVersion: config.kubernetes.io/v1
kind: ResourceList
functionConfig:
  apiVersion: rollout-pin.dev/v1alpha1
  kind: RolloutPin
  spec:
    requireApproval: true
    base:
      files: [base.yaml]
`

// poolItem takes the number of the pool and its Kubernetes version.
const poolItem = `- apiVersion: cluster.x-k8s.io/v1beta2
  kind: MachineDeployment
  metadata:
    name: pool-%[1]d
    namespace: prod
  spec:
    clusterName: cluster-%[1]d
    replicas: 3
    template:
      spec:
        clusterName: cluster-%[1]d
        version: %[2]s
        bootstrap:
          dataSecretName: pool-%[1]d
        infrastructureRef:
          apiGroup: infrastructure.cluster.x-k8s.io
          kind: DockerMachineTemplate
          name: small
`
