package workloadcluster

import (
	"fmt"
	"path"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
)

// ID names a Cluster or HostedCluster of the management cluster.
type ID struct {
	Namespace string
	Name      string
	// Hosted is true for a HostedCluster.
	Hosted bool
	// InfraID is that of a HostedCluster, if it is known.
	InfraID string
}

func (id ID) String() string { return path.Join(id.Namespace, id.Name) }

// UnavailableError says why a workload cluster cannot be evaluated. The command continues without it.
type UnavailableError struct {
	Because string
	// How is the remedy.
	How string
}

func (e *UnavailableError) Error() string { return e.Because }

// Verify fails if the annotations of a Node show that it belongs to another cluster than id.
func (c *Cluster) Verify(id ID) error {
	for _, node := range c.Nodes {
		name := node.Annotations[clusterv1.ClusterNameAnnotation]
		namespace := node.Annotations[clusterv1.ClusterNamespaceAnnotation]
		if !id.matchesName(name) || !id.matchesNamespace(namespace) {
			return fmt.Errorf("its Node %s belongs to cluster %s, not to %s", node.Name, path.Join(namespace, name), id)
		}
	}
	return nil
}

func (id ID) matchesName(name string) bool {
	switch {
	case name == "":
		return true
	case id.Hosted:
		return id.InfraID == "" || id.InfraID == name
	}
	return id.Name == name
}

func (id ID) matchesNamespace(namespace string) bool {
	if namespace == "" {
		return true
	}

	// The Machines of a HostedCluster are in the namespace of its control plane.
	suffix := ""
	if id.Hosted {
		suffix = "-" + strings.ReplaceAll(id.Name, ".", "-")
	}

	// A manifest without a namespace is read into the default one, and may be applied to any.
	if id.Namespace == "" || id.Namespace == metav1.NamespaceDefault {
		return strings.HasSuffix(namespace, suffix)
	}
	return namespace == id.Namespace+suffix
}
