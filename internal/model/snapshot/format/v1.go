package format

import (
	"slices"
	"strings"

	"go.yaml.in/yaml/v3"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// fieldSet lists the dotted paths that format 1 of the snapshot command stored for a kind. That format
// dropped all other fields.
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

// leadsTo reports whether a stored field lies below a path.
func (f fieldSet) leadsTo(path string) bool {
	return slices.ContainsFunc(f, func(field string) bool { return strings.HasPrefix(field, path+".") })
}

// storesAllOf reports whether format 1 would have kept every field of a value.
func (f fieldSet) storesAllOf(path string, v model.Value) bool {
	for key, field := range v.Fields() {
		if !f.storesAllOf(path+"."+key, field) {
			return false
		}
	}
	return (f.stores(path) || f.leadsTo(path)) && !slices.ContainsFunc(v.Items(), func(item model.Value) bool { return !f.storesAllOf(path, item) })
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
func FillV1(o, base *model.Object) (whole *model.Object, filled bool) {
	whole = editedCopy(o, func(n *yaml.Node) { filled = v1Fields(o).fill(n, "spec", "spec", base.Get("spec")) })
	return whole, filled
}

// fill copies the dropped parts of base's field into parent[key], and reports whether there were any.
func (f fieldSet) fill(parent *yaml.Node, key, path string, base model.Value) bool {
	n := nodeAt(parent, key)
	switch {
	case !base.Exists():
		return false
	case f.stores(path):
		return !n.IsZero() && f.fillBelow(n, path, base)
	case !f.leadsTo(path):
		n = base.Node()
	case !f.fillBelow(n, path, base):
		return false
	}
	setNodeAt(parent, n, key)
	return true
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
