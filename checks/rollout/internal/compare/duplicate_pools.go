package compare

import (
	"encoding/json"
	"maps"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/engine"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/shortcut"
)

// Generating a pool is slow, and many entries of a topology differ only in name and size:
//
//	- {class: worker, name: md-0, replicas: 2}
//	- {class: worker, name: md-1, replicas: 3}
//
// Only md-0, the representative, is generated and compared, and its duplicate md-1 copies the verdict.
// That is not done if the patches of the class could tell the two apart: if they branch on a name, read
// the size, or have one of the names among their string constants.

// findDuplicatePools maps each unedited worker entry of spec.topology to its representative: an earlier
// equal entry.
func (t *topology) findDuplicatePools() {
	usage := t.builtinUsage() // how the patches use variables such as builtin.machineDeployment.name
	if !t.hadTopology() || usage.forbidsSharing || !shortcut.Allowed() {
		return
	}

	representatives := map[poolKey]poolKey{}
	bySignature := map[string]poolKey{}
	oldEntries := workerEntries(t.old)
	clusterIsEdited := t.isClusterInInput() && !t.isClusterUnchanged()
	literals := t.patchLiterals(usage)
	for _, workerKind := range model.WorkerLists {
		for _, e := range t.new.Get("spec", "topology", "workers", workerKind.Field).Items() {
			key := poolKey{workerKind.Kind.Kind, e.Get("name").Text()}
			signature := t.poolSignature(key, e, usage)
			if signature == "" || literals.contain(key.pool) {
				continue
			}
			entryIsEdited := clusterIsEdited && t.poolSignature(key, oldEntries[key], usage) != signature
			if entryIsEdited {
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

	patchesMayReadSize := usage.readsReplicas || t.after.blueprint.hasExtensions()
	sizeIsValid := entry.Get("replicas").Count() != nil // a pool with an invalid size must be generated, and fail
	if sizeIsValid && !patchesMayReadSize {
		delete(fields, "replicas")
	}
	text, _ := json.Marshal([]any{key.kind, fields, t.before.version(key), t.after.version(key), t.deferrals[key], t.keepsRequestedVersion[key]})
	return string(text)
}

// withoutDuplicatePools returns a copy of the Cluster without the entries that have a representative.
func (state *topologyState) withoutDuplicatePools(cluster engine.Object) engine.Object {
	if len(state.representatives) == 0 {
		return cluster
	}
	cluster = maps.Clone(cluster)
	spec := maps.Clone(cluster["spec"].(engine.Object))
	topology := maps.Clone(spec["topology"].(engine.Object))
	workers := maps.Clone(topology["workers"].(engine.Object))
	cluster["spec"] = spec
	spec["topology"] = topology
	topology["workers"] = workers

	for _, workerKind := range model.WorkerLists {
		list, _ := workers[workerKind.Field].([]any)
		kept := []any{}
		for _, e := range list {
			entry, _ := e.(engine.Object)
			name, _ := entry["name"].(string)
			if _, isDuplicate := state.representatives[poolKey{workerKind.Kind.Kind, name}]; !isDuplicate {
				kept = append(kept, e)
			}
		}
		workers[workerKind.Field] = kept
	}
	return cluster
}

func (p *pool) copyVerdict(from *pool) {
	p.Kind = from.Kind
	p.setOutcome(from.currentOutcome())
	p.fixedImageField = from.fixedImageField
	p.IgnoredEdits = from.IgnoredEdits
	p.ByImage = from.ByImage
	p.TemplateChanges = from.TemplateChanges
	p.Hosted = from.Hosted
	p.orderRemedy = from.orderRemedy
	p.newMachines = from.newMachines
}

// canShareVerdict reports whether a pool's verdict depends only on its generated objects, so that
// duplicates can copy it. Notes cannot be copied, because they name the pool.
func (t *topology) canShareVerdict(p *pool) bool {
	if p == nil || len(p.notes) > 0 {
		return false
	}
	if t.deferrals[p.key] == resumedMaybeBehind {
		return false // Its upgrade is no longer deferred, and the base does not show which version it runs.
	}
	return t.before.isFullyGenerated() && t.after.isFullyGenerated()
}
