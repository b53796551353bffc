package source

import (
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source/internal/cluster"
)

type (
	// Getter gives access to a cluster. The ConfigFlags of cli-runtime implement it.
	Getter = cluster.Getter
	// Cluster reads lists and single objects from one cluster. It cannot write.
	Cluster = cluster.Cluster
	// Resource is a kind that a command reads from clusters.
	Resource = cluster.Resource
	// Listing is a request to list one resource.
	Listing = cluster.Listing
	// Reading is the result of lists, with the kinds and namespaces that could not be listed.
	Reading = cluster.Reading
	// Watch keeps the objects of one cluster up to date, for a command that reads them repeatedly.
	Watch = cluster.Watch
	// Change reports that a watched object was added, changed or deleted.
	Change = cluster.Change
	// Lease keeps the objects watched from which a result was computed.
	Lease = cluster.Lease
)

// TemplateEvidence is the id of the "not evaluated" note about a referenced object that could not be
// read.
const TemplateEvidence = cluster.TemplateEvidence

// NewCluster returns a client for a cluster. It sends no request yet.
func NewCluster(getter Getter, name string) (*Cluster, error) {
	return cluster.NewCluster(getter, name)
}

// NewWatch returns a Watch for the kubeconfig context name. The access function is called for every
// connection, and should reload the kubeconfig. The pause function returns the time between polls.
func NewWatch(name string, access func() Getter, pause func(begun time.Time) time.Duration) *Watch {
	return cluster.NewWatch(name, access, pause)
}

// Roles returns the ClusterRoles that the commands need, by file name.
func Roles() (map[string][]byte, error) { return cluster.Roles() }

// PoolResources returns NodePools and HostedClusters.
func PoolResources() []Resource { return cluster.PoolResources() }

// ResourcesOfClusterPools returns Clusters, MachinePools and control planes.
func ResourcesOfClusterPools() []Resource { return cluster.ResourcesOfClusterPools() }

// NamesOfClusters returns HostedClusters and Clusters as metadata, for dividing pools among shards.
func NamesOfClusters() []Resource { return cluster.NamesOfClusters() }

// PoolNames returns all kinds of pools, for dividing them among shards.
func PoolNames() []Resource { return cluster.PoolNames() }

// WorkerResources returns MachineDeployments, MachineSets and Machines.
func WorkerResources() []Resource { return cluster.WorkerResources() }

// ControlPlaneResources returns the kinds in HyperShift's control-plane namespaces.
func ControlPlaneResources() []Resource { return cluster.ControlPlaneResources() }

// SecretResource returns Secrets, which are listed as metadata only.
func SecretResource() Resource { return cluster.SecretResource() }

// ConfigMapResource returns ConfigMaps, which are read one by one.
func ConfigMapResource() Resource { return cluster.ConfigMapResource() }

// ExplainResources is everything that `explain` reads.
func ExplainResources() []Resource { return cluster.ExplainResources() }

// TopologyResources are the kinds that a check of Clusters compares with.
func TopologyResources() []Resource { return cluster.TopologyResources() }

// NodePoolResources are the kinds that a check of NodePools compares with: no Secrets among them.
func NodePoolResources() []Resource { return cluster.NodePoolResources() }

// CheckResources is everything that `check --base live` reads.
func CheckResources() []Resource { return cluster.CheckResources() }
