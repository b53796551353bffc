package format

import (
	"slices"
	"strings"

	"go.yaml.in/yaml/v3"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// fieldSet lists the dotted paths that format 1 stored for a kind. A snapshot is a saved copy of manifests
// that a later check reads. Its first format dropped all other fields, and such files must still work.
type fieldSet []string

// v1Kinds has the fields that format 1 stored. It must never change.
var v1Kinds = map[string]fieldSet{
	"Cluster":            {"spec.paused", "spec.controlPlaneRef", "spec.infrastructureRef", "spec.topology"},
	"ClusterClass":       {"spec.kubernetesVersions", "spec.upgrade", "spec.workers", "spec.controlPlane.machineInfrastructure"},
	"MachineDeployment":  {"spec"},
	"MachinePool":        {"spec"},
	"NodePool":           {"spec"},
	"MachineHealthCheck": {"spec.selector", "spec.clusterName"},
	"TerraformCluster":   {"spec.defaults.drift"},
	"TerraformMachinePool": {
		"spec.membershipRefreshIntervalSeconds", "spec.drift", "spec.defaults.drift", "spec.providerID", "spec.providerIDList", "spec.failureDomains",
	},
	"TerraformMachinePoolTemplate": {
		"spec.template.spec.membershipRefreshIntervalSeconds", "spec.template.spec.drift", "spec.template.spec.defaults.drift", "spec.template.spec.failureDomains",
	},
	"HostedCluster": {
		"spec.release", "spec.pullSecret.name", "spec.additionalTrustBundle.name", "spec.imageContentSources", "spec.configuration",
		"spec.networking", "spec.platform", "spec.infraID", "spec.capabilities", "spec.services",
	},
}

func isControlPlane(o *model.Object) bool { return strings.HasPrefix(o.Group(), "controlplane.") }

// v1Fields returns the fields that format 1 stored of an object, or nil if it omitted the kind.
func v1Fields(o *model.Object) fieldSet {
	if isControlPlane(o) {
		return fieldSet{"spec.version", "spec.replicas", "spec.agentConfig.version"}
	}
	return v1Kinds[o.Kind]
}

// stores reports whether format 1 kept the field at a path. It dropped variables and
// patches at any depth.
func (f fieldSet) stores(path string) bool {
	return !strings.HasSuffix(path, ".variables") && !strings.HasSuffix(path, ".patches") &&
		slices.ContainsFunc(f, func(field string) bool { return strings.HasPrefix(path+".", field+".") })
}

// storesPartOf reports whether a stored field lies below a path.
func (f fieldSet) storesPartOf(path string) bool {
	return slices.ContainsFunc(f, func(field string) bool { return strings.HasPrefix(field, path+".") })
}

// storesAllOf reports whether format 1 would have kept every field of a value.
func (f fieldSet) storesAllOf(path string, v model.Value) bool {
	for key, field := range v.Fields() {
		if !f.storesAllOf(path+"."+key, field) {
			return false
		}
	}
	for _, item := range v.Items() {
		if !f.storesAllOf(path, item) { // paths have no list indexes
			return false
		}
	}
	return f.stores(path) || f.storesPartOf(path)
}

// IsV1 reports whether format 1 could have written all of these objects. That is the only way to
// recognize it in a snapshot without a version marker.
func IsV1(objects []*model.Object) bool {
	return !slices.ContainsFunc(objects, func(o *model.Object) bool { return !v1Fields(o).storesAllOf("spec", o.Get("spec")) })
}

// WholeInV1 reports whether format 1 stored the whole spec of an object.
func WholeInV1(o *model.Object) bool { return v1Fields(o).stores("spec") }

// FillV1 completes an object from a snapshot of format 1. It takes the dropped fields from base, the
// object that it is compared with, so that they do not look removed. It reports whether any were added.
//
// Of a control plane, for example, the snapshot has spec.version but not spec.kubeadmConfigSpec. The result
// keeps the snapshot's version, and has the kubeadmConfigSpec of base.
func FillV1(o, base *model.Object) (whole *model.Object, filled bool) {
	whole = model.EditedCopy(o, func(n *yaml.Node) { filled = v1Fields(o).fill(n, "spec", "spec", base.Get("spec")) })
	return whole, filled
}

// fill copies the dropped parts of base into parent[key], and reports whether there were any. path is the
// full path of that field.
func (f fieldSet) fill(parent *yaml.Node, key, path string, base model.Value) bool {
	if !base.Exists() {
		return false
	}

	field := nodeAt(parent, key) // a new, zero node if it is absent
	switch {
	case f.stores(path):
		if field.IsZero() {
			return false // it would have been stored, so it really is absent
		}
		return f.fillBelow(field, path, base) // it may lack variables or patches
	case f.storesPartOf(path):
		filled := f.fillBelow(field, path, base)
		if filled {
			setNodeAt(parent, field, key)
		}
		return filled
	default: // the whole field was dropped
		setNodeAt(parent, base.Node(), key)
		return true
	}
}

// fillBelow calls fill for each child of base. List items are matched by name.
func (f fieldSet) fillBelow(n *yaml.Node, path string, base model.Value) bool {
	filled := false
	for key, field := range base.Fields() {
		filled = f.fill(n, key, path+"."+key, field) || filled
	}
	for _, old := range base.Items() {
		name := old.Get("name").Text()
		if i := slices.IndexFunc(n.Content, func(item *yaml.Node) bool { return name != "" && nodeAt(item, "name").Value == name }); i >= 0 {
			filled = f.fillBelow(n.Content[i], path, old) || filled
		}
	}
	return filled
}
