package compare

import (
	"bytes"
	"encoding/json"
	"maps"
	"reflect"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/engine"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/shortcut"
)

// Large fleets have many duplicates: pools or Clusters that differ only in their names. Only one
// representative of each group is generated and evaluated. The duplicates copy its verdict (whether
// machines are replaced). That is unsafe if the class's patches could treat names differently: if they
// branch on a name (builtinUsage), or the name is among their string constants (patchLiterals). Tests
// turn all this off through shortcut.Allowed.

// findDuplicatePools maps each unedited worker entry of spec.topology to its representative: an earlier
// entry that differs only in its name.
func (t *topology) findDuplicatePools() {
	usage := t.builtinUsage()
	if t.old == nil || usage.branchesOnName || !shortcut.Allowed() {
		return
	}

	representatives := map[poolKey]poolKey{}
	bySignature := map[string]poolKey{}
	oldEntries := workerEntries(t.old)
	edited := t.isClusterInInput() && !t.isClusterUnchanged()
	literals := t.patchLiterals(usage)
	for _, workerKind := range workerKinds {
		for _, e := range t.new.Get("spec", "topology", "workers", workerKind.listField).Items() {
			key := poolKey{workerKind.kind.Kind, e.Get("name").Text()}
			signature := t.poolSignature(key, e, usage)
			if signature == "" || literals.contain(key.pool) {
				continue
			}
			if edited && t.poolSignature(key, oldEntries[key], usage) != signature {
				continue
			}
			if representative, seen := bySignature[signature]; seen {
				representatives[key] = representative
			} else {
				bySignature[signature] = key
			}
		}
	}
	t.before.representatives = representatives
	t.after.representatives = representatives
}

// poolSignature is equal for entries that get the same verdict. It is empty if the entry cannot be decoded.
func (t *topology) poolSignature(key poolKey, entry model.Value, usage builtinUsage) string {
	data, err := poolspec.Decode(entry)
	fields, ok := data.(engine.Object)
	if err != nil || !ok {
		return ""
	}
	delete(fields, "name")
	sizeCounts := usage.readsReplicas || t.after.blueprint.hasExtensions() // a patch may read replicas
	if !sizeCounts && entry.Get("replicas").Count() != nil {               // an invalid size stays, so that it fails to decode
		delete(fields, "replicas")
	}
	text, _ := json.Marshal([]any{key.kind, fields, t.before.version(key), t.after.version(key), t.deferralEnded[key], t.deferredAndBehind[key]})
	return string(text)
}

// withoutDuplicatePools returns a copy of the Cluster without the entries that have a representative.
func (side *topologySide) withoutDuplicatePools(cluster engine.Object) engine.Object {
	if len(side.representatives) == 0 {
		return cluster
	}
	cluster = maps.Clone(cluster)
	spec := maps.Clone(cluster["spec"].(engine.Object))
	topology := maps.Clone(spec["topology"].(engine.Object))
	workers := maps.Clone(topology["workers"].(engine.Object))
	cluster["spec"] = spec
	spec["topology"] = topology
	topology["workers"] = workers

	for _, workerKind := range workerKinds {
		list, _ := workers[workerKind.listField].([]any)
		kept := []any{}
		for _, e := range list {
			entry, _ := e.(engine.Object)
			name, _ := entry["name"].(string)
			if _, isDuplicate := side.representatives[poolKey{workerKind.kind.Kind, name}]; !isDuplicate {
				kept = append(kept, e)
			}
		}
		workers[workerKind.listField] = kept
	}
	return cluster
}

// fingerprint is equal for Clusters that get the same verdicts: equal new Clusters, or unedited
// Clusters that a change of their class affects alike. It is nil if the Cluster must be evaluated by itself.
func (t *topology) fingerprint() []byte {
	if !shortcut.Allowed() {
		return nil
	}
	if t.isNewCluster() {
		return t.newClusterFingerprint()
	}
	usage := t.builtinUsage()

	// An edited Cluster, or one whose name may be invalid or may affect the patches, has no duplicates.
	edited := t.isClusterInInput() && !t.isClusterUnchanged()
	if edited || usage.branchesOnName || !dnsLabel.MatchString(t.new.Name) {
		return nil
	}
	if t.patchLiterals(usage).contain(t.new.Name) {
		return nil
	}

	topology, err := poolspec.Decode(t.new.Get("spec", "topology"))
	fields, ok := topology.(engine.Object)
	if err != nil || !ok {
		return nil
	}
	delete(fields, "workers")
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

// isClusterUnchanged reports whether the old and the new Cluster are identical, and the caller's
// Refused function does not refuse the Cluster.
func (t *topology) isClusterUnchanged() bool {
	return t.old != nil && (t.Refused == nil || !t.Refused(t.new)) && isIdentical(t.old, t.new)
}

// isIdentical is a quick test for two copies of one manifest. It may return false for equal ones.
func isIdentical(a, b *model.Object) bool {
	if a.Reference() != b.Reference() {
		return false
	}
	if a.Value == b.Value { // both share one parsed document
		return true
	}
	fingerprintA, okA := a.Mark(nil) // Mark serializes a manifest without its name
	fingerprintB, okB := b.Mark(nil)
	return okA && okB && bytes.Equal(fingerprintA, fingerprintB)
}

// copyVerdictsFrom gives t's pools the verdicts and notes of an equal Cluster.
func (t *topology) copyVerdictsFrom(representative *topology) {
	t.brokenPatch = representative.brokenPatch
	t.addPools()
	for i, p := range t.pools {
		original := representative.pools[i]
		p.copyVerdict(original)
		if p.isControlPlaneEntry() && original.Machines != nil && *original.Machines == 0 {
			p.Machines = original.Machines // a hosted control plane
		}
		for _, n := range original.notes {
			if n.Object != nil && *n.Object == *representative.new.Ref() {
				n.Object = t.new.Ref()
			}
			p.notes = append(p.notes, n)
		}
	}
}

func (p *pool) copyVerdict(from *pool) {
	p.Kind = from.Kind
	p.setOutcome(from.currentOutcome())
	p.fixedImageField = from.fixedImageField
	p.ByImage = from.ByImage
	p.TemplateChanges = from.TemplateChanges
	p.Hosted = from.Hosted
	p.orderRemedy = from.orderRemedy
	p.newMachines = from.newMachines
}

// canShareVerdict reports whether a pool's verdict depends only on its generated objects, so that
// duplicates can copy it. Notes cannot be copied, because they name the pool.
func (t *topology) canShareVerdict(p *pool) bool {
	return p != nil && len(p.notes) == 0 && !t.deferralEnded[p.key] && t.before.isFullyGenerated() && t.after.isFullyGenerated()
}

// sameGeneratorInput reports whether the old and the new side have the same class, versions and Cluster.
func (side *topologySide) sameGeneratorInput(other *topologySide) bool {
	a, b := side.blueprint, other.blueprint
	bothLoaded := a != nil && b != nil && a.err == nil && b.err == nil
	sameClass := a == b || bothLoaded && a.compare(b).sameContent
	if !sameClass || !maps.Equal(side.versionOverrides, other.versionOverrides) {
		return false
	}
	return isIdentical(side.cluster, other.cluster) || reflect.DeepEqual(side.data(side.cluster), other.data(other.cluster))
}

// sameVariables reports whether the Cluster gets the same defaults on two sides.
func (side *topologySide) sameVariables(other *topologySide) bool {
	a, b := side.blueprint, other.blueprint
	if a == nil || b == nil || a.err != nil || b.err != nil {
		return false
	}
	return a.compare(b).sameVariables && isIdentical(side.cluster, other.cluster)
}

type classComparison struct{ sameContent, sameVariables bool }

// compare compares two classes once, however many Clusters use them.
func (b *blueprint) compare(other *blueprint) classComparison {
	found, known := b.comparisons.Load(other)
	if !known {
		found = classComparison{sameContent: b.Equal(other.Blueprint), sameVariables: b.SameVariables(other.Blueprint)}
		b.comparisons.Store(other, found)
	}
	return found.(classComparison)
}

// shareVersions saves memory: Clusters with equal fingerprints have equal results of resolveVersions.
func (t *topology) shareVersions(representative *topology) {
	t.runningVersions = representative.runningVersions
	t.deferralEnded = representative.deferralEnded
	t.deferredAndBehind = representative.deferredAndBehind
	t.before.versionOverrides = representative.before.versionOverrides
	t.after.versionOverrides = representative.after.versionOverrides
}
