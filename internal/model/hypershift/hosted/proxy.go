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
func ProxiesAPI(hc model.Value) bool { return UsesProxy(hc) && !exemptByRules(hc) }

// ProxyRouteChanges reports whether operators before and since v0.1.76 disagree on
// ProxiesAPI. It is not known if that depends on a host name which the input lacks.
func ProxyRouteChanges(hc model.Value) (changes, known bool) {
	if !UsesProxy(hc) {
		return false, true
	}
	before, since := exemptByText(hc), exemptByRules(hc)
	host, _ := externalEndpoint(hc)
	if host != "" || before && since {
		return before != since, true
	}
	if slices.ContainsFunc(noProxyEntries(hc), mayNameExternalHost) {
		return false, false
	}
	return before != since, true
}

// UsesProxy reports whether the operator reads the HTTPS proxy for the way to the API server.
func UsesProxy(hc model.Value) bool {
	if Private(hc.Follow("spec.platform.aws.endpointAccess")) || Private(hc.Follow("spec.platform.azure.topology")) {
		return false
	}
	return hc.Follow("spec.configuration.proxy.httpsProxy").Text() != ""
}

func noProxy(hc model.Value) string { return hc.Follow("spec.configuration.proxy.noProxy").Text() }

func noProxyEntries(hc model.Value) []string {
	return strings.FieldsFunc(noProxy(hc), func(r rune) bool { return r == ',' || r == ' ' })
}

// networks are the first service and cluster network, with the API's defaults.
func networks(hc model.Value) []string {
	return []string{
		cmp.Or(hc.Follow("spec.networking.serviceNetwork[0].cidr").Text(), "172.31.0.0/16"),
		cmp.Or(hc.Follow("spec.networking.clusterNetwork[0].cidr").Text(), "10.132.0.0/14"),
	}
}

// exemptByText is how operators before v0.1.76 read noProxy: they search it for the addresses.
func exemptByText(hc model.Value) bool {
	host, _ := externalEndpoint(hc)
	for _, text := range append(networks(hc), host, APIAddress(hc), "kubernetes") {
		if text != "" && strings.Contains(noProxy(hc), text) {
			return true
		}
	}
	return false
}

// exemptByRules is how later ones do: by suffix and CIDR, like Go's HTTP client.
func exemptByRules(hc model.Value) bool {
	for _, entry := range noProxyEntries(hc) {
		if strings.Contains(entry, "kubernetes") || slices.Contains(networks(hc), entry) {
			return true
		}
	}
	route := (&httpproxy.Config{HTTPSProxy: "proxy.invalid", NoProxy: noProxy(hc)}).ProxyFunc()
	direct := func(host, port string) bool {
		via, _ := route(&url.URL{Scheme: "https", Host: net.JoinHostPort(host, port)}) // the proxy's address is valid
		return host != "" && via == nil
	}
	return direct(APIAddress(hc), APIPort(hc)) || direct(externalEndpoint(hc))
}

// mayNameExternalHost is false for the entries of noProxy that exist only inside a node or a cluster.
func mayNameExternalHost(entry string) bool {
	local := []string{"localhost", "127.0.0.1", "::1", "169.254.169.254", "svc", "cluster.local", "svc.cluster.local"}
	return !slices.Contains(local, strings.TrimPrefix(entry, "."))
}
