package inspect

import (
	"context"
	"net/netip"
	"slices"

	corev1 "k8s.io/api/core/v1"
	discoveryv1 "k8s.io/api/discovery/v1"
	networkingv1 "k8s.io/api/networking/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/util/intstr"
)

// Network evaluates NetworkPolicies for TCP connections.
type Network struct {
	policies   []networkingv1.NetworkPolicy
	namespaces map[string]labels.Set
}

// Network reads the policies and labels of some namespaces, which need not exist.
func (c *Cluster) Network(ctx context.Context, namespaces ...string) (Network, error) {
	n := Network{namespaces: map[string]labels.Set{}}
	for _, name := range namespaces {
		if n.namespaces[name] != nil {
			continue
		}
		n.namespaces[name] = labels.Set{corev1.LabelMetadataName: name}
		namespace, err := c.Kube.CoreV1().Namespaces().Get(ctx, name, metav1.GetOptions{})
		if apierrors.IsNotFound(err) {
			continue
		} else if err != nil {
			return n, err
		}
		n.namespaces[name] = namespace.Labels
		policies, err := c.Kube.NetworkingV1().NetworkPolicies(name).List(ctx, metav1.ListOptions{})
		if err != nil {
			return n, err
		}
		n.policies = append(n.policies, policies.Items...)
	}
	return n, nil
}

// Without returns a copy of the network without the policies for whose names drop is true.
func (n Network) Without(drop func(name string) bool) Network {
	n.policies = slices.DeleteFunc(slices.Clone(n.policies), func(p networkingv1.NetworkPolicy) bool { return drop(p.Name) })
	return n
}

// IsolatingPolicies returns the policies that restrict one direction of a pod's traffic.
func (n Network) IsolatingPolicies(pod Pod, direction networkingv1.PolicyType) []networkingv1.NetworkPolicy {
	var found []networkingv1.NetworkPolicy
	for _, policy := range n.policies {
		if policy.Namespace == pod.Namespace && slices.Contains(policy.Spec.PolicyTypes, direction) && selects(&policy.Spec.PodSelector, pod.Labels) {
			found = append(found, policy)
		}
	}
	return found
}

// AllowsEgress reports whether the client's policies let it connect.
func (n Network) AllowsEgress(client, server Pod, port int32) bool {
	policies := n.IsolatingPolicies(client, networkingv1.PolicyTypeEgress)
	for _, policy := range policies {
		for _, rule := range policy.Spec.Egress {
			if HasPort(rule.Ports, server, port) && n.hasPeer(rule.To, policy.Namespace, server) {
				return true
			}
		}
	}
	return len(policies) == 0
}

// AllowsIngress reports whether the server's policies admit the client.
func (n Network) AllowsIngress(client, server Pod, port int32) bool {
	policies := n.IsolatingPolicies(server, networkingv1.PolicyTypeIngress)
	for _, policy := range policies {
		for _, rule := range policy.Spec.Ingress {
			if HasPort(rule.Ports, server, port) && n.hasPeer(rule.From, policy.Namespace, client) {
				return true
			}
		}
	}
	return len(policies) == 0
}

// HasPort reports whether the ports of a rule include a TCP port of a server.
func HasPort(ports []networkingv1.NetworkPolicyPort, server Pod, port int32) bool {
	return len(ports) == 0 || slices.ContainsFunc(ports, func(p networkingv1.NetworkPolicyPort) bool {
		switch {
		case p.Protocol != nil && *p.Protocol != corev1.ProtocolTCP:
			return false
		case p.Port == nil:
			return true
		case p.Port.Type == intstr.String:
			return server.portNumber(p.Port.StrVal) == port
		case p.EndPort != nil:
			return p.Port.IntVal <= port && port <= *p.EndPort
		}
		return p.Port.IntVal == port
	})
}

// hasPeer reports whether the peers of a rule include a pod. A rule without peers includes all.
func (n Network) hasPeer(peers []networkingv1.NetworkPolicyPeer, policyNamespace string, pod Pod) bool {
	return len(peers) == 0 || slices.ContainsFunc(peers, func(peer networkingv1.NetworkPolicyPeer) bool {
		switch {
		case peer.IPBlock != nil:
			return inBlock(peer.IPBlock.CIDR, pod.IP) && !slices.ContainsFunc(peer.IPBlock.Except, func(cidr string) bool { return inBlock(cidr, pod.IP) })
		case pod.Namespace == "": // The address is outside the pod network.
			return false
		case peer.PodSelector != nil && !selects(peer.PodSelector, pod.Labels):
			return false
		case peer.NamespaceSelector == nil:
			return pod.Namespace == policyNamespace
		}
		return selects(peer.NamespaceSelector, n.namespaces[pod.Namespace])
	})
}

// inBlock reports whether a CIDR block contains ip. An unknown address is only in a block that contains
// every address.
func inBlock(cidr, ip string) bool {
	block, err := netip.ParsePrefix(cidr)
	if err != nil {
		return false
	}
	address, err := netip.ParseAddr(ip)
	if err != nil {
		return block.Bits() == 0
	}
	return block.Contains(address)
}

func selects(selector *metav1.LabelSelector, set labels.Set) bool {
	parsed, err := metav1.LabelSelectorAsSelector(selector)
	return err == nil && parsed.Matches(set)
}

// Endpoint is an address of the API server, as network policies see it.
type Endpoint struct {
	IP   string
	Port int32
}

// APIEndpoints returns the endpoints of the Service default/kubernetes.
func (c *Cluster) APIEndpoints(ctx context.Context) ([]Endpoint, error) {
	list, err := c.Kube.DiscoveryV1().EndpointSlices(metav1.NamespaceDefault).List(ctx, metav1.ListOptions{LabelSelector: discoveryv1.LabelServiceName + "=kubernetes"})
	if err != nil {
		return nil, err
	}
	var found []Endpoint
	for _, slice := range list.Items {
		if len(slice.Ports) == 0 || slice.Ports[0].Port == nil {
			continue
		}
		for _, endpoint := range slice.Endpoints {
			found = append(found, Endpoint{IP: endpoint.Addresses[0], Port: *slice.Ports[0].Port})
		}
	}
	return found, nil
}
