// Package target pairs the units of two revisions and groups their objects by the
// management cluster that gets them.
//
// An environment is a folder that stands for a management cluster, and a target is an environment with a
// destination of Flux or Argo CD. A unit's peer (OtherSide) is the same unit on the other side. A plain
// unit is a folder or file without a Flux or Argo CD definition.
//
// Compare has these steps:
//
//  1. Files that stay in the repository but are no longer delivered are set aside (undelivered.go).
//  2. Each unit gets a target (folders.go). A renamed folder keeps its target (renames.go).
//  3. Each unit is paired with its peer (pairing.go). A unit of the base without a peer is removed,
//     unless its parent is not built on the other side (hidden.go).
//  4. Objects become entries, one for each name in each target (entries.go). An entry without
//     a head object is no longer delivered; package apply says whether that deletes it. If a name
//     has several definitions, each is paired with its other side (definitions.go, users.go).
//  5. The entries of a kustomization that only repeats what others deliver are marked (listings.go).
//
// A unit belongs to the folder of the Flux installation or root unit above it. folders.go has the rules
// that make folders separate targets.
//
// For users, this means the following:
//
//   - If you move or rename a cluster's folder, its pools are compared with their old selves.
//   - If you remove a cluster's folder, its pools are deleted, and the other folders are not affected.
//   - If you copy a folder of plain manifests for a second cluster, the first copy is reported as a
//     duplicate. Under Flux or in a chart it is not.
//   - If you have a ClusterClass in several targets, a Cluster uses that of its own target, else the
//     nearest above it.
//   - If you deliver a pool to two destinations that may be one cluster, as with a self-managed
//     Cluster, it counts once if both are equal. Approve it in both.
//   - If you prune a Namespace from one of two folders that have nothing else in common, the pools of
//     both may be deleted, since the folders may be one cluster.
//   - If you define a name twice in one target, that is an error, or a warning if the base did too. The
//     pool is unknown, or rolls if it does in each file.
package target
