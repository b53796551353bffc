package compare

import (
	"encoding/json"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/engine"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/shortcut"
)

// fingerprint lets a fleet be evaluated quickly. When a ClusterClass is edited, Clusters that differ only
// in their names all roll alike. They get the same fingerprint, and only one of them is evaluated. The
// result is nil for a Cluster that must be evaluated by itself.
func (t *topology) fingerprint() []byte {
	if !shortcut.Allowed() { // tests compare the results with and without sharing
		return nil
	}
	if t.isNewCluster() {
		return t.newClusterFingerprint()
	}
	usage := t.builtinUsage()

	// An edited Cluster, or one whose name may be invalid or may affect the patches, has no duplicates.
	edited := t.isClusterInInput() && !t.isClusterUnchanged()
	if edited || usage.forbidsSharing || !dnsLabel.MatchString(t.new.Name) {
		return nil
	}
	// If a patch changes from {{ .builtin.cluster.name }} to "prod", all Clusters roll except prod.
	if t.patchLiterals(usage).contain(t.new.Name) {
		return nil
	}
	return t.uneditedClusterFingerprint(usage)
}

// uneditedClusterFingerprint serializes everything that the Cluster's objects are generated from,
// except its name. It is nil if the Cluster cannot be decoded.
func (t *topology) uneditedClusterFingerprint(usage builtinUsage) []byte {
	topology, err := poolspec.Decode(t.new.Get("spec", "topology"))
	fields, ok := topology.(engine.Object)
	if err != nil || !ok {
		return nil
	}
	delete(fields, "workers") // poolSignature describes them below
	parts := []any{classOf(t.new).namespace, classOf(t.new).name, !t.isClusterInInput(), fields}
	if usage.readsNamespace {
		parts = append(parts, t.new.Namespace)
	}
	if controlPlane := t.observedControlPlane(); controlPlane != nil {
		parts = append(parts, controlPlane.Get("spec", "version").Text())
	}

	values := []model.Value{t.new.Get("metadata", "labels"), t.new.Get("metadata", "annotations")}
	// The topology is covered separately, and the other fields differ for every Cluster.
	skipped := []string{"topology", "controlPlaneRef", "infrastructureRef", "controlPlaneEndpoint"}
	for key, field := range t.new.Get("spec").Fields() {
		if !field.IsMap() || !slices.Contains(skipped, key) {
			parts = append(parts, key)
			values = append(values, field)
		}
	}
	for _, v := range values {
		part, err := poolspec.Decode(v)
		if err != nil {
			return nil
		}
		parts = append(parts, part)
	}

	for _, workerKind := range workerKinds {
		for _, e := range t.new.Get("spec", "topology", "workers", workerKind.listField).Items() {
			key := poolKey{workerKind.kind.Kind, e.Get("name").Text()}
			parts = append(parts, key.String(), t.poolSignature(key, e, usage))
		}
	}
	text, _ := json.Marshal(parts)
	return text
}
