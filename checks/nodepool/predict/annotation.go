package predict

import (
	"encoding/json"
	"slices"
	"strconv"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/ownership"
)

// annotationEffects returns what changed HyperShift annotations on a NodePool or HostedCluster do to
// the nodes. Many annotations reach the nodes, so an unrecognized one has an unknown effect.
func annotationEffects(before, after *model.Object) []effect {
	var out []effect
	oldAnnotations := before.Get("metadata", "annotations")
	newAnnotations := after.Get("metadata", "annotations")
	for _, key := range sortedKeyUnion(oldAnnotations, newAnnotations) {
		if !strings.HasPrefix(key, annotationPrefix) || isHandledElsewhere(key) {
			continue
		}
		if !annotationChanges(before, after, key) {
			continue
		}

		what := annotationChanged.With(after.Kind, after.Name, key)
		edits := editAt(after, newAnnotations.Get(key))
		annotation, known := templateAnnotations[key]
		platform := after.Find("spec", "platform", "type").Text()
		mayBeItsPlatform := platform == annotation.platform || model.ContainsVariable(platform) // such as ${PLATFORM}
		switch {
		case after.Kind == nodepool.HostedClusterKind.Kind && slices.Contains(controlPlaneOnlyAnnotations, strings.TrimPrefix(key, annotationPrefix)):
			out = append(out, noRollout(what.String()+", which affects only the control plane"))
		case !known:
			out = append(out, effect{rolls: nodepool.Unknown, field: "metadata.annotations", edits: edits, reason: hasUnknownEffect.With(what)})
		case !annotation.isReadFrom(after.Kind):
			out = append(out, noRollout(what.String()+", but the HyperShift operator reads this annotation only from the "+annotation.kind))
		case mayBeItsPlatform && annotation.hashedValue(oldAnnotations.Get(key)) != annotation.hashedValue(newAnnotations.Get(key)):
			out = append(out, effect{rolls: nodepool.Yes, kind: templateEdit, edits: edits, reason: alsoChangesTemplate.With(what)})
		}
	}
	return out
}

const annotationPrefix = "hypershift.openshift.io/"

const (
	enableSpotAnnotation     = annotationPrefix + "enable-spot"
	httpTokensAnnotation     = annotationPrefix + "ec2-instance-metadata-http-tokens"
	publicIPsAnnotation      = annotationPrefix + "aws-machine-public-ips"
	vmPatchAnnotation        = annotationPrefix + "kubevirt-vm-jsonpatch"
	topologySpreadAnnotation = annotationPrefix + "nodepool-supports-kubevirt-topology-spread-constraints"
)

// templateAnnotation is an annotation that enters the machine template of one platform.
type templateAnnotation struct {
	platform string
	// kind is the kind from which the operator reads it: NodePool, HostedCluster or eitherKind.
	kind string
	// hashedValue reduces a value to what affects the template's hash.
	hashedValue func(model.Value) string
}

var templateAnnotations = map[string]templateAnnotation{
	httpTokensAnnotation:     {platform: "AWS", kind: "NodePool", hashedValue: switchedOnBy("required")},
	publicIPsAnnotation:      {platform: "AWS", kind: "HostedCluster", hashedValue: switchedOnBy("true")},
	vmPatchAnnotation:        {platform: "KubeVirt", kind: eitherKind, hashedValue: canonicalJSONPatch},
	topologySpreadAnnotation: {platform: "KubeVirt", kind: "NodePool", hashedValue: switchedOnByPresence},
	// It sets only tags and labels, which are updated in place.
	enableSpotAnnotation: {platform: "AWS", kind: "NodePool", hashedValue: notHashed},
}

const eitherKind = ""

func (a templateAnnotation) isReadFrom(kind string) bool {
	return a.kind == eitherKind || a.kind == kind
}

func switchedOnByPresence(v model.Value) string { return strconv.FormatBool(v.Exists()) }

func notHashed(model.Value) string { return "" }

func switchedOnBy(value string) func(model.Value) string {
	return func(v model.Value) string { return strconv.FormatBool(v.Text() == value) }
}

func canonicalJSONPatch(v model.Value) string {
	var operations []any
	if json.Unmarshal([]byte(v.Text()), &operations) != nil {
		return v.Text()
	}
	if len(operations) == 0 {
		return ""
	}
	return model.PlainJSON(operations)
}

// controlPlaneOnlyAnnotations affect only the control plane of a HostedCluster and pods in the cluster.
// Source: HyperShift API, HostedCluster.
var controlPlaneOnlyAnnotations = []string{
	"restart-date", "force-upgrade-to", "destroy-grace-period", "cleanup-cloud-resources", "skip-delete-hosted-controlplane-namespace",
	"control-plane-priority-class", "api-critical-priority-class", "etcd-priority-class", "pod-security-admission-label-override",
	"konnectivity-server-image", "konnectivity-agent-image", "machine-approver-image", "cluster-autoscaler-image", "portieris-image",
	"capi-manager-image", "capi-provider-aws-image", "capi-provider-kubevirt-image", "capi-provider-agent-image", "capi-provider-azure-image", "capi-provider-powervs-image",
	"aws-kms-provider-image", "ibmcloud-kms-provider-image", "disable-profiling", "disable-monitoring-services",
	"certified-operators-catalog-image", "community-operators-catalog-image", "redhat-marketplace-catalog-image", "redhat-operators-catalog-image", "olm-catalogs-is-registry-overrides",
	"kube-apiserver-gogc", "kube-apiserver-gomemlimit", "kube-apiserver-max-requests-inflight", "kube-apiserver-max-mutating-requests-inflight", "kube-apiserver-verbosity-level",
	"topology", "cluster-scheduled", "request-serving-node-additional-selector", "aws-load-balancer-subnets", "private-ingress-controller", "ingress-controller-load-balancer-scope",
	"enable-metrics-forwarding", "resource-based-cp-auto-scaling", "cluster-size-override", "aws-load-balancer-target-node-labels",
	"kube-apiserver-goaway-chance", "kube-apiserver-service-account-token-max-expiration", "capi-provider-openstack-image", "capi-provider-gcp-image", "orc-image",
	"disable-cluster-autoscaler", "disable-aws-node-termination-handler", // These two are read only from the HostedControlPlane.
}

// annotationChanges reports whether applying a manifest changes an annotation. One that the
// manifest omits is removed only if an earlier apply set it.
func annotationChanges(before, after *model.Object, key string) bool {
	oldValue := before.Find("metadata", "annotations", key)
	newValue := after.Find("metadata", "annotations", key)
	if equalValues(oldValue, newValue) {
		return false
	}
	if newValue.Present() || before.Rendered() { // an earlier manifest has only annotations that were applied
		return true
	}

	owned := ownership.Of(before, nil) // the fields that earlier applies have set
	return owned.Get("metadata", "annotations", key).CertainlyOwned()
}

// appliedAnnotation is the value that an annotation has once a manifest is applied.
func appliedAnnotation(before, after *model.Object, key string) string {
	if annotationChanges(before, after, key) {
		return after.Find("metadata", "annotations", key).Text()
	}
	return before.Find("metadata", "annotations", key).Text()
}

// isHandledElsewhere reports whether annotationEffects skips an annotation. The proxy image is
// evaluated separately, and validation and health checks do not affect running nodes.
func isHandledElsewhere(key string) bool {
	if key == nodepool.AnnotationProxyImage || key == nodepool.AnnotationSkipValidation {
		return true
	}
	return strings.HasPrefix(key, annotationPrefix+"machine-health-check-")
}
