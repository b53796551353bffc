package inspect

import (
	"testing"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	networkingv1 "k8s.io/api/networking/v1"
	"k8s.io/apimachinery/pkg/labels"
	"sigs.k8s.io/yaml"

	_ "github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/isolate"
)

func TestAllowsIngress(t *testing.T) {
	client := Pod{Namespace: "team", Labels: labels.Set{"app": "job"}, IP: "10.1.2.3"}
	server := Pod{Namespace: "flux", Spec: corev1.PodSpec{Containers: []corev1.Container{{Ports: []corev1.ContainerPort{{Name: "http", ContainerPort: 9090}}}}}}
	for rule, want := range map[string]bool{
		"":                                       false,
		"{}":                                     true,
		"{from: [{podSelector: {}}]}":            false,
		"{from: [{namespaceSelector: {}}]}":      true,
		"{ports: [{port: 8080}]}":                false,
		"{ports: [{port: 9090, protocol: UDP}]}": false,
		"{ports: [{port: http}]}":                true,
		"{ports: [{protocol: TCP}]}":             true,

		"{ports: [{port: 9000, endPort: 9090}]}":                                          true,
		"{from: [{ipBlock: {cidr: 10.0.0.0/8}}]}":                                         true,
		"{from: [{ipBlock: {cidr: 10.0.0.0/8, except: [10.1.0.0/16]}}]}":                  false,
		"{from: [{namespaceSelector: {matchLabels: {tier: a}}}]}":                         true,
		"{from: [{namespaceSelector: {matchLabels: {tier: b}}}]}":                         false,
		"{from: [{namespaceSelector: {}, podSelector: {matchLabels: {app: something}}}]}": false,
	} {
		var policy networkingv1.NetworkPolicy
		require.NoError(t, yaml.UnmarshalStrict([]byte("{metadata: {namespace: flux}, spec: {policyTypes: [Ingress], ingress: ["+rule+"]}}"), &policy))
		network := Network{policies: []networkingv1.NetworkPolicy{policy}, namespaces: map[string]labels.Set{"team": {"tier": "a"}}}
		require.Equal(t, want, network.AllowsIngress(client, server, 9090), rule)
		require.True(t, network.AllowsEgress(server, client, 9090), "the policy has no egress part")
	}
}
