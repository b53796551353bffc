// Package propagation tells whether the latest edits have reached a pool.
//
// A pool's health describes the spec that the pool has. Right after an edit of its
// ClusterClass, Cluster, HostedCluster or ConfigMaps it still has the old one, and looks
// healthy. An edit has reached the pool:
//
//   - of a pool or Cluster, when its controller has observed the generation, and any added pools exist.
//   - of a ClusterClass or its templates, when the pools equal what Cluster API's topology generator
//     computes, since the topology controller records nothing about them.
//   - of a HostedCluster or a NodePool's ConfigMap, when the operator has finished a reconcile, no upgrade
//     of the control plane is due or running, and operatorGracePeriod has passed.
//   - of an instance group without observedGeneration, when all its instances are new. If some
//     changed before the first poll, the last one may be new already, so it gets only twice the
//     time that the slowest before it took. If `check` predicts the rollout, package arrival decides instead.
//
// Where there is no sign and nothing to compute, the controller is given a fixed time, from the API
// server's timestamp of the edit.
package propagation
