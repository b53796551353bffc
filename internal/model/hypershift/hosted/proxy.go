package hosted

import (
	"cmp"
	"net"
	"net/url"
	"slices"
	"strings"

	"golang.org/x/net/http/httpproxy"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// ProxiesAPI reports whether nodes reach the API server through the HTTPS proxy. They then
// run the image of the control plane operator instead of HAProxy.
func ProxiesAPI(hostedCluster model.Value) bool {
	return UsesProxy(hostedCluster) && !exemptBySuffixOrCIDR(hostedCluster)
}

// ProxyRouteChanges reports whether operators before and since v0.1.76 disagree on ProxiesAPI. known is
// false if that depends on a host name which the input lacks.
func ProxyRouteChanges(hostedCluster model.Value) (changes, known bool) {
	if !UsesProxy(hostedCluster) {
		return false, true
	}
	exemptBefore := exemptBySubstring(hostedCluster)
	exemptSince := exemptBySuffixOrCIDR(hostedCluster)
	host, _ := externalEndpoint(hostedCluster)
	hostCannotMatter := exemptBefore && exemptSince
	if host == "" && !hostCannotMatter && slices.ContainsFunc(noProxyEntries(hostedCluster), mayNameExternalHost) {
		return false, false
	}
	return exemptBefore != exemptSince, true
}

// UsesProxy reports whether the operator considers the HTTPS proxy for the route to the API server.
func UsesProxy(hostedCluster model.Value) bool {
	if IsPrivateAccess(hostedCluster.Follow("spec.platform.aws.endpointAccess")) || IsPrivateAccess(hostedCluster.Follow("spec.platform.azure.topology")) {
		return false
	}
	return hostedCluster.Follow("spec.configuration.proxy.httpsProxy").Text() != ""
}

func noProxy(hostedCluster model.Value) string {
	return hostedCluster.Follow("spec.configuration.proxy.noProxy").Text()
}

func noProxyEntries(hostedCluster model.Value) []string {
	return strings.FieldsFunc(noProxy(hostedCluster), func(r rune) bool { return r == ',' || r == ' ' })
}

// networks are the first service and cluster network, with the API's defaults.
func networks(hostedCluster model.Value) []string {
	return []string{
		cmp.Or(hostedCluster.Follow("spec.networking.serviceNetwork[0].cidr").Text(), "172.31.0.0/16"),
		cmp.Or(hostedCluster.Follow("spec.networking.clusterNetwork[0].cidr").Text(), "10.132.0.0/14"),
	}
}

// exemptBySubstring reports whether noProxy covers the API server, as operators before v0.1.76 decide.
func exemptBySubstring(hostedCluster model.Value) bool {
	host, _ := externalEndpoint(hostedCluster)
	for _, text := range append(networks(hostedCluster), host, APIAddress(hostedCluster), "kubernetes") {
		if text != "" && strings.Contains(noProxy(hostedCluster), text) {
			return true
		}
	}
	return false
}

// exemptBySuffixOrCIDR reports the same for later operators, which match like Go's HTTP client.
func exemptBySuffixOrCIDR(hostedCluster model.Value) bool {
	for _, entry := range noProxyEntries(hostedCluster) {
		if strings.Contains(entry, "kubernetes") || slices.Contains(networks(hostedCluster), entry) {
			return true
		}
	}
	route := (&httpproxy.Config{HTTPSProxy: "proxy.invalid", NoProxy: noProxy(hostedCluster)}).ProxyFunc()
	direct := func(host, port string) bool {
		via, _ := route(&url.URL{Scheme: "https", Host: net.JoinHostPort(host, port)}) // the proxy's address is valid
		return host != "" && via == nil
	}
	return direct(APIAddress(hostedCluster), APIPort(hostedCluster)) || direct(externalEndpoint(hostedCluster))
}

// mayNameExternalHost is false for the entries of noProxy that exist only inside a node or a cluster.
func mayNameExternalHost(entry string) bool {
	local := []string{"localhost", "127.0.0.1", "::1", "169.254.169.254", "svc", "cluster.local", "svc.cluster.local"}
	return !slices.Contains(local, strings.TrimPrefix(entry, "."))
}
