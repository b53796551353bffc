package evaluate_test

import (
	"testing"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/gate"
)

func TestAPoolWithARandomField(t *testing.T) {
	random := released(with(web, "image-1", "image-{{ randAlpha 8 | lower }}"), "values: {note: one}")
	const unstable = "warning rollout/unstable-render"
	testScenarios(t, revisions, map[string]scenario{
		"any change of its release blocks": {change: replacing(random, "note: one", "note: two"), blocked: "web", says: unstable},
		"a change beside it passes":        {change: adding(random, readme), omits: "web: rolls unknown"},
		"a random annotation rolls nothing": {
			change: replacing(released(workers("MachineDeployment", "id: 'a{{ randAlpha 8 }}'", "3", "Docker"), "values: {note: one}"), "note: one", "note: two"),
			omits:  unstable,
		},
	})
}

func TestAPoolWithAnEncryptedVariable(t *testing.T) {
	encrypted := func(manifests string) string {
		secret := object("v1", "Secret", "variables", "stringData: {image: '"+ciphertext+"'}"+sops)
		return reconciled(manifests, "postBuild: {substituteFrom: [{kind: Secret, name: variables}]}") + file("flux/variables.yaml", secret)
	}
	pool, versioned := with(web, "image-1", "${image}"), with(web, "v1.32.1", "${image}")
	const lacking = "not evaluated, placeholder"
	testScenarios(t, wholeFolders, map[string]scenario{
		"lacks the value without revisions": {change: replacing(encrypted(versioned), "replicas: 3", "replicas: 4"), option: limits(gate.Limits{}), says: lacking},
	})
	testScenarios(t, revisions, map[string]scenario{
		"is unknown if the ciphertext changes": {change: replacing(encrypted(pool), ciphertext, newCiphertext), blocked: notKnown, says: "web: rolls unknown"},
		"passes if it has no machines":         {change: replacing(encrypted(with(pool, "replicas: 3", "replicas: 0")), ciphertext, newCiphertext)},
		"lacks nothing if the ciphertext stays": {
			change: replacing(encrypted(pool), "replicas: 3", "replicas: 4"), says: "web: rolls no", omits: lacking,
		},
		"lacks the value if it changes":      {change: replacing(encrypted(versioned), ciphertext, newCiphertext), blocked: notKnown, says: lacking},
		"lacks none in a version that stays": {change: replacing(encrypted(versioned), "replicas: 3", "replicas: 4"), omits: lacking},
		"passes if it is new":                {change: sides{encrypted(service), encrypted(service + pool)}, says: "web: rolls no"},
	})
}

func TestAnUnknownVerdictBecomesNoOnlyIfNoInputChanges(t *testing.T) {
	fleet := reconciled(banner+topologyCluster, "")
	testScenarios(t, revisions, map[string]scenario{
		"another object changes":     {change: replacing(fleet, "hello", "goodbye"), omits: "rolls unknown"},
		"a new pool with a variable": {change: adding(fleet, with(web, "v1.32.1", "${version}")), says: "web: rolls no"},
		"the Cluster changes":        {change: replacing(fleet, "class: worker", "class: large"), blocked: notKnown, says: "posts: rolls unknown"},
	})
}

func TestAUnitThatRendersOnlyInTheBase(t *testing.T) {
	local := released(web, "")
	remote := with(local, localRelease(""), remoteRelease("shop", ""))
	testScenarios(t, wholeFolders, map[string]scenario{
		"fails the gate in place of its pools": {change: sides{local, remote}, blocked: "HelmRelease fleet/shop was not rendered", says: "approvals needed: 1", omits: "Deleted"},
		"leaves the deletions of other units listed": {
			change: sides{local + synced(service+nodePool, ""), remote + synced(service, "")}, blocked: notAllowed, says: "NodePool nodes: rolls unknown Deleted",
		},
	})
}
