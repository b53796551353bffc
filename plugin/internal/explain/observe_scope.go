package explain

import "slices"

// SelectsClusters reports whether the selection means all pools of some Cluster or
// HostedCluster, and so also a new one.
func (ob *Observer) SelectsClusters() bool {
	s := ob.options.selection
	if len(s.names) == 0 {
		return s.cluster != "" || s.hostedCluster != ""
	}
	return slices.ContainsFunc(s.names, func(n poolName) bool { return n.kind == "cluster" || n.kind == "hostedcluster" })
}
