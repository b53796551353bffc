package approval

import (
	"maps"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// keepsNewMachines reports whether a change alters nothing that the pool's new machines get.
//
// That the pool does not roll is not enough. An SSH key that is added to a KubeadmConfigTemplate rolls
// nothing, but a rollout that still waits for its window would put it on every machine. So each edited field
// must be known to be harmless.
func (m *Matcher) keepsNewMachines(r rollout.Rollout, before, after Subject) bool {
	if r.Rolls != rollout.No || r.Replaces() {
		return false
	}
	old, written := fieldsOf(before.excerpts()), fieldsOf(after.excerpts())
	// The verdict says nothing about an edit that Flux or Argo CD is told not to apply.
	applied := fieldsOf((&manifestCollector{desired: m.Change.New, base: m.Change.Base, mask: m.Mask}).collect(r))

	all := maps.Clone(old)
	maps.Copy(all, written)
	rollsOnEveryEdit := !r.Empty() && !r.EditsNewMachines && !isDeferred(all)
	for f := range all {
		if old[f] == written[f] || neverReachesMachines(f) {
			continue
		}
		if !rollsOnEveryEdit || applied[f].value != written[f].value || !isDecidedByVerdict(r, f, written) {
			return false
		}
	}
	return true
}

// fieldOfObject names a field in one of a pool's manifests.
type fieldOfObject struct {
	object model.Reference
	path   string
}

func (f fieldOfObject) isBelow(paths ...string) bool {
	return slices.ContainsFunc(paths, func(path string) bool { return Reference{Field: path}.covers(f.path) })
}

func fieldsOf(manifests []*excerpt) map[fieldOfObject]field {
	out := map[fieldOfObject]field{}
	for _, e := range manifests {
		for path, value := range e.fields {
			out[fieldOfObject{e.object.Reference(), path}] = value
		}
	}
	return out
}

// isDeferred reports whether a topology holds back the pool's upgrade, and with it any other edit.
func isDeferred(fields map[fieldOfObject]field) bool {
	for f := range fields {
		if strings.Contains(f.path, wellknown.DeferUpgradeAnnotation) || strings.Contains(f.path, wellknown.HoldUpgradeSequenceAnnotation) {
			return true
		}
	}
	return false
}

var (
	// timingFields say when and in which order machines are replaced.
	timingFields = []string{"spec.paused", "spec.pausedUntil", "spec.management", "spec.strategy", "spec.rollout.strategy"}
	// hostedControlPlaneFields are those of a HostedCluster that only its control plane and operators read.
	hostedControlPlaneFields = lists.Prefixed("spec.", strings.Fields(`auditWebhook autoNode channel controlPlaneRelease
		controllerAvailabilityPolicy etcd infrastructureAvailabilityPolicy kubeAPIServerDNSName labels monitoring nodeSelector
		olmCatalogPlacement operatorConfiguration release secretEncryption serviceAccountSigningKey tolerations updateService
		networking.apiServer.allowedCIDRBlocks configuration.apiServer.additionalCORSAllowedOrigins configuration.apiServer.audit
		configuration.authentication configuration.ingress configuration.oauth configuration.operatorhub configuration.scheduler`))
	// managedControlPlaneFields are those of an AWSManagedControlPlane or the like that its pools do not inherit.
	managedControlPlaneFields = []string{"spec.version", "spec.addons", "spec.addonProfiles", "spec.logging"}
)

func neverReachesMachines(f fieldOfObject) bool {
	isHold := slices.ContainsFunc(holdAnnotations, func(key string) bool { return strings.Contains(f.path, key) })
	switch {
	case isHold, f.isBelow(timingFields...):
		return true
	case f.object.GroupKind == manifest.HostedCluster:
		return f.isBelow(hostedControlPlaneFields...)
	}
	return strings.HasSuffix(f.object.Kind, "ManagedControlPlane") && f.isBelow(managedControlPlaneFields...)
}

// isDecidedByVerdict reports whether an edit of the field would roll the pool if it reached new machines.
func isDecidedByVerdict(r rollout.Rollout, f fieldOfObject, written map[fieldOfObject]field) bool {
	if isTopologyEntry(r) {
		// The topology controller replaces a template instead of editing it. But a version can arrive later,
		// as when another pool holds the upgrade sequence.
		_, hasOwnVersion := written[fieldOfObject{f.object, "pool.version"}]
		return f.path != "spec.topology.version" || hasOwnVersion
	}
	switch r.Kind {
	case "MachineDeployment", "KubeadmControlPlane":
		return f.object == definitionOf(r) && !f.isBelow("spec.kubeadmConfigSpec.joinConfiguration.discovery")
	case model.NodePoolKind.Kind:
		return f.object.GroupKind == manifest.HostedCluster && f.isBelow("metadata")
	}
	return false
}
