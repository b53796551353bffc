package evaluate_test

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate"
)

// fleetDefinition makes pools from the kind Fleet.
var fleetDefinition = object("kro.run/v1alpha1", "ResourceGraphDefinition", "fleet", `spec:
  schema: {apiVersion: v1, group: example.com, kind: Fleet}
  resources:
  - id: pool
    template: {apiVersion: `+clusterAPI+`, kind: MachineDeployment, metadata: {name: '${schema.metadata.name}'}, spec: {replicas: 1}}`)

func TestWhyAnObjectIsMachineRelated(t *testing.T) {
	greets := func(manifests string) sides { return replacing(synced(manifests, ""), "hello", "goodbye") }
	fleet := object("example.com/v1", "Fleet", "shop", "spec: {text: hello}")
	tuning := object("v1", "ConfigMap", "tuning", "data:\n  config: |\n    apiVersion: machineconfiguration.openshift.io/v1\n    kind: MachineConfig\n    metadata: {name: hello}")
	testScenarios(t, wholeFolders, map[string]scenario{
		"an unknown kind is not":                      {change: greets(fleet), says: "outside: Fleet fleet/shop"},
		"machineKinds lists this kind":                {change: greets(fleet), option: inHouse, blocked: "the setting machineKinds lists this kind"},
		"an unrendered unit defines its kind":         {change: greets(fleet + fleetDefinition), blocked: "which was not rendered"},
		"a product creates machines from this object": {change: greets(object("apps.cozystack.io/v1alpha1", "Kubernetes", "shop", "spec: {text: hello}")), blocked: "creates machines from this object"},
		"a NodePool puts it on nodes":                 {change: greets(tuning + tunedNodePool), blocked: notAllowed, says: "evaluated: ConfigMap fleet/tuning"},
		"an unrendered unit may hold a NodePool that does": {
			change: greets(tuning + remoteRelease("vendor", "")), blocked: "ConfigMap fleet/tuning: this object changes, but no pool that uses it was found",
		},
		"it is a node configuration without any NodePool": {change: greets(tuning), blocked: "no pool that uses it was found"},
		"a ConfigMap beside an unrendered unit is not":    {change: greets(banner + remoteRelease("vendor", "")), says: "outside: ConfigMap fleet/banner"},
		"the values of a rendered release are evaluated": {
			change: replacing(released(web, "valuesFrom: [{kind: ConfigMap, name: banner, valuesKey: text, targetPath: text}]")+banner, "hello", "goodbye"),
			says:   "evaluated: ConfigMap fleet/banner: it is an input of HelmRelease fleet/shop",
		},
		"another node manager has an unknown effect": {
			change: greets(object("karpenter.sh/v1", "NodePool", "spot", "spec: {text: hello}")), blocked: "it is unknown which nodes Karpenter",
		},
	})
}

func TestASecretAgainstACluster(t *testing.T) {
	secret := object("v1", "Secret", "files", "stringData: {a: b}")
	product := object("azimuth.stackhpc.com/v1alpha1", "Cluster", "shop", "spec: {filesSecret: files}")
	testScenarios(t, liveCluster, map[string]scenario{
		"is not compared, as its values are never read": {change: sides{file("dump.yaml", stored(product)), synced(product+secret, "")}, omits: "Secret"},
		"a ConfigMap that embeds a pool is":             {change: sides{file("dump.yaml", stored(product)), synced(product+wrapped(web), "")}, blocked: embedsPool},
		"a Secret that embeds one is not": {
			change: sides{file("dump.yaml", stored(product)), synced(product+with(wrapped(web), "ConfigMap", "Secret", "data:\n  note", "stringData:\n  note"), "")}, omits: "Secret",
		},
	})
}

func TestUnreadKinds(t *testing.T) {
	for name, c := range map[string]struct {
		read bool
		want []kinds.Link
	}{
		"a kind that an unrendered unit defines is read again": {false, []kinds.Link{{Group: "example.com", Kind: "Fleet"}}},
		"not if it was read": {true, nil},
	} {
		t.Run(name, func(t *testing.T) {
			change := wholeFolders(t, adding(synced(fleetDefinition, ""), banner))
			assert.ElementsMatch(t, c.want, evaluate.UnreadKinds(change, func(model.GroupKind) bool { return c.read }))
		})
	}
}
