// Package approval records and matches approvals of rollouts. An approval names one pool
// and holds a digest of its desired state, so it stops matching with the next edit that
// would roll the pool. The package does no I/O and reads no clock.
//
// # Digests
//
// The approve command builds a Subject from the manifests, and stores it as an Entry. The gate builds the
// Subject again, and compares the two (mismatch.go). An entry has digests at three levels:
//
//	digest                         the pool's name, the action, and all of its manifests together
//	sources[].digest               the fields of one manifest that can roll the pool: its excerpt
//	sources[].references[].digest  one secret field of that manifest, without its value
//
// The lower levels are for a preflight, which runs the gate inside the cluster before a sync. It sees only
// some of the manifests, and sees secrets decrypted. Users have committed these digests, so the way in
// which they are computed must never change. A source hashes a token in a key as a snapshot stores it, and
// also matches if it hashes the token itself, as those of v0.13.0 do.
//
// A unit is a HelmRelease, Kustomization or the like. One that cannot be rendered is approved as a whole.
//
// # What an approval covers
//
// If you approve a release that CI cannot render, the preflight accepts its pools too. That does not
// hold if the change also edits a ClusterClass: approve such a change with --fetch. The approval of a
// chart that no unit installs covers the pools of its values files, but not those of its defaults. With
// --base-ref, an ApplicationSet's approval covers the pools of its Applications, while the files that
// they read are unchanged.
//
// The entry's sources list further inputs: the files and cluster Secret metadata that an ApplicationSet
// reads, an OCIRepository's semverFilter and layerSelector, and unsupported fields. "check --base-ref"
// compares those that the change edits; a preflight ignores them.
//
// A digest covers the reference to a secret or hidden value, not the value, so it reveals nothing. If a
// chart hashes or cuts a secret, the result goes into the digest.
//
// # Reuse
//
// To prevent reuse, an approval's generation must be higher than that of the pool's entry in the base
// revision. Removed and reverted entries are read from git (history.go), which a shallow clone may lack. An
// approval in the old format, without a generation, is valid only in the change that adds it.
// A later change can update the digests of a used-up entry (update.go), which does not make it new.
package approval
