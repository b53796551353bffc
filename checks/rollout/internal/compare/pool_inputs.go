package compare

import (
	"maps"
	"reflect"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// If a pool's objects cannot be generated, for example because its ClusterClass is not in git, the pool
// can still be shown not to roll: equal inputs generate equal objects. So an edit of the entry md-1
// leaves md-0 alone. This file compares the parts of a Cluster that one pool is generated from.

// samePoolInputs reports whether everything that a pool is generated from is unchanged.
func (t *topology) samePoolInputs(p *pool) bool {
	if !t.sameClass() {
		return false
	}

	// Patches that are unknown or external may read any label or annotation.
	mayReadMetadata := !t.before.blueprint.isReadable() || t.before.blueprint.External
	if mayReadMetadata && t.editsMetadata() {
		return false
	}

	old := poolInputs(t.before.store.data(t.old), p.key)
	changed := poolInputs(t.after.store.data(t.new), p.key)
	mayReadReplicas := !t.before.hasClass() || t.builtinUsage().readsReplicas
	if !mayReadReplicas {
		dropReplicas(old)
		dropReplicas(changed)
	}
	return reflect.DeepEqual(old, changed) && t.keepsVersion(p.key)
}

// editsMetadata reports whether the change edits labels or annotations of the Cluster that a patch may read.
func (t *topology) editsMetadata() bool {
	return len(t.editedKeys("labels"))+len(t.editedKeys("annotations")) > 0
}

// editedKeys lists the Cluster's changed labels or annotations. It skips the keys of Kubernetes and of
// this tool, which patches are assumed not to read.
func (t *topology) editedKeys(section string) []string {
	var keys []string
	oldValues := t.old.Get("metadata", section)
	newValues := t.new.Get("metadata", section)
	for key, value := range newValues.Fields() {
		if value.Text() != oldValues.Get(key).Text() {
			keys = append(keys, key)
		}
	}

	for key := range oldValues.Fields() {
		// A live object may have keys that others wrote, which applying the manifest does not remove.
		if !newValues.Get(key).Present() && t.old.Provenance() != model.Stored {
			keys = append(keys, key)
		}
	}

	return slices.DeleteFunc(keys, func(key string) bool {
		domain, _, _ := strings.Cut(key, "/")
		ofKubernetes := strings.HasSuffix(domain, "k8s.io") || strings.HasSuffix(domain, "kubernetes.io")
		return ofKubernetes || domain == "rollout-pin.dev"
	})
}

// poolInputs returns the parts of a Cluster that one pool is generated from: its network, and its
// topology without the other pools. For a worker pool, the key "workers" holds only its own entry.
func poolInputs(cluster map[string]any, key poolKey) map[string]any {
	spec, _ := cluster["spec"].(map[string]any)
	topology, _ := spec["topology"].(map[string]any)
	out := map[string]any{"network": spec["clusterNetwork"]}
	for field, value := range topology {
		switch {
		case field == "workers":
			out[field] = withoutRedundantVersion(entryOf(value, key), topology["version"])
		case field != "controlPlane" || key.isControlPlane():
			out[field] = value
		}
	}
	return out
}

// dropReplicas removes the pool's size from a result of poolInputs. The Cluster is not modified.
func dropReplicas(parts map[string]any) {
	for name, part := range parts {
		if fields, isMap := part.(map[string]any); isMap && name != "network" {
			fields = maps.Clone(fields)
			delete(fields, "replicas")
			parts[name] = fields
		}
	}
}

// withoutRedundantVersion drops a worker entry's own version if it equals the topology's.
func withoutRedundantVersion(entry, version any) any {
	fields, ok := entry.(map[string]any)
	if !ok || fields["version"] != version {
		return entry
	}
	fields = maps.Clone(fields)
	delete(fields, "version")
	return fields
}

// entryOf returns a pool's entry in the decoded spec.topology.workers, or nil.
func entryOf(workers any, key poolKey) any {
	lists, _ := workers.(map[string]any)
	for _, workerKind := range model.WorkerLists {
		list, _ := lists[workerKind.Field].([]any)
		for _, item := range list {
			if e, _ := item.(map[string]any); workerKind.Kind.Kind == key.kind && e["name"] == key.pool {
				return e
			}
		}
	}
	return nil
}
