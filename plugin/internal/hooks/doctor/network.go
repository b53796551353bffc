package doctor

import (
	"context"
	"fmt"
	"slices"
	"strings"

	networkingv1 "k8s.io/api/networking/v1"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/shell"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/hooks/inspect"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/hooks/install"
)

// checkNetwork checks that NetworkPolicies let the preflight Job reach the servers, the API server, and
// hosts outside the cluster on externalPorts.
func (c *checker) checkNetwork(ctx context.Context, servers []inspect.Server, externalPorts ...int32) error {
	namespaces := lists.Map(servers, func(s inspect.Server) string { return s.Service.Namespace })
	network, err := c.cluster.Network(ctx, append(namespaces, c.preflight.Job.Namespace)...)
	if err != nil {
		return err
	}
	for _, server := range servers {
		c.checkServerReachable(network, server)
	}
	for _, port := range externalPorts {
		if !opensPort(network.IsolatingPolicies(c.preflight.pod, networkingv1.PolicyTypeEgress), port) {
			c.addProblem(fmt.Sprintf("no NetworkPolicy lets the Job connect to port %d", port), c.regenerateAdvice())
		}
	}
	endpoints, err := c.cluster.APIEndpoints(ctx)
	for _, endpoint := range endpoints {
		if !network.AllowsEgress(c.preflight.pod, inspect.Pod{IP: endpoint.IP}, endpoint.Port) {
			c.addProblem(fmt.Sprintf("no NetworkPolicy lets the Job connect to the API server on port %d", endpoint.Port), c.regenerateAdvice())
			break
		}
	}
	return err
}

// opensPort reports whether egress policies allow a port. It ignores the rules' peers, because the
// host's address is unknown.
func opensPort(policies []networkingv1.NetworkPolicy, port int32) bool {
	for _, policy := range policies {
		for _, rule := range policy.Spec.Egress {
			if inspect.HasPort(rule.Ports, inspect.Pod{}, port) {
				return true
			}
		}
	}
	return len(policies) == 0
}

func (c *checker) checkServerReachable(network inspect.Network, server inspect.Server) {
	if len(server.Pods) == 0 {
		c.addProblem(fmt.Sprintf("Service %s selects no pod", server), "start that server, or "+c.regenerateAdvice())
		return
	}
	port := server.TargetPort
	if slices.ContainsFunc(server.Pods, func(pod inspect.Pod) bool { return !network.AllowsEgress(c.preflight.pod, pod, port) }) {
		c.addProblem(fmt.Sprintf("the Job's egress rules (%s) do not cover port %d of the pods of Service %s, which have the labels %s",
			policyNames(network.IsolatingPolicies(c.preflight.pod, networkingv1.PolicyTypeEgress)), port, server, server.Pods[0].Labels), c.regenerateAdvice())
	}

	ingress := network.IsolatingPolicies(server.Pods[0], networkingv1.PolicyTypeIngress)
	otherIngress := network.Without(install.IsServerPolicy).IsolatingPolicies(server.Pods[0], networkingv1.PolicyTypeIngress)
	switch {
	case len(ingress) > 0 && len(otherIngress) == 0:
		c.addProblem(fmt.Sprintf("only the preflight's own NetworkPolicy selects the pods of Service %s, so that policy blocks all other clients of the Service", server),
			"if the Service is meant to be open to all pods, run "+shell.Command("kubectl delete networkpolicy -n %s", server.Service.Namespace)+shell.Suffix(lists.Map(ingress, policyName))+" in this cluster, and "+c.regenerateAdvice())
	case slices.ContainsFunc(server.Pods, func(pod inspect.Pod) bool { return !network.AllowsIngress(c.preflight.pod, pod, port) }):
		c.addProblem(fmt.Sprintf("the NetworkPolicies for the pods of Service %s (%s) do not let the Job connect to port %d", server, policyNames(ingress), port), c.regenerateAdvice())
	}
}

func policyNames(policies []networkingv1.NetworkPolicy) string {
	return strings.Join(lists.Map(policies, policyName), " ")
}

func policyName(p networkingv1.NetworkPolicy) string { return p.Name }
