package hosted

import (
	"net"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

const sharedIngressPort = "6443"

// HashedEndpoints returns the texts with which the operator may end the rollout hash of a HostedCluster's pools,
// such as "private=false,server=https://api.example.com:6443". The address and the port count only if the
// HostedCluster writes them.
//
// On Azure, the objects do not always show whether the cluster is private or has a shared ingress, so there is a
// text for each. That of a shared ingress is right only if the cluster publishes the address of its load balancer.
//
// Source: endpointConfigString in hypershift-operator/controllers/nodepool/config.go, openshift/hypershift v0.1.89.
func HashedEndpoints(hostedCluster model.Value) []string {
	written := ""
	apiServer := hostedCluster.Find("spec", "networking", "apiServer")
	if address := apiServer.Find("advertiseAddress"); address.Exists() {
		written += ",addr=" + address.Text()
	}
	if port := apiServer.Find("port"); port.Exists() {
		written += ",port=" + port.Text()
	}

	host, port := externalEndpoint(hostedCluster)
	return []string{
		"private=true" + written,
		"private=false" + written + ",server=https://" + net.JoinHostPort(host, port),
		"private=false" + written + ",server=" + host + ":" + sharedIngressPort,
	}
}
