package ownership

import (
	"slices"
	"strings"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// Role says whether a field manager applies the object's manifests.
type Role int

const (
	// Other managers may be controllers, scripts or people.
	Other Role = iota
	// Applier is the manager that most likely applies the manifests.
	Applier
	// Manual is kubectl edit, a console, a user of the scale subresource, or any kubectl command on an
	// object that another program applies.
	Manual
)

// Manager is one entry of managedFields.
type Manager struct {
	Fields
	Name string
	Role Role
	// Time is when the manager last changed any of its fields.
	Time time.Time
}

// rollbackTools can restore an earlier release without a commit. Each is the prefix of a manager's name.
var rollbackTools = []string{"helm", "terraform-provider-helm", "fleetagent", "argocd"}

// CanRollBack reports whether the manager can write earlier values without a commit that has them.
func (m Manager) CanRollBack() bool {
	return isKubectl(m.Name) || isConsole(m.Name) || isRollbackTool(m.Name)
}

// isConsole reports whether the manager is a web console or k9s. The API server names a manager after
// its user agent, which starts with Mozilla in every browser.
func isConsole(manager string) bool { return manager == "Mozilla" || manager == "k9s" }

func isKubectl(manager string) bool { return strings.HasPrefix(manager, "kubectl") }

func isRollbackTool(manager string) bool {
	return slices.ContainsFunc(rollbackTools, func(tool string) bool { return strings.HasPrefix(manager, tool) })
}

// applierRank says how strongly an entry of managedFields suggests that its manager applies the manifests.
type applierRank int

// The ranks, from the weakest to the strongest.
const (
	rankNone applierRank = iota
	rankAnyWriter
	rankKubectlApply
	rankServerSideApply
	rankGitOpsTool
)

func rankOf(entry model.Value) applierRank {
	manager := managerName(entry)
	applies := entry.Find("operation").Text() == "Apply" || manager == "kubectl-client-side-apply"
	hasContent := writesSpec(entry) || entry.Find("fieldsV1", "f:data").Present()

	switch {
	case entry.Find("subresource").Exists():
		return rankNone
	case manager == "kustomize-controller", isRollbackTool(manager):
		return rankGitOpsTool
	case isKubectl(manager) && applies && hasContent:
		return rankKubectlApply
	case isKubectl(manager):
		return rankNone
	case manager == "capi-topology":
		// On a Cluster, the topology controller applies only two references.
		return rankAnyWriter
	case applies && hasContent:
		return rankServerSideApply
	}
	return rankAnyWriter
}

// Managers lists the field managers of a stored object.
func Managers(stored *model.Object) []Manager {
	entries := stored.Find("metadata", "managedFields").Items()
	best := rankAnyWriter
	for _, entry := range entries {
		best = max(best, rankOf(entry))
	}

	managers := make([]Manager, len(entries))
	for i, entry := range entries {
		managers[i] = Manager{
			Fields: Fields{ownershipRecords: []model.Value{entry.Find("fieldsV1")}, showsApplier: true},
			Name:   managerName(entry),
			Role:   roleOf(entry, best),
			Time:   entry.Find("time").Time(),
		}
	}
	return managers
}

// roleOf classifies an entry, given the highest rank among all entries of the object.
func roleOf(entry model.Value, best applierRank) Role {
	switch {
	case entry.Find("subresource").Text() == "scale", managerName(entry) == "kubectl-edit", isConsole(managerName(entry)):
		return Manual
	case rankOf(entry) == best:
		return Applier
	case isKubectl(managerName(entry)) && best > rankKubectlApply:
		return Manual
	}
	return Other
}
