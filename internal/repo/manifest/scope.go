package manifest

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// withoutNamespace lists kinds that belong to no namespace, by group. A file does not tell
// the scope of a kind and reading files asks no cluster, so the kinds that
// rules look up, and those that commonly lie beside them, are listed: with a
// default namespace a Node would not be found under its name.
var withoutNamespace = map[string][]string{
	"":                                   {"ComponentStatus", "Namespace", "Node", "PersistentVolume"},
	"admissionregistration.k8s.io":       {"MutatingAdmissionPolicy", "MutatingAdmissionPolicyBinding", "MutatingWebhookConfiguration", "ValidatingAdmissionPolicy", "ValidatingAdmissionPolicyBinding", "ValidatingWebhookConfiguration"},
	"apiextensions.crossplane.io":        {"CompositeResourceDefinition"},
	"apiextensions.k8s.io":               {"CustomResourceDefinition"},
	"apiregistration.k8s.io":             {"APIService"},
	"certificates.k8s.io":                {"CertificateSigningRequest", "ClusterTrustBundle"},
	"flowcontrol.apiserver.k8s.io":       {"FlowSchema", "PriorityLevelConfiguration"},
	"networking.k8s.io":                  {"IngressClass"},
	"node.k8s.io":                        {"RuntimeClass"},
	"rbac.authorization.k8s.io":          {"ClusterRole", "ClusterRoleBinding"},
	"scheduling.k8s.io":                  {"PriorityClass"},
	"storage.k8s.io":                     {"CSIDriver", "CSINode", "StorageClass", "VolumeAttachment"},
	"cert-manager.io":                    {"ClusterIssuer"},
	"config.openshift.io":                {"ClusterOperator", "ClusterVersion", "Infrastructure"},
	"karpenter.k8s.aws":                  {"EC2NodeClass"},
	"karpenter.sh":                       {"NodeClaim", "NodePool"},
	"machineconfiguration.openshift.io":  {"ContainerRuntimeConfig", "ControllerConfig", "KubeletConfig", "MachineConfig", "MachineConfigPool"},
	"project.openshift.io":               {"Project"},
	"runtime.cluster.x-k8s.io":           {"ExtensionConfig"},
	"scheduling.hypershift.openshift.io": {"ClusterSizingConfiguration"},
	"security.openshift.io":              {"SecurityContextConstraints"},
}

// ClusterScoped reports whether objects of the kind have no namespace.
func ClusterScoped(gk model.GroupKind) bool {
	return slices.Contains(withoutNamespace[gk.Group], gk.Kind)
}
