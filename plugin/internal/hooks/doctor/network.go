package doctor

import (
	"context"
	"fmt"
	"slices"
	"strings"

	networkingv1 "k8s.io/api/networking/v1"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/hooks/inspect"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/hooks/install"
)

// checkNetwork evaluates the NetworkPolicies between the Job and what it connects to.
// ports are those of hosts outside the cluster.
func (e *examination) checkNetwork(ctx context.Context, servers []inspect.Server, ports ...int32) error {
	namespaces := lists.Map(servers, func(s inspect.Server) string { return s.Service.Namespace })
	network, err := e.Network(ctx, append(namespaces, e.Job.Namespace)...)
	if err != nil {
		return err
	}
	for _, server := range servers {
		e.checkServer(network, server)
	}
	for _, port := range ports {
		if !opensPort(network.Isolating(e.pod, networkingv1.PolicyTypeEgress), port) {
			e.problem(fmt.Sprintf("no policy lets the Job connect to port %d", port), e.regenerate())
		}
	}
	endpoints, err := e.APIEndpoints(ctx)
	for _, endpoint := range endpoints {
		if !network.AllowsEgress(e.pod, inspect.Pod{IP: endpoint.IP}, endpoint.Port) {
			e.problem(fmt.Sprintf("no policy lets the Job connect to the API server on port %d", endpoint.Port), e.regenerate())
			break
		}
	}
	return err
}

// opensPort ignores the peers of the rules, because the address of the host is not known.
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

func (e *examination) checkServer(network inspect.Network, server inspect.Server) {
	if len(server.Pods) == 0 {
		e.problem(fmt.Sprintf("Service %s selects no pod", server), "start that server, or "+e.regenerate())
		return
	}
	port := server.TargetPort
	if slices.ContainsFunc(server.Pods, func(pod inspect.Pod) bool { return !network.AllowsEgress(e.pod, pod, port) }) {
		e.problem(fmt.Sprintf("the Job's egress rules (%s) do not cover port %d of the pods of Service %s, which have the labels %s",
			policyNames(network.Isolating(e.pod, networkingv1.PolicyTypeEgress)), port, server, server.Pods[0].Labels), e.regenerate())
	}
	ingress := network.Isolating(server.Pods[0], networkingv1.PolicyTypeIngress)
	foreign := network.Without(install.IsServerPolicy).Isolating(server.Pods[0], networkingv1.PolicyTypeIngress)
	switch {
	case len(ingress) > 0 && len(foreign) == 0:
		e.problem(fmt.Sprintf("only the preflight's own policy selects the pods of Service %s, so it cuts off their other clients", server),
			fmt.Sprintf("run kubectl delete networkpolicy -n %s %s, and %s", server.Service.Namespace, policyNames(ingress), e.regenerate()))
	case slices.ContainsFunc(server.Pods, func(pod inspect.Pod) bool { return !network.AllowsIngress(e.pod, pod, port) }):
		e.problem(fmt.Sprintf("the policies of Service %s (%s) do not admit the Job to port %d", server, policyNames(ingress), port), e.regenerate())
	}
}

func policyNames(policies []networkingv1.NetworkPolicy) string {
	return strings.Join(lists.Map(policies, func(p networkingv1.NetworkPolicy) string { return p.Name }), " ")
}
