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

const prefix = "hypershift.openshift.io/"

const (
	enableSpot = prefix + "enable-spot"
	httpTokens = prefix + "ec2-instance-metadata-http-tokens"
	publicIPs  = prefix + "aws-machine-public-ips"
)

// templateAnnotation is an annotation that enters the machine template of one platform.
type templateAnnotation struct {
	platform string
	// kind is the object that the operator reads it from; "" for both.
	kind string
	// hashed reduces a value to what makes a difference.
	hashed func(model.Value) string
}

var templateAnnotations = map[string]templateAnnotation{
	httpTokens:                       {"AWS", "NodePool", switchedOnBy("required")},
	publicIPs:                        {"AWS", "HostedCluster", switchedOnBy("true")},
	prefix + "kubevirt-vm-jsonpatch": {"KubeVirt", "", jsonPatch},
	prefix + "nodepool-supports-kubevirt-topology-spread-constraints": {"KubeVirt", "NodePool", func(v model.Value) string { return strconv.FormatBool(v.Exists()) }},
	// It sets only tags and labels, which are updated in place.
	enableSpot: {"AWS", "NodePool", func(model.Value) string { return "" }},
}

func switchedOnBy(value string) func(model.Value) string {
	return func(v model.Value) string { return strconv.FormatBool(v.Text() == value) }
}

func jsonPatch(v model.Value) string {
	var operations []any
	if json.Unmarshal([]byte(v.Text()), &operations) != nil {
		return v.Text()
	}
	if len(operations) == 0 {
		return ""
	}
	return canonical(operations)
}

// controlPlane are annotations of a HostedCluster that its control plane alone reads, and
// what runs as pods in the cluster. Source: HyperShift API, HostedCluster.
var controlPlane = []string{
	"restart-date", "force-upgrade-to", "destroy-grace-period", "cleanup-cloud-resources", "skip-delete-hosted-controlplane-namespace",
	"control-plane-priority-class", "api-critical-priority-class", "etcd-priority-class", "pod-security-admission-label-override",
	"konnectivity-server-image", "konnectivity-agent-image", "machine-approver-image", "cluster-autoscaler-image", "portieris-image",
	"capi-manager-image", "capi-provider-aws-image", "capi-provider-kubevirt-image", "capi-provider-agent-image", "capi-provider-azure-image", "capi-provider-powervs-image",
	"aws-kms-provider-image", "ibmcloud-kms-provider-image", "disable-profiling", "disable-monitoring-services",
	"certified-operators-catalog-image", "community-operators-catalog-image", "redhat-marketplace-catalog-image", "redhat-operators-catalog-image", "olm-catalogs-is-registry-overrides",
	"kube-apiserver-gogc", "kube-apiserver-gomemlimit", "kube-apiserver-max-requests-inflight", "kube-apiserver-max-mutating-requests-inflight", "kube-apiserver-verbosity-level",
	"topology", "cluster-scheduled", "request-serving-node-additional-selector", "aws-load-balancer-subnets", "private-ingress-controller", "ingress-controller-load-balancer-scope",
}

// annotationEffects are those of HyperShift's annotations on a NodePool or
// HostedCluster. Many reach the nodes, so one that is not known here may.
func annotationEffects(before, now *model.Object) []effect {
	var out []effect
	a := before.Get("metadata", "annotations")
	b := now.Get("metadata", "annotations")
	for _, key := range keys(a, b) {
		if !strings.HasPrefix(key, prefix) || judgedElsewhere(key) {
			continue
		}
		if !annotationChanges(before, now, key) {
			continue
		}

		what := now.Kind + " " + now.Name + ": annotation " + key + " changes"
		t, known := templateAnnotations[key]
		platform := now.Find("spec", "platform", "type").Text()
		mayBeItsPlatform := platform == t.platform || model.HoldsPlaceholder(platform)
		switch {
		case now.Kind == nodepool.HostedClusterKind.Kind && slices.Contains(controlPlane, strings.TrimPrefix(key, prefix)):
			out = append(out, effect{rolls: nodepool.No, reason: what + ", which affects only the control plane"})
		case !known:
			out = append(out, effect{rolls: nodepool.Unknown, reason: what + ", with unknown effect on nodes"})
		case t.kind != "" && t.kind != now.Kind:
			out = append(out, effect{rolls: nodepool.No, reason: what + ", but the operator reads it only from the " + t.kind})
		case mayBeItsPlatform && t.hashed(a.Get(key)) != t.hashed(b.Get(key)):
			out = append(out, effect{rolls: nodepool.Yes, template: true, reason: what + ", so the machine template does"})
		}
	}
	return out
}

// annotationChanges reports whether applying a manifest changes an annotation. One that the
// manifest omits is removed only if an earlier apply set it.
func annotationChanges(before, now *model.Object, key string) bool {
	was := before.Find("metadata", "annotations", key)
	is := now.Find("metadata", "annotations", key)
	if same(was, is) {
		return false
	}
	if is.Present() || before.Rendered() {
		return true
	}

	owned := ownership.Of(before, nil)
	return owned.Certain && owned.Get("metadata", "annotations", key).Owned()
}

// appliedAnnotation is the value that an annotation has once a manifest is applied.
func appliedAnnotation(before, now *model.Object, key string) string {
	if annotationChanges(before, now, key) {
		return now.Find("metadata", "annotations", key).Text()
	}
	return before.Find("metadata", "annotations", key).Text()
}

// judgedElsewhere: the proxy's image has its own effect, validation and health checks
// have none on nodes that run.
func judgedElsewhere(key string) bool {
	if key == nodepool.AnnotationProxyImage || key == nodepool.AnnotationSkipValidation {
		return true
	}
	return strings.HasPrefix(key, prefix+"machine-health-check-")
}
