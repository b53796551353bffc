package predict

import (
	"cmp"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/hypershift/reconcile"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/version"
)

// cluster is a HostedCluster before and after the change.
type cluster struct {
	// before is the existing HostedCluster, from the base. after is the one in the manifests, or else
	// the same as before. Each is nil if there is no such object.
	after, before *model.Object
	// version is the release that the cluster has reached.
	version version.Version
	// versionAssumed is true if version was read from the spec for lack of a status.
	versionAssumed bool
	// effects are what the cluster's edits do to the nodes of each of its pools. effectsSince423 apply
	// only to pools of release 4.23 or later.
	effects, effectsSince423 []effect
}

// clusterOf returns the HostedCluster of a NodePool, with the effects of its changes on the pool's
// nodes. Results are cached.
func (r *poolPairer) clusterOf(nodePool *model.Object) *cluster {
	key := namespacedName{nodePool.Namespace, clusterName(nodePool)}
	if r.clusters[key] == nil {
		r.clusters[key] = r.readCluster(key)
	}
	return r.clusters[key]
}

func (r *poolPairer) readCluster(key namespacedName) *cluster {
	inManifests, inBase := r.snapshots.afterAndBefore(nodepool.HostedClusterKind, key.namespace, key.name)
	c := &cluster{after: cmp.Or(inManifests, inBase), before: inBase}
	switch {
	case inManifests != nil && inBase != nil:
		if why := r.rejected[inManifests.Reference()]; why != "" && r.input.Admitted[inManifests.Reference()] {
			// Many fields count as harmless below only because they are immutable.
			c.effects = []effect{acceptedRefusalEffect(inManifests)}
		} else if why != "" {
			c.after = inBase // the stored object stays
			c.effects = []effect{noRollout("the API server rejects the change to HostedCluster " + inManifests.Name + ": " + why)}
		}
		c.effects = slices.Concat(c.effects, c.specEffects(), annotationEffects(c.before, c.after))
		c.effectsSince423 = c.tlsProfileEffects()
	case inManifests != nil && r.snapshots.base != nil: // it is new, or the user left it out of the base
		c.effects = []effect{{rolls: nodepool.Unknown, reason: clusterNotInBase.With(inManifests.Name)}}
	}

	// The Secret with the SSH key can change while the HostedCluster does not.
	if inBase != nil {
		c.effects = append(c.effects, r.sshEffects(c)...)
	}
	c.readVersion()
	return c
}

// readVersion reads the cluster's version from its status. Without a status, as in a repository, it
// uses the release in the spec, as the operator does.
func (c *cluster) readVersion() {
	for _, o := range []*model.Object{c.before, c.after} {
		if o != nil && c.version.IsZero() {
			c.version = nodepool.ClusterVersion(o)
		}
	}

	if c.after == nil {
		return
	}

	wanted := nodepool.Version(nodepool.TagVersion(releaseImage(c.after)))
	if c.version.IsZero() {
		c.version = wanted
		c.versionAssumed = !wanted.IsZero()
	}
}

// versionAtRest returns the release that the cluster has once it has carried out the upgrade that a spec
// asks for. Pools are judged against that, because git shows nothing else, and both must get one answer.
func (c *cluster) versionAtRest(spec *model.Object) version.Version {
	if spec == nil {
		return c.version
	}
	requested := nodepool.Version(nodepool.TagVersion(releaseImage(spec)))
	if c.before != nil && requested.IsZero() { // Only the status has the version of an image that is given by digest.
		if desired := c.before.Find("status", "version", "desired"); desired.Find("image").Text() == releaseImage(spec) {
			requested = nodepool.Version(desired.Find("version").Text())
		}
	}
	switch {
	case c.versionAssumed, c.version.IsZero():
		return requested
	case !requested.IsZero() && version.Newer(requested, c.version, version.IgnoreBuild):
		return requested
	}
	return c.version
}

// runningVersion returns the release that the cluster has before the change.
func (c *cluster) runningVersion() version.Version {
	if c.versionAssumed {
		return c.versionAtRest(c.before)
	}
	return c.version
}

// objectForValidation returns the HostedCluster whose settings govern release validation. That is the
// existing one if its skip-validation annotation survives the apply.
func (c *cluster) objectForValidation() *model.Object {
	if c.before != nil {
		if _, skip := c.before.Annotation(nodepool.AnnotationSkipValidation); skip && !annotationChanges(c.before, c.after, nodepool.AnnotationSkipValidation) {
			return c.before
		}
	}
	return c.after
}

func releaseImage(o *model.Object) string { return o.Get("spec", "release", "image").Text() }

// beforeAndAfter returns the same value twice if only the manifests or only the base have the HostedCluster.
func (c *cluster) beforeAndAfter() (before, now model.Value) {
	switch {
	case c.after == nil:
		return before, now
	case c.before == nil:
		return c.after.Value, c.after.Value
	}
	return c.before.Value, c.after.Value
}

// supportsTuningConfig is false when the capability that reads spec.tuningConfig is disabled.
func (c *cluster) supportsTuningConfig() bool { return reconcile.TunesNodes(c.after) }

// changesRelease reports whether the release image of the control plane changes.
func (c *cluster) changesRelease() bool {
	if c.before == nil || c.after == nil {
		return false
	}
	return releaseImage(c.before) != releaseImage(c.after)
}
