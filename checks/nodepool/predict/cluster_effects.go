package predict

import (
	"maps"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/hypershift/hosted"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
)

// specEffects returns what the edits of a HostedCluster's spec do to the nodes of its pools. The HyperShift
// operator builds some fields into every node's ignition payload, so that renaming the pull secret, for
// example, rolls all pools. Most others, including the release, affect only the control plane.
func (c *cluster) specEffects() []effect {
	var out []effect
	before := c.before.Get("spec")
	now := c.after.Get("spec")
	for _, path := range fieldsThatRollAllPools {
		oldField, newField := before.Get(path...), now.Get(path...)
		oldValues, newValues := flatten(oldField), flatten(newField)
		if !maps.Equal(oldValues, newValues) {
			rolls := oldValues.differFrom(newValues) // Unknown if only encrypted values or variables differ
			out = append(out, c.fieldEffect(rolls, oldField, newField))
		}
	}

	out = append(out, c.networkEffects()...)
	// spec.fips is immutable only once it is set, so a change can still add it.
	oldFIPS, newFIPS := before.Get("fips"), now.Get("fips")
	wasFIPS, isFIPS := poolspec.Text(oldFIPS) == "true", poolspec.Text(newFIPS) == "true"
	if wasFIPS != isFIPS {
		out = append(out, c.fieldEffect(nodepool.Yes, oldFIPS, newFIPS))
	}

	for _, key := range sortedKeyUnion(before, now) {
		if !slices.Contains(knownClusterFields, key) && !equalValues(before.Get(key), now.Get(key)) {
			out = append(out, c.withClusterPrefix(unknownFieldEffect(c.after, key)))
		}
	}

	if c.changesRelease() {
		upgraded := "only the control plane"
		if hosted.HasAutoNode(c.before.Value) {
			upgraded = "the control plane and Karpenter's nodes, but no NodePool"
		}
		out = append(out, noRollout("HostedCluster "+c.after.Name+": spec.release.image changes, which upgrades "+upgraded))
	}
	return out
}

var fieldsThatRollAllPools = [][]string{
	{"pullSecret", "name"},
	{"additionalTrustBundle", "name"},
	{"imageContentSources"},
	{"configuration", "proxy"},
	{"configuration", "image"},
}

// tlsProfilePath rolls nodes only from release 4.23 on, so it is not part of specEffects.
var tlsProfilePath = []string{"configuration", "apiServer", "tlsSecurityProfile"}

func (c *cluster) tlsProfileEffects() []effect {
	before, now := c.before.Get("spec").Get(tlsProfilePath...), c.after.Get("spec").Get(tlsProfilePath...)
	// The operator hashes the profile as JSON, in which even an empty member such as `modern: {}` shows.
	isAddedOrRemoved := func(key string) bool { return before.Find(key).Exists() != now.Find(key).Exists() }
	if equalValues(before, now) && !slices.ContainsFunc(sortedKeyUnion(before, now), isAddedOrRemoved) {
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

// networkEffects returns the effects of changes in how nodes reach the API server.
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
	for _, path := range accessFields { // such as platform.aws.endpointAccess
		wasPrivate := hosted.IsPrivateAccess(before.Find("spec").Find(path...))
		isPrivate := hosted.IsPrivateAccess(now.Find("spec").Find(path...))
		rollsIf(wasPrivate != isPrivate, path...)
	}
	return out
}

func (c *cluster) fieldEffect(rolls nodepool.Answer, before, after model.Value) effect {
	return c.withClusterPrefix(effect{rolls: rolls, field: after.Path(), edits: editsWithValues(c.after, fieldEdit{after.Path(), before, after})})
}

// withClusterPrefix begins the sentence of an effect with the HostedCluster, since the edited fields are not the pool's.
func (c *cluster) withClusterPrefix(e effect) effect {
	e.prefix = inObject.With(c.after.Kind, c.after.Name)
	return e
}
