package predict

import (
	"fmt"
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

// cluster is a HostedCluster with both sides of the change.
type cluster struct {
	// object is nil when no side has it, old when the base does not.
	object, old *model.Object
	// version is the one that it has reached, assumed when only its manifest
	// tells.
	version version.Version
	assumed bool
	// next is the version that the change takes it to, zero when it stays.
	next version.Version
	// effects on every pool, and those only on pools from release 4.23 on.
	effects, from423 []effect
}

func (r *reader) cluster(o *model.Object) *cluster {
	key := [2]string{o.Namespace, clusterName(o)}
	if c, ok := r.clusters[key]; ok {
		return c
	}

	now, old := r.sides.object(nodepool.HostedClusterKind, key[0], key[1])
	c := &cluster{object: now, old: old}
	onBothSides := now != nil && old != nil
	if onBothSides && r.rejected[now.Reference()] != "" {
		c.effects = []effect{{rolls: nodepool.No, reason: "the API server rejects the change to HostedCluster " + now.Name + ": " + r.rejected[now.Reference()]}}
		now = old
		c.object = old
	}

	if now == nil {
		c.object = old
	}
	c.readVersion()
	switch {
	case onBothSides:
		c.compare()
		c.effects = append(c.effects, annotationEffects(old, now)...)
	case now != nil && r.Base != nil:
		c.effects = []effect{{rolls: nodepool.Unknown, reason: "HostedCluster " + now.Name + " is not in the base, so what changes in it is unknown"}}
	}

	onlyInBase := now == nil && old != nil
	if onlyInBase && r.SameFiles {
		c.effects = []effect{goes(old.Name)}
	}
	if old != nil {
		c.effects = append(c.effects, r.sshEffects(c)...)
	}
	r.clusters[key] = c
	return c
}

// readVersion takes the version that the status tells. Where no side has a
// status, as in a repository, the operator falls back to the wanted release.
func (c *cluster) readVersion() {
	for _, o := range []*model.Object{c.old, c.object} {
		if o != nil && c.version.IsZero() {
			c.version = nodepool.ClusterVersion(o)
		}
	}

	if c.object == nil {
		return
	}

	wanted := nodepool.Version(nodepool.TagVersion(image(c.object)))
	if c.version.IsZero() {
		c.version = wanted
		c.assumed = !wanted.IsZero()
	}
	if c.upgrades() {
		c.next = wanted
	}
}

// validating is the HostedCluster with the settings of the operator's
// validation. An annotation of the persisted one may outlast a manifest that lacks it.
func (c *cluster) validating() *model.Object {
	if c.old != nil {
		if _, skip := c.old.Annotation(nodepool.AnnotationSkipValidation); skip && !annotationChanges(c.old, c.object, nodepool.AnnotationSkipValidation) {
			return c.old
		}
	}
	return c.object
}

func image(o *model.Object) string { return o.Get("spec", "release", "image").Text() }

// rolling are the fields whose change rolls every pool of the HostedCluster.
var rolling = [][]string{
	{"pullSecret", "name"},
	{"additionalTrustBundle", "name"},
	{"imageContentSources"},
	{"configuration", "proxy"},
	{"configuration", "image"},
}

// tlsProfile counts in releases from 4.23 on.
var tlsProfile = []string{"configuration", "apiServer", "tlsSecurityProfile"}

// compare finds what reaches the nodes.
func (c *cluster) compare() {
	before := c.old.Get("spec")
	now := c.object.Get("spec")
	for _, path := range rolling {
		if a, b := before.Get(path...), now.Get(path...); !maps.Equal(flatten(a), flatten(b)) {
			c.effects = append(c.effects, c.edited(flatten(a).verdict(flatten(b)), a, b))
		}
	}

	c.compareNetwork()
	// FIPS is immutable only once it is set.
	if a, b := before.Get("fips"), now.Get("fips"); (poolspec.Text(a) == "true") != (poolspec.Text(b) == "true") {
		c.effects = append(c.effects, c.edited(nodepool.Yes, a, b))
	}

	for _, key := range keys(before, now) {
		if !slices.Contains(clusterFields, key) && !same(before.Get(key), now.Get(key)) {
			c.effects = append(c.effects, effect{rolls: nodepool.Unknown, field: "spec." + key, reason: "HostedCluster " + c.object.Name + ": spec." + key + unknownEffect})
		}
	}

	if c.upgrades() {
		upgraded := "only the control plane"
		if hosted.HasAutoNode(c.old.Value) {
			upgraded = "the control plane and Karpenter's nodes, but no NodePool"
		}
		c.effects = append(c.effects, effect{rolls: nodepool.No, reason: "HostedCluster " + c.object.Name + ": spec.release.image changes, which upgrades " + upgraded})
	}

	if a, b := before.Get(tlsProfile...), now.Get(tlsProfile...); !same(a, b) {
		c.from423 = append(c.from423, c.edited(nodepool.Yes, a, b))
	}
}

// clusterFields are the fields of a HostedCluster's spec whose effect on nodes is known.
var clusterFields = strings.Fields(`additionalTrustBundle auditWebhook autoNode autoscaling capabilities channel clusterID configuration
	controlPlaneRelease controllerAvailabilityPolicy dns etcd fips imageContentSources infraID infrastructureAvailabilityPolicy issuerURL
	kubeAPIServerDNSName labels monitoring networking nodeSelector olmCatalogPlacement operatorConfiguration pausedUntil platform
	pullSecret release secretEncryption serviceAccountSigningKey services sshKey tolerations updateService`)

// The address at which nodes reach the API server locally.
var (
	apiPort    = []string{"networking", "apiServer", "port"}
	apiAddress = []string{"networking", "apiServer", "advertiseAddress"}
)

// compareNetwork finds changes in how nodes reach the API server and the proxy.
func (c *cluster) compareNetwork() {
	before, now := c.sides()
	rollsIf := func(changed bool, path ...string) {
		if changed {
			c.effects = append(c.effects, c.edited(nodepool.Yes, before.Get("spec").Get(path...), now.Get("spec").Get(path...)))
		}
	}
	rollsIf(hosted.APIPort(before) != hosted.APIPort(now), apiPort...)
	rollsIf(hosted.APIAddress(before) != hosted.APIAddress(now), apiAddress...)
	for _, path := range accessFields {
		rollsIf(hosted.Private(before.Find("spec").Find(path...)) != hosted.Private(now.Find("spec").Find(path...)), path...)
	}

	if same(before.Follow("spec.configuration.proxy"), now.Follow("spec.configuration.proxy")) && !slices.Equal(noProxy(before), noProxy(now)) {
		c.effects = append(c.effects, effect{rolls: nodepool.Yes, reason: "HostedCluster " + c.object.Name + ": its networks or region change, and with them the no-proxy list of the nodes"})
	}
}

// sides are the HostedCluster before and after the change; the same where only one is known.
func (c *cluster) sides() (before, now model.Value) {
	switch {
	case c.object == nil:
		return before, now
	case c.old == nil:
		return c.object.Value, c.object.Value
	}
	return c.old.Value, c.object.Value
}

// tunesNodes is false when the capability that reads spec.tuningConfig is disabled.
func (c *cluster) tunesNodes() bool { return reconcile.TunesNodes(c.object) }

// edited is the effect of a field of the HostedCluster that goes from a to b.
func (c *cluster) edited(rolls nodepool.Answer, a, b model.Value) effect {
	return effect{rolls: rolls, field: b.Path(), reason: fmt.Sprintf("HostedCluster %s: %s", c.object.Name, differs(b.Path(), a, b))}
}

// upgrades reports whether the release image of the control plane changes.
func (c *cluster) upgrades() bool {
	if c.old == nil || c.object == nil {
		return false
	}
	return image(c.old) != image(c.object)
}
