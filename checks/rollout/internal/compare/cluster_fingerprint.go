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
	ofInputs := t.fingerprintOfInputs()
	if ofInputs != nil && t.mayHaveHiddenVariables() { // An empty variable is then not refused.
		return append(ofInputs, " hidden"...)
	}
	return ofInputs
}

func (t *topology) fingerprintOfInputs() []byte {
	if !shortcut.Allowed() { // tests compare the results with and without sharing
		return nil
	}
	if t.assessment.isAdmitted(t.new) { // The same refusal may still stand for an equal Cluster.
		return nil
	}
	if t.isNewCluster() {
		return t.newClusterFingerprint()
	}
	// Through builtin variables, the patches of the class may depend on a Cluster's name or namespace.
	usage := t.builtinUsage()

	isEdited := t.isClusterInInput() && !t.isClusterUnchanged()
	patchesMayTellClustersApart := usage.forbidsSharing
	if isEdited || patchesMayTellClustersApart {
		return nil
	}
	if !dnsLabel.MatchString(t.new.Name) {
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
	decoded, err := poolspec.Decode(t.new.Get("spec", "topology"))
	topologyFields, ok := decoded.(engine.Object)
	if err != nil || !ok {
		return nil
	}
	delete(topologyFields, "workers") // poolSignature describes them below
	class := classOf(t.new)
	isOnlyInOldState := !t.isClusterInInput()
	parts := []any{class.namespace, class.name, isOnlyInOldState, topologyFields}
	if usage.readsNamespace {
		parts = append(parts, t.new.Namespace)
	}
	if controlPlane := t.observedControlPlane(); controlPlane != nil {
		parts = append(parts, controlPlane.Get("spec", "version").Text())
	}

	// Add the metadata and the rest of the spec, without the fields that differ for every Cluster.
	otherFields := []model.Value{t.new.Get("metadata", "labels"), t.new.Get("metadata", "annotations")}
	skippedKeys := []string{"topology", "controlPlaneRef", "infrastructureRef", "controlPlaneEndpoint"}
	for key, field := range t.new.Get("spec").Fields() {
		if field.IsMap() && slices.Contains(skippedKeys, key) { // Any other type is malformed, and counts.
			continue
		}
		parts = append(parts, key)
		otherFields = append(otherFields, field)
	}
	for _, v := range otherFields {
		part, err := poolspec.Decode(v)
		if err != nil {
			return nil
		}
		parts = append(parts, part)
	}

	for _, workerKind := range model.WorkerLists {
		for _, e := range t.new.Get("spec", "topology", "workers", workerKind.Field).Items() {
			key := poolKey{workerKind.Kind.Kind, e.Get("name").Text()}
			parts = append(parts, key.String(), t.poolSignature(key, e, usage))
		}
	}
	text, _ := json.Marshal(parts)
	return text
}
