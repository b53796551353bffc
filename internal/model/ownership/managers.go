package ownership

import (
	"slices"
	"strings"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// Role says whether the writes of a field manager are deliveries of manifests.
type Role int

const (
	// Other managers may be controllers, scripts or people.
	Other Role = iota
	// Applier delivers the object: no other manager has a better claim to that.
	Applier
	// Manual is kubectl edit or a console, whoever uses the scale subresource, and any command of kubectl on an
	// object that another program delivers.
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

// restoringTools can put back an earlier release without a commit. Each is the start of a manager's name.
var restoringTools = []string{"helm", "terraform-provider-helm", "fleetagent", "argocd"}

// CanRollBack reports whether the manager can write earlier values without a commit that has them.
func (m Manager) CanRollBack() bool {
	return isKubectl(m.Name) || isConsole(m.Name) || isRestoringTool(m.Name)
}

// isConsole goes by the start of the user agent, which the API server takes for the manager's
// name. That of every browser is Mozilla.
func isConsole(manager string) bool { return manager == "Mozilla" || manager == "k9s" }

func isKubectl(manager string) bool { return strings.HasPrefix(manager, "kubectl") }

func isRestoringTool(manager string) bool {
	return slices.ContainsFunc(restoringTools, func(tool string) bool { return strings.HasPrefix(manager, tool) })
}

// claim is how strongly an entry of managedFields suggests that its manager delivers the object.
type claim int

// The claims, from the weakest to the strongest.
const (
	noClaim claim = iota
	// updates is any program that writes the object.
	updates
	appliesWithKubectl
	appliesServerSide
	isDeliveryTool
)

func claimOf(entry model.Value) claim {
	manager := name(entry)
	applies := entry.Find("operation").Text() == "Apply" || manager == "kubectl-client-side-apply"
	hasContent := writesSpec(entry) || entry.Find("fieldsV1", "f:data").Present()

	switch {
	case entry.Find("subresource").Exists():
		return noClaim
	case manager == "kustomize-controller", isRestoringTool(manager):
		return isDeliveryTool
	case isKubectl(manager) && applies && hasContent:
		return appliesWithKubectl
	case isKubectl(manager):
		return noClaim
	case manager == "capi-topology": // on a Cluster it applies only two references
		return updates
	case applies && hasContent:
		return appliesServerSide
	}
	return updates
}

// Managers lists the field managers of a stored object.
func Managers(stored *model.Object) []Manager {
	entries := stored.Find("metadata", "managedFields").Items()
	best := updates
	for _, entry := range entries {
		best = max(best, claimOf(entry))
	}

	managers := make([]Manager, len(entries))
	for i, entry := range entries {
		managers[i] = Manager{
			Fields: Fields{records: []model.Value{entry.Find("fieldsV1")}, Certain: true},
			Name:   name(entry),
			Role:   roleOf(entry, best),
			Time:   entry.Find("time").Time(),
		}
	}
	return managers
}

// roleOf takes the best claim that any manager of the object has.
func roleOf(entry model.Value, best claim) Role {
	switch {
	case entry.Find("subresource").Text() == "scale", name(entry) == "kubectl-edit", isConsole(name(entry)):
		return Manual
	case claimOf(entry) == best:
		return Applier
	case isKubectl(name(entry)) && best > appliesWithKubectl:
		return Manual
	}
	return Other
}
