package predict

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/hypershift/hosted"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/hypershift/reconcile"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/version"
)

// cluster is a HostedCluster before and after the change.
type cluster struct {
	// object is the HostedCluster after the change, and nil if neither side has it. old is the one in
	// the base (the existing state), or nil.
	object, old *model.Object
	// version is the release that the cluster has reached.
	version version.Version
	// versionAssumed is true if version was read from the spec for lack of a status.
	versionAssumed bool
	// upgradeVersion is the release to which the change upgrades the cluster, or zero.
	upgradeVersion version.Version
	// effects are what the cluster's edits do to the nodes of each of its pools. effectsSince423 apply
	// only to pools of release 4.23 or later.
	effects, effectsSince423 []effect
}

// clusterOf returns the HostedCluster of a NodePool, with the effects of its changes on the pool's
// nodes. Results are cached.
func (r *reader) clusterOf(nodePool *model.Object) *cluster {
	key := namespacedName{nodePool.Namespace, clusterName(nodePool)}
	if r.clusters[key] == nil {
		r.clusters[key] = r.readCluster(key)
	}
	return r.clusters[key]
}

func (r *reader) readCluster(key namespacedName) *cluster {
	inManifests, inBase := r.sides.object(nodepool.HostedClusterKind, key.namespace, key.name)
	c := &cluster{object: cmp.Or(inManifests, inBase), old: inBase}
	switch {
	case inManifests != nil && inBase != nil:
		if why := r.rejected[inManifests.Reference()]; why != "" {
			c.object = inBase // the stored object stays
			c.effects = []effect{noRollout("the API server rejects the change to HostedCluster " + inManifests.Name + ": " + why)}
		}
		c.effects = slices.Concat(c.effects, c.specEffects(), annotationEffects(c.old, c.object))
		c.effectsSince423 = c.tlsProfileEffects()
	case inManifests != nil && r.Base != nil:
		c.effects = []effect{{rolls: nodepool.Unknown, reason: clusterNotInBase.With(inManifests.Name)}}
	case inBase != nil && r.SameFiles: // the base was read from the same files, so the change removes it
		c.effects = []effect{clusterRemovedEffect(inBase.Name)}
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
	for _, o := range []*model.Object{c.old, c.object} {
		if o != nil && c.version.IsZero() {
			c.version = nodepool.ClusterVersion(o)
		}
	}

	if c.object == nil {
		return
	}

	wanted := nodepool.Version(nodepool.TagVersion(releaseImage(c.object)))
	if c.version.IsZero() {
		c.version = wanted
		c.versionAssumed = !wanted.IsZero()
	}
	if c.changesRelease() {
		c.upgradeVersion = wanted
	}
}

// objectForValidation returns the HostedCluster whose settings govern release validation. That is the
// existing one if its skip-validation annotation survives the apply.
func (c *cluster) objectForValidation() *model.Object {
	if c.old != nil {
		if _, skip := c.old.Annotation(nodepool.AnnotationSkipValidation); skip && !annotationChanges(c.old, c.object, nodepool.AnnotationSkipValidation) {
			return c.old
		}
	}
	return c.object
}

func releaseImage(o *model.Object) string { return o.Get("spec", "release", "image").Text() }

var fieldsThatRollAllPools = [][]string{
	{"pullSecret", "name"},
	{"additionalTrustBundle", "name"},
	{"imageContentSources"},
	{"configuration", "proxy"},
	{"configuration", "image"},
}

// tlsProfilePath rolls nodes only from release 4.23 on.
var tlsProfilePath = []string{"configuration", "apiServer", "tlsSecurityProfile"}

// specEffects returns what the changes of the spec do to the nodes.
func (c *cluster) specEffects() []effect {
	var out []effect
	before := c.old.Get("spec")
	now := c.object.Get("spec")
	for _, path := range fieldsThatRollAllPools {
		if a, b := before.Get(path...), now.Get(path...); !maps.Equal(flatten(a), flatten(b)) {
			out = append(out, c.fieldEffect(flatten(a).differFrom(flatten(b)), a, b))
		}
	}

	out = append(out, c.networkEffects()...)
	// FIPS is immutable only once it is set.
	if a, b := before.Get("fips"), now.Get("fips"); (poolspec.Text(a) == "true") != (poolspec.Text(b) == "true") {
		out = append(out, c.fieldEffect(nodepool.Yes, a, b))
	}

	for _, key := range sortedKeyUnion(before, now) {
		if !slices.Contains(knownClusterFields, key) && !equalValues(before.Get(key), now.Get(key)) {
			out = append(out, c.withClusterPrefix(unknownFieldEffect(c.object, key)))
		}
	}

	if c.changesRelease() {
		upgraded := "only the control plane"
		if hosted.HasAutoNode(c.old.Value) {
			upgraded = "the control plane and Karpenter's nodes, but no NodePool"
		}
		out = append(out, noRollout("HostedCluster "+c.object.Name+": spec.release.image changes, which upgrades "+upgraded))
	}
	return out
}

func (c *cluster) tlsProfileEffects() []effect {
	before, now := c.old.Get("spec").Get(tlsProfilePath...), c.object.Get("spec").Get(tlsProfilePath...)
	if equalValues(before, now) {
		return nil
	}
	return []effect{c.fieldEffect(nodepool.Yes, before, now)}
}

// knownClusterFields are the fields of a HostedCluster's spec whose effect on nodes is known.
var knownClusterFields = strings.Fields(`additionalTrustBundle auditWebhook autoNode autoscaling capabilities channel clusterID configuration
	controlPlaneRelease controllerAvailabilityPolicy dns etcd fips imageContentSources infraID infrastructureAvailabilityPolicy issuerURL
	kubeAPIServerDNSName labels monitoring networking nodeSelector olmCatalogPlacement operatorConfiguration pausedUntil platform
	pullSecret release secretEncryption serviceAccountSigningKey services sshKey tolerations updateService`)

// The address at which nodes reach the API server locally.
var (
	apiPortPath    = []string{"networking", "apiServer", "port"}
	apiAddressPath = []string{"networking", "apiServer", "advertiseAddress"}
)

// networkEffects returns the effects of changes in how nodes reach the API server and the proxy.
func (c *cluster) networkEffects() []effect {
	var out []effect
	before, now := c.beforeAndAfter()
	rollsIf := func(changed bool, path ...string) {
		if changed {
			out = append(out, c.fieldEffect(nodepool.Yes, before.Get("spec").Get(path...), now.Get("spec").Get(path...)))
		}
	}
	rollsIf(hosted.APIPort(before) != hosted.APIPort(now), apiPortPath...)
	rollsIf(hosted.APIAddress(before) != hosted.APIAddress(now), apiAddressPath...)
	for _, path := range accessFields {
		rollsIf(hosted.IsPrivateAccess(before.Find("spec").Find(path...)) != hosted.IsPrivateAccess(now.Find("spec").Find(path...)), path...)
	}

	sameProxy := equalValues(before.Follow("spec.configuration.proxy"), now.Follow("spec.configuration.proxy"))
	if sameProxy && !slices.Equal(noProxyEntries(before), noProxyEntries(now)) {
		out = append(out, effect{rolls: nodepool.Yes, edits: editAt(c.object, firstEdited(before, now, "spec.networking", "spec.platform.aws.region")), reason: noProxyListChanges.With(c.object.Name)})
	}
	return out
}

// beforeAndAfter returns the same value twice if only one side has the HostedCluster.
func (c *cluster) beforeAndAfter() (before, now model.Value) {
	switch {
	case c.object == nil:
		return before, now
	case c.old == nil:
		return c.object.Value, c.object.Value
	}
	return c.old.Value, c.object.Value
}

// supportsTuningConfig is false when the capability that reads spec.tuningConfig is disabled.
func (c *cluster) supportsTuningConfig() bool { return reconcile.TunesNodes(c.object) }

func (c *cluster) fieldEffect(rolls nodepool.Answer, before, after model.Value) effect {
	return c.withClusterPrefix(effect{rolls: rolls, field: after.Path(), edits: listedEdits(c.object, fieldEdit{after.Path(), before, after})})
}

// withClusterPrefix begins the sentence of an effect with the HostedCluster, since the edited fields are not the pool's.
func (c *cluster) withClusterPrefix(e effect) effect {
	e.prefix = inObject.With(c.object.Kind, c.object.Name)
	return e
}

// changesRelease reports whether the release image of the control plane changes.
func (c *cluster) changesRelease() bool {
	if c.old == nil || c.object == nil {
		return false
	}
	return releaseImage(c.old) != releaseImage(c.object)
}
