// Package identity tells apart objects that have the same kind, namespace and name. If a repository has
// clusters/dev and clusters/prod, both may define the pool shop/web. These are two pools, and the labels,
// annotations and baseline entries of one say nothing about the other.
package identity

import (
	"path"
	"strings"
)

// Cluster is the management cluster to which an object is applied.
type Cluster struct {
	// Folder is the folder that stands for the cluster. It is empty unless the input shows that its
	// folders are separate clusters.
	Folder string
	// Destination is an Argo CD destination or a Flux kubeConfig. It is empty for the controller's own cluster.
	Destination string
	// Path is the file or folder from which the object is applied. It stands in for an unknown Folder.
	Path string
}

// Name returns the text by which findings and baselines name the cluster.
func (c Cluster) Name() string {
	if c.Folder == "" && c.Destination == "" {
		return path.Clean(c.Path)
	}
	return strings.TrimSpace(c.Folder + " " + c.Destination)
}

// LiesIn reports whether a cluster without a Folder is the one that another run has given a name. For
// example, a run on the whole repository names clusters/dev, while `check -f clusters/dev/pools --base live`
// sees only one cluster, and knows only its path.
func (c Cluster) LiesIn(name string) bool {
	folder, sameDestination := strings.CutSuffix(name, c.Destination)
	return c.Folder == "" && sameDestination && strings.HasPrefix(c.Path+"/", strings.TrimSpace(folder)+"/")
}
