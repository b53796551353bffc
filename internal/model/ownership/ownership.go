// Package ownership tells which fields of a stored object an apply removes when the
// manifest omits them, and which it leaves alone.
package ownership

import (
	"slices"
	"strings"

	"go.yaml.in/yaml/v3"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/docsize"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Fields says which fields at and below one path of an object are owned by its applier, the tool that
// applies its manifests. If a manifest omits spec.replicas, for example, an apply removes the field if the
// applier had set it, but keeps it if an autoscaler had.
type Fields struct {
	// ownershipRecords say what the applier wrote at this path. A record is absent if it wrote nothing, and
	// otherwise has one of two forms:
	//
	//	{replicas: 3}       a part of kubectl's last-applied annotation
	//	{"f:replicas": {}}  a part of an entry of managedFields
	ownershipRecords []model.Value
	// Certain is false if the object does not show who applies it. Then whatever any manager wrote
	// counts as owned.
	Certain bool
}

// unknownOwnership is for an object without usable records. Every field then counts as owned.
func unknownOwnership() Fields { return Fields{} }

func (f Fields) isUnknown() bool { return len(f.ownershipRecords) == 0 }

// patchingAppliers compute a three-way patch themselves, so the server records their
// applies as updates.
var patchingAppliers = []string{"kubectl-client-side-apply", "argocd-controller", "argocd-application-controller", "helm", "helm-controller", "terraform-provider-helm"}

// Of returns the ownership of an object from a cluster. It is unknown if it was recorded for another API
// version, whose fields may differ. convert, if not nil, converts the last applied manifest to avoid that.
func Of(stored *model.Object, convert func(applied, like *model.Object) *model.Object) Fields {
	var f Fields
	applied := lastApplied(stored)
	hasLastApplied := applied != nil
	if hasLastApplied {
		if convert != nil {
			applied = convert(applied, stored)
		}
		if applied.APIVersion != stored.APIVersion {
			return unknownOwnership()
		}
		f.ownershipRecords = append(f.ownershipRecords, applied.Value)
	}

	managers := stored.Find("metadata", "managedFields").Items()
	owners := appliers(managers)
	if stored.Kind == "Cluster" {
		// The topology controller applies only two references of a Cluster.
		owners = lists.Filter(owners, func(m model.Value) bool { return managerName(m) != "capi-topology" })
	}
	if hasLastApplied {
		// The last-applied annotation is more precise than this manager's entry.
		owners = lists.Filter(owners, func(m model.Value) bool { return managerName(m) != "kubectl-client-side-apply" })
	}

	f.Certain = hasLastApplied || len(owners) > 0
	if !f.Certain {
		owners = lists.Filter(managers, writesSpec)
	}
	for _, m := range owners {
		if m.Find("apiVersion").Text() != stored.APIVersion {
			return unknownOwnership()
		}
		f.ownershipRecords = append(f.ownershipRecords, m.Find("fieldsV1"))
	}
	return f
}

func lastApplied(o *model.Object) *model.Object {
	var node yaml.Node
	text, _ := o.Annotation(model.LastApplied)
	if text == "" || docsize.Check([]byte(text)) != nil || yaml.Unmarshal([]byte(text), &node) != nil {
		return nil
	}
	return model.NewObject(&node, o.Origin)
}

func managerName(manager model.Value) string { return manager.Find("manager").Text() }

func writesSpec(manager model.Value) bool { return manager.Find("fieldsV1", "f:spec").Present() }

// appliers returns the managers that apply manifests. Flux takes over the fields that kubectl wrote, so
// under Flux those managers count too.
func appliers(managers []model.Value) []model.Value {
	hasFlux := slices.ContainsFunc(managers, func(m model.Value) bool { return managerName(m) == "kustomize-controller" })
	isSynced := slices.ContainsFunc(managers, syncsSpec)
	return lists.Filter(managers, func(m model.Value) bool {
		if m.Find("subresource").Exists() {
			return false
		}
		// Beside Flux or Argo CD, another server-side manager is a script or a person, whose fields a sync leaves alone.
		appliesServerSide := m.Find("operation").Text() == "Apply" && (!isSynced || rankOf(m) == rankGitOpsTool || isKubectl(managerName(m)))
		applies := appliesServerSide || slices.ContainsFunc(patchingAppliers, func(p string) bool { return strings.HasPrefix(managerName(m), p) })
		takenOverByFlux := hasFlux && (strings.HasPrefix(managerName(m), "kubectl") || managerName(m) == "before-first-apply")
		return (applies && writesSpec(m)) || takenOverByFlux
	})
}

// syncsSpec reports whether the manager is Flux or Argo CD, and applies the object's spec server-side.
func syncsSpec(manager model.Value) bool {
	isGitOpsTool := managerName(manager) == "kustomize-controller" || managerName(manager) == "argocd-controller"
	return isGitOpsTool && manager.Find("operation").Text() == "Apply" && writesSpec(manager)
}

// ServerSideManager names the manager that applies the object server-side, "" if none does.
func ServerSideManager(stored *model.Object) string {
	for _, m := range appliers(stored.Find("metadata", "managedFields").Items()) {
		if m.Find("operation").Text() == "Apply" {
			return managerName(m)
		}
	}
	return ""
}

// None returns an ownership of no fields, so that every omitted field is retained.
func None() Fields { return Fields{ownershipRecords: []model.Value{{}}} } // one record, in which nothing is present

// Get returns the ownership of a nested field.
func (f Fields) Get(keys ...string) Fields {
	for _, key := range keys {
		f.ownershipRecords = lists.Map(f.ownershipRecords, func(record model.Value) model.Value { return childRecord(record, key) })
	}
	return f
}

func childRecord(record model.Value, key string) model.Value {
	if inLastApplied := record.Find(key); inLastApplied.Present() {
		return inLastApplied
	}
	if ownsWholeMap(record) {
		return record
	}
	return record.Find("f:" + key)
}

// ownsWholeMap reports whether the record is an empty set of managedFields, as that of an atomic map is.
func ownsWholeMap(record model.Value) bool {
	return record.IsMap() && record.Blank() && strings.Contains(record.Path(), "fieldsV1")
}

// Owned reports whether an apply that omits the field removes it.
func (f Fields) Owned() bool {
	return f.isUnknown() || slices.ContainsFunc(f.ownershipRecords, model.Value.Present)
}
