// Package hosted computes how the nodes of a HyperShift HostedCluster reach its API server, which is
// part of their ignition payload and of the operator's rollout hash.
package hosted

import (
	"cmp"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// IsPrivateAccess reports whether a field such as endpointAccess has another value than Public.
func IsPrivateAccess(access model.Value) bool { return cmp.Or(access.Text(), "Public") != "Public" }

// APIPort is the port at which nodes reach the API server locally.
func APIPort(hostedCluster model.Value) string {
	return cmp.Or(hostedCluster.Follow("spec.networking.apiServer.port").Text(), "6443")
}

// APIAddress is the address at which nodes reach the API server locally.
func APIAddress(hostedCluster model.Value) string {
	defaultAddress := "172.20.0.1"
	if strings.Contains(hostedCluster.Follow("spec.networking.serviceNetwork[0].cidr").Text(), ":") {
		defaultAddress = "fd00::1"
	}
	return cmp.Or(hostedCluster.Follow("spec.networking.apiServer.advertiseAddress").Text(), defaultAddress)
}

// externalEndpoint returns where the API server is published. The host is "" until it is assigned,
// unless the manifest sets it.
func externalEndpoint(hostedCluster model.Value) (host, port string) {
	endpoint := hostedCluster.Follow("status.controlPlaneEndpoint")
	if host := endpoint.Find("host").Text(); host != "" {
		return host, endpoint.Find("port").Text()
	}
	for _, service := range hostedCluster.Find("spec", "services").Items() {
		if service.Find("service").Text() != "APIServer" {
			continue
		}
		strategy := service.Find("servicePublishingStrategy")
		if host := strategy.Find("route", "hostname").Text(); host != "" {
			return host, "443"
		}
		host = cmp.Or(strategy.Find("loadBalancer", "hostname").Text(), strategy.Find("nodePort", "address").Text())
		return host, cmp.Or(strategy.Find("nodePort", "port").Text(), APIPort(hostedCluster))
	}
	return "", ""
}

// HasIPv6 reports whether a cluster, service or machine network is IPv6.
func HasIPv6(hostedCluster model.Value) bool {
	for _, network := range []string{"clusterNetwork", "serviceNetwork", "machineNetwork"} {
		for _, entry := range hostedCluster.Find("spec", "networking", network).Items() {
			if strings.Contains(entry.Find("cidr").Text(), ":") {
				return true
			}
		}
	}
	return false
}
