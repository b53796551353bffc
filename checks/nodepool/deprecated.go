package nodepool

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health"
)

// UndeterminedRule is the id of the rule about several candidate states.
//
// Deprecated: Use hazards.UndeterminedRule.
const UndeterminedRule = "nodepool/undetermined"

// Names from HyperShift's API.
//
// Deprecated: Use HyperShift's own constants.
const (
	AnnotationReached   = annotationPrefix + "ignition-reached"
	ConfigUpdatePending = configUpdatePending
	ReconcileActive     = "ReconciliationActive"
)

// Kinds that belong to a NodePool.
//
// Deprecated: Write a [model.GroupKind].
var (
	HostedControlKind = hostedControlKind
	MachineKind       = machineKind
	DeploymentKind    = model.GroupKind{Group: "apps", Kind: "Deployment"}
)

// ReferenceHash extracts the deployed hash from the name of a bootstrap Secret.
//
// Deprecated: Read Pool.Workload.
func ReferenceHash(name string) string { return referenceHash(name) }

// Request is the hash that the running rollout was started for.
//
// Deprecated: Read the fields Target and InProgress.
func (w World) Request() string { return w.recordedRequest() }

// IsOutdated reports whether the operator needs new Secrets for the pool.
//
// Deprecated: Read the state of the explained [Pool].
func (w World) IsOutdated() bool { return w.isOutdated() }

// Selection says which pools are wanted; empty fields do not restrict.
//
// Deprecated: Filter [Fleet.Pools].
type Selection struct {
	// Names are NAME or NAMESPACE/NAME.
	Names         []string
	Namespace     string
	HostedCluster string
	// Matches is a label selector over the NodePool's labels.
	Matches func(labels map[string]string) bool
}

// Select returns the wanted pools in order, and the names that no pool has.
//
// Deprecated: Filter [Fleet.Pools].
func (f *Fleet) Select(s Selection) (pools []*Pool, missing []string) {
	seen := map[string]bool{}
	for _, p := range f.Pools() {
		if s.selects(p) {
			pools = append(pools, p)
			seen[p.Name] = true
			seen[p.ID()] = true
		}
	}

	for _, name := range s.Names {
		if !seen[name] {
			missing = append(missing, name)
			seen[name] = true
		}
	}
	return pools, missing
}

func (s Selection) selects(p *Pool) bool {
	inNamespace := s.Namespace == "" || s.Namespace == p.Namespace
	inCluster := slices.Contains([]string{"", p.ClusterName, p.Namespace + "/" + p.ClusterName}, s.HostedCluster)
	if !inNamespace || !inCluster {
		return false
	}

	named := slices.Contains(s.Names, p.Name) || slices.Contains(s.Names, p.ID())
	if len(s.Names) > 0 && !named {
		return false
	}

	labels := map[string]string{}
	for key, value := range p.Object.Get("metadata", "labels").Fields() {
		labels[key] = value.Text()
	}
	return s.Matches == nil || s.Matches(labels)
}

// Failed reports whether the message tells of a failure.
//
// Deprecated: Words prove nothing, as they include the names of objects. Read [Pool.Health].
func (c Condition) Failed() bool {
	return health.Condition(c).Failed() //nolint:staticcheck // both are deprecated
}
