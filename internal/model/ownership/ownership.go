// Package ownership tells which fields of a stored object an apply removes when the
// manifest omits them, and which it leaves alone.
package ownership

import (
	"slices"
	"strings"

	"go.yaml.in/yaml/v3"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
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
	// otherManagers are the parts of managedFields at this path that belong to anybody but the applier.
	otherManagers []model.Value
	// showsApplier is false if the object does not show who applies it. Then whatever any manager wrote
	// counts as owned.
	showsApplier bool
	// mayBeRenamed is true if the applier wrote fields that the object's API version names differently. It may
	// own spec.rollout.strategy, for example, although its record says spec.strategy.
	mayBeRenamed bool
	// mayBeIncomplete is true for an infrastructure cluster whose records cannot prove that an apply keeps a field.
	// After a restore, for example, Helm 3 removes an AWSCluster's additionalTags although it has no record of them.
	mayBeIncomplete bool

	// manual says what people have set at this path. An apply may remove that in two situations, which
	// manual_edits.go describes: if Helm 3 is the applier, and inside a list that the apply replaces.
	manual                         []manualRecord
	appliedByHelm3, inReplacedList bool
	// holds are the fields at and below this path that stay if a person has set them.
	holds fieldTree
}

// Certain reports whether Owned is exact. If it is not, fields count as owned that the applier may never have set.
func (f Fields) Certain() bool { return f.showsApplier && !f.mayBeRenamed && !f.mayBeIncomplete }

// isUnknown is true for an object without records. Every field then counts as owned.
func (f Fields) isUnknown() bool { return len(f.ownershipRecords) == 0 }

// patchingAppliers compute a patch themselves, so the server records their applies as updates. Each is the
// prefix of a manager's name.
var patchingAppliers = slices.Concat(clientSideAppliers, helmAppliers)

// helmAppliers compute their patch from the previous release, unless they apply server-side, as Helm 4 does.
var helmAppliers = []string{"helm", "terraform-provider-helm"}

// clientSideAppliers keep their manifest in the last-applied annotation. That is more precise than their entries
// of managedFields, which include defaults, and stay behind if the manifest moves to another API version.
var clientSideAppliers = []string{"kubectl-client-side-apply", "argocd-controller", "argocd-application-controller"}

// Of returns the ownership of an object from a cluster. convert, if not nil, converts the last applied manifest
// to the object's API version, or returns it unchanged.
func Of(stored *model.Object, convert func(applied, like *model.Object) *model.Object) Fields {
	applied := lastApplied(stored)
	if applied != nil && convert != nil {
		applied = convert(applied, stored)
	}
	records, showsApplier := applierRecords(stored, applied)

	f := Fields{showsApplier: showsApplier, holds: holdFields}
	for _, r := range records {
		f.ownershipRecords = append(f.ownershipRecords, r.fields)
		f.mayBeRenamed = f.mayBeRenamed || r.hasRenamedFields(stored)
	}
	managers := stored.Find("metadata", "managedFields").Items()
	own := appliers(managers)
	f.manual, f.appliedByHelm3 = manualRecords(managers), slices.ContainsFunc(own, patchesAsHelm)
	if applied == nil && kinds.RoleOf(stored.GroupKind()) == kinds.InfrastructureCluster {
		f.mayBeIncomplete = f.appliedByHelm3 || !slices.ContainsFunc(own, deploysServerSide)
	}
	for _, m := range managers {
		if showsApplier && !slices.Contains(own, m) {
			f.otherManagers = append(f.otherManagers, m.Find("fieldsV1"))
		}
	}
	return f
}

// record says which fields an applier wrote, by their paths in one API version.
type record struct {
	apiVersion string
	fields     model.Value
}

// applierRecords returns the records of the object's applier or, if that is unknown, of all who wrote its spec.
// applied is the last applied manifest, or nil.
func applierRecords(stored, applied *model.Object) (records []record, showsApplier bool) {
	managers := stored.Find("metadata", "managedFields").Items()
	owners := appliers(managers)
	if stored.Kind == "Cluster" {
		// The topology controller applies only two references of a Cluster.
		owners = lists.Filter(owners, func(m model.Value) bool { return managerName(m) != "capi-topology" })
	}
	if applied != nil {
		records = append(records, record{applied.APIVersion, applied.Value})
		owners = slices.DeleteFunc(owners, func(m model.Value) bool {
			return m.Find("operation").Text() != "Apply" && slices.Contains(clientSideAppliers, managerName(m))
		})
	}

	showsApplier = applied != nil || len(owners) > 0
	if !showsApplier {
		owners = lists.Filter(managers, writesSpec)
	}
	for _, m := range owners {
		records = append(records, record{m.Find("apiVersion").Text(), m.Find("fieldsV1")})
	}
	return records, showsApplier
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

func hasNamePrefix(manager model.Value, prefixes []string) bool {
	return slices.ContainsFunc(prefixes, func(prefix string) bool { return strings.HasPrefix(managerName(manager), prefix) })
}

func patchesAsHelm(manager model.Value) bool {
	return hasNamePrefix(manager, helmAppliers) && manager.Find("operation").Text() != "Apply"
}

// deploysServerSide reports whether a known tool applies server-side. Any other such manager may be a controller,
// or a person who has applied one field with kubectl.
func deploysServerSide(manager model.Value) bool {
	return manager.Find("operation").Text() == "Apply" && rankOf(manager) == rankGitOpsTool
}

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
		applies := appliesServerSide || hasNamePrefix(m, patchingAppliers)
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
		f = f.child(key)
	}
	return f
}

func (f Fields) child(key string) Fields {
	child := f
	child.holds = f.holds[key]
	child.manual = slices.DeleteFunc(f.manualRecordsOfField(key), func(r manualRecord) bool { return child.holds.covers(r.fields) })
	child.mayBeRenamed = f.mayBeRenamed && (!f.isRecorded() || !slices.Contains(neverRenamed, key))
	child.otherManagers = lists.FilterMap(f.otherManagers, func(set model.Value) (model.Value, bool) {
		below := set.Find("f:" + key)
		return below, below.Present()
	})
	// An atomic map has a single owner, so a map is not atomic if another manager owns one of its fields.
	mayBeAtomic := len(child.otherManagers) == 0
	child.ownershipRecords = lists.Map(f.ownershipRecords, func(record model.Value) model.Value {
		if inLastApplied := record.Find(key); inLastApplied.Present() {
			return inLastApplied
		}
		if mayBeAtomic && ownsWholeMap(record) {
			return record
		}
		return record.Find("f:" + key)
	})
	return child
}

// ownsWholeMap reports whether the record is an empty set of managedFields, as that of an atomic map is.
// Applying "spec: {}" leaves such a record too, but a spec is never atomic.
func ownsWholeMap(record model.Value) bool {
	if !record.IsMap() || !record.Blank() {
		return false
	}
	path := record.Path()
	return strings.Contains(path, "fieldsV1") && !strings.HasSuffix(strings.TrimRight(path, `"]`), "f:spec")
}

// Owned reports whether an apply that omits the field removes it, or may do so.
func (f Fields) Owned() bool {
	return f.isUnknown() || f.mayBeIncomplete || f.isRecorded() || f.mayBeRenamed && !f.belongsToOtherManager()
}

// CertainlyOwned reports whether the applier is known to have set the field.
func (f Fields) CertainlyOwned() bool { return f.showsApplier && f.isRecorded() }

func (f Fields) isRecorded() bool {
	return slices.ContainsFunc(f.ownershipRecords, model.Value.Present)
}

// belongsToOtherManager reports whether somebody else has set the field itself, and not only fields below it.
func (f Fields) belongsToOtherManager() bool {
	return slices.ContainsFunc(f.otherManagers, func(set model.Value) bool { return set.Blank() || set.Find(".").Present() })
}
