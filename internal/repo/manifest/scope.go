package manifest

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
)

// clusterScopedKinds lists, by group, the cluster-scoped kinds that rules look up or that often appear
// beside them. A file does not state a kind's scope, and a Node that got the default namespace could
// not be found.
var clusterScopedKinds = map[string][]string{
	"":                                   {"ComponentStatus", "Namespace", "Node", "PersistentVolume"},
	"admissionregistration.k8s.io":       {"MutatingAdmissionPolicy", "MutatingAdmissionPolicyBinding", "MutatingWebhookConfiguration", "ValidatingAdmissionPolicy", "ValidatingAdmissionPolicyBinding", "ValidatingWebhookConfiguration"},
	"apiextensions.crossplane.io":        {"CompositeResourceDefinition"},
	wellknown.APIExtensionsGroup:         {"CustomResourceDefinition"},
	"apiregistration.k8s.io":             {"APIService"},
	"certificates.k8s.io":                {"CertificateSigningRequest", "ClusterTrustBundle"},
	"flowcontrol.apiserver.k8s.io":       {"FlowSchema", "PriorityLevelConfiguration"},
	"networking.k8s.io":                  {"IngressClass"},
	"node.k8s.io":                        {"RuntimeClass"},
	"rbac.authorization.k8s.io":          {"ClusterRole", "ClusterRoleBinding"},
	"scheduling.k8s.io":                  {"PriorityClass"},
	"storage.k8s.io":                     {"CSIDriver", "CSINode", "StorageClass", "VolumeAttachment"},
	"cert-manager.io":                    {"ClusterIssuer"},
	wellknown.OCMClusterGroup:            {"ManagedCluster", "ManagedClusterSet"},
	"config.openshift.io":                {"ClusterOperator", "ClusterVersion", "Infrastructure"},
	wellknown.K0rdentGroup:               {"Management"},
	"karpenter.k8s.aws":                  {"EC2NodeClass"},
	wellknown.KarpenterGroup:             {"NodeClaim", "NodePool"},
	wellknown.MachineConfigGroup:         {"ContainerRuntimeConfig", "ControllerConfig", "KubeletConfig", "MachineConfig", "MachineConfigPool"},
	"performance.openshift.io":           {"PerformanceProfile"},
	wellknown.OpenShiftProjectGroup:      {"Project"},
	wellknown.RuntimeGroup:               {"ExtensionConfig"},
	"scheduling.hypershift.openshift.io": {"ClusterSizingConfiguration"},
	"security.openshift.io":              {"SecurityContextConstraints"},
}

// ClusterScoped reports whether objects of the kind have no namespace.
func ClusterScoped(gk model.GroupKind) bool {
	return slices.Contains(clusterScopedKinds[gk.Group], gk.Kind)
}
