// Package hosted tells how the nodes of a HyperShift HostedCluster reach its API server.
// That is part of their ignition payload, and of the operator's rollout hash, whose annotations it names.
package hosted

import (
	"cmp"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// Private reads a field that says whether the API server is public, private or both.
func Private(access model.Value) bool { return cmp.Or(access.Text(), "Public") != "Public" }

// APIPort is the port at which nodes reach the API server locally.
func APIPort(hc model.Value) string {
	return cmp.Or(hc.Follow("spec.networking.apiServer.port").Text(), "6443")
}

// APIAddress is the address at which nodes reach the API server locally.
func APIAddress(hc model.Value) string {
	def := "172.20.0.1"
	if strings.Contains(hc.Follow("spec.networking.serviceNetwork[0].cidr").Text(), ":") {
		def = "fd00::1"
	}
	return cmp.Or(hc.Follow("spec.networking.apiServer.advertiseAddress").Text(), def)
}

// externalEndpoint is where the API server is published. The host is "" until it is
// assigned, unless the manifest chooses it.
func externalEndpoint(hc model.Value) (host, port string) {
	endpoint := hc.Follow("status.controlPlaneEndpoint")
	if host := endpoint.Find("host").Text(); host != "" {
		return host, endpoint.Find("port").Text()
	}
	for _, service := range hc.Find("spec", "services").Items() {
		if service.Find("service").Text() != "APIServer" {
			continue
		}
		strategy := service.Find("servicePublishingStrategy")
		if host := strategy.Find("route", "hostname").Text(); host != "" {
			return host, "443"
		}
		host = cmp.Or(strategy.Find("loadBalancer", "hostname").Text(), strategy.Find("nodePort", "address").Text())
		return host, cmp.Or(strategy.Find("nodePort", "port").Text(), APIPort(hc))
	}
	return "", ""
}

// HasIPv6 reports whether a cluster, service or machine network is IPv6.
func HasIPv6(hc model.Value) bool {
	for _, network := range []string{"clusterNetwork", "serviceNetwork", "machineNetwork"} {
		for _, entry := range hc.Find("spec", "networking", network).Items() {
			if strings.Contains(entry.Find("cidr").Text(), ":") {
				return true
			}
		}
	}
	return false
}
