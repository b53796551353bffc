package apiserver

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/crd"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

const nodePoolDefinition = `
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: nodepools.hypershift.openshift.io}
spec:
  group: hypershift.openshift.io
  names: {kind: NodePool}
  versions:
  - name: v1beta1
    schema:
      openAPIV3Schema:
        type: object
        properties:
          spec:
            type: object
            required: [clusterName]
            properties:
              clusterName: {type: string}
              replicas: {type: integer}
              management:
                type: object
                required: [upgradeType]
                properties: {upgradeType: {type: string}, autoRepair: {type: boolean}}
`

// sharedCluster is the metadata of a Cluster in which Flux owns the size of the pool web, and a given manager its class.
func sharedCluster(managerOfClass string) string {
	const entry = `{manager: %s, operation: Apply, apiVersion: cluster.x-k8s.io/v1beta2, fieldsV1:
  {"f:spec": {"f:topology": {"f:workers": {"f:machineDeployments": {'k:{"name":"web"}': {"f:name": {}, "f:%s": {}}}}}}}}`
	return fmt.Sprintf("resourceVersion: '1', managedFields: ["+entry+", "+entry+"]", "kustomize-controller", "replicas", managerOfClass, "class")
}

func TestRequiredFields(t *testing.T) {
	const (
		deployment   = "cluster.x-k8s.io/v1beta2, kind: MachineDeployment"
		cluster      = "cluster.x-k8s.io/v1beta2, kind: Cluster"
		nodePool     = "hypershift.openshift.io/v1beta1, kind: NodePool"
		controlPlane = "controlplane.cluster.x-k8s.io/v1beta2, kind: KubeadmControlPlane"

		kubeadm  = "version: v1.33.1, machineTemplate: {spec: {infrastructureRef: {apiGroup: example.com, kind: Example, name: a}}}, "
		machine  = "clusterName: c, bootstrap: {dataSecretName: b}, infrastructureRef: {apiGroup: example.com, kind: Example, name: a}"
		twoPools = "topology: {classRef: {name: s}, version: v1.33.1, workers: {machineDeployments: [{class: w, name: db}, {class: w, name: web, replicas: 3}]}}"
		webSize  = "topology: {workers: {machineDeployments: [{name: web, replicas: 5}]}}"
		onAWS    = "clusterName: c, management: {upgradeType: Replace}, release: {image: example.com/release}, platform: {type: AWS, aws: {%s}}"
	)
	for _, c := range []struct {
		name, kind string
		// before is empty for a creation.
		storedMetadata, before, after string
		definition                    string
		hasHiddenValues               bool
		wantRejected                  []string
	}{
		{
			name: "a manifest that leaves its selector to the webhook is no patch", kind: deployment,
			before:       "clusterName: c, template: {spec: {" + machine + "}}",
			after:        "clusterName: c, template: {spec: {" + machine + ", readinessGates: [{polarity: Positive}]}}",
			wantRejected: []string{"spec.template.spec.readinessGates[0].conditionType"},
		},
		{
			name: "a patch gains a field", kind: nodePool,
			before: "replicas: 3", after: "replicas: 3, management: {autoRepair: true}",
		},
		{
			name: "a patch gains a field, with a CRD", kind: nodePool, definition: nodePoolDefinition,
			before: "replicas: 3", after: "replicas: 3, management: {autoRepair: true}",
		},
		{
			name: "a complete manifest gains the same field", kind: nodePool, definition: nodePoolDefinition,
			before: "clusterName: c", after: "clusterName: c, management: {autoRepair: true}",
			wantRejected: []string{"spec.management.upgradeType"},
		},
		{
			name: "another manager owns a field of a list item", kind: cluster,
			storedMetadata: sharedCluster("installer"), before: twoPools, after: webSize,
		},
		{
			name: "the applier owns that field", kind: cluster,
			storedMetadata: sharedCluster("kustomize-controller"), before: twoPools, after: webSize,
			wantRejected: []string{"spec.topology.workers.machineDeployments[0].class"},
		},
		{
			name: "a new pool lacks a field", kind: nodePool,
			after:        fmt.Sprintf(onAWS, "instanceType: a"),
			wantRejected: []string{"spec.platform.aws.subnet"},
		},
		{
			name: "hidden values may supply that field", kind: nodePool, hasHiddenValues: true,
			after: fmt.Sprintf(onAWS, "instanceType: a"),
		},
		{
			name: "a change removes that field beside hidden values", kind: nodePool, hasHiddenValues: true,
			before: fmt.Sprintf(onAWS, "instanceType: a, subnet: {id: subnet-1}"), after: fmt.Sprintf(onAWS, "instanceType: a"),
			wantRejected: []string{"spec.platform.aws.subnet"},
		},
		{
			name: "HyperShift's webhook may fill in an empty release", kind: nodePool,
			after: "clusterName: c, management: {upgradeType: Replace}, release: {image: ''}, platform: {type: None}",
		},
		{
			name: "the webhook replaces a rollout that has only zero values", kind: controlPlane,
			after: kubeadm + "rollout: {before: {certificatesExpiryDays: 0}}",
		},
		{
			name: "the webhook keeps a rollout that has another value", kind: controlPlane,
			after:        kubeadm + "rollout: {before: {certificatesExpiryDays: 0}, strategy: {type: RollingUpdate}}",
			wantRejected: []string{"spec.rollout.before.certificatesExpiryDays"},
		},
		{
			name: "an older Cluster API adds required: false", kind: "cluster.x-k8s.io/v1beta1, kind: ClusterClass",
			after: "variables: [{name: a, schema: {openAPIV3Schema: {type: string}}}]",
		},
	} {
		t.Run(c.name, func(t *testing.T) {
			const object = "{apiVersion: %s, metadata: {name: a, %s}, spec: {%s}}"
			change := Change{
				Desired:     parse(t, fmt.Sprintf(object, c.kind, "", c.after)),
				MayBeHidden: func(*model.Object, string) bool { return c.hasHiddenValues },
			}
			if c.before != "" {
				change.Base = parse(t, fmt.Sprintf(object, c.kind, c.storedMetadata, c.before))
			}
			var definitions []*model.Object
			if c.definition != "" {
				definitions = parse(t, c.definition).All()
			}

			rejected := Apply(change, crd.NewCatalog(definitions)).Rejected
			assert.ElementsMatch(t, c.wantRejected, lists.Map(rejected, func(f model.Finding) string { return f.Field }))
		})
	}
}

func TestReferenceThatMovesToV1Beta2(t *testing.T) {
	const cluster = "{apiVersion: cluster.x-k8s.io/%s, kind: Cluster, metadata: {name: a}, spec: {infrastructureRef: {%s}}}"
	for name, c := range map[string]struct {
		before     string
		isRejected bool
	}{
		"the old reference lacks the group too": {before: "kind: Example, name: a"},
		"the move drops the group":              {before: "apiVersion: example.com/v1, kind: Example, name: a", isRejected: true},
	} {
		out := Apply(Change{
			Base:    parse(t, fmt.Sprintf(cluster, "v1beta1", c.before)),
			Desired: parse(t, fmt.Sprintf(cluster, "v1beta2", "kind: Example, name: a")),
		}, crd.NewCatalog(nil))
		assert.Equal(t, c.isRejected, len(out.Rejected) > 0, "%s: %v", name, out.Rejected)
	}
}
