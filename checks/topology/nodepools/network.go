package nodepools

import (
	"cmp"
	"net/url"
	"slices"
	"strings"

	"golang.org/x/net/http/httpproxy"

	"github.com/rollout-pin/kubectl-rollout-pin/checks"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
)

// The functions here take a HostedCluster and tell how its nodes reach the API server,
// which is part of their payload.

// accessFields say on each platform whether the API server is public, private or both.
var accessFields = [][]string{{"platform", "aws", "endpointAccess"}, {"platform", "azure", "topology"}, {"platform", "gcp", "endpointAccess"}}

func private(access checks.Value) bool { return cmp.Or(access.Text(), "Public") != "Public" }

func apiPort(hc checks.Value) string {
	return cmp.Or(hc.Follow("spec.networking.apiServer.port").Text(), "6443")
}

func apiAddress(hc checks.Value) string {
	def := "172.20.0.1"
	if strings.Contains(hc.Follow("spec.networking.serviceNetwork[0].cidr").Text(), ":") {
		def = "fd00::1"
	}
	return cmp.Or(hc.Follow("spec.networking.apiServer.advertiseAddress").Text(), def)
}

// noProxy is the variable part of the list that the operator builds for a cluster with a proxy.
func noProxy(hc checks.Value) []string {
	proxy := hc.Follow("spec.configuration.proxy")
	if proxy.Find("httpProxy").Text()+proxy.Find("httpsProxy").Text() == "" {
		return nil
	}
	out := append(strings.Split(proxy.Find("noProxy").Text(), ","), hc.Follow("spec.platform.aws.region").Text())
	for _, network := range []string{"machineNetwork", "clusterNetwork", "serviceNetwork"} {
		for _, entry := range hc.Find("spec", "networking", network).Items() {
			out = append(out, entry.Find("cidr").Text())
		}
	}
	return lists.Set(out)
}

// proxiesAPI reports whether nodes reach the API server through the HTTPS proxy. They then
// run the image of the control plane operator instead of HAProxy.
func proxiesAPI(hc checks.Value) bool {
	proxy := hc.Follow("spec.configuration.proxy")
	if proxy.Find("httpsProxy").Text() == "" || private(hc.Follow("spec.platform.aws.endpointAccess")) || private(hc.Follow("spec.platform.azure.topology")) {
		return false
	}
	exempt := proxy.Find("noProxy").Text()
	networks := []string{hc.Follow("spec.networking.serviceNetwork[0].cidr").Text(), hc.Follow("spec.networking.clusterNetwork[0].cidr").Text()}
	for entry := range strings.SplitSeq(exempt, ",") {
		if entry = strings.TrimSpace(entry); entry != "" && (strings.Contains(entry, "kubernetes") || slices.Contains(networks, entry)) {
			return false
		}
	}
	route := (&httpproxy.Config{HTTPSProxy: "proxy.invalid", NoProxy: exempt}).ProxyFunc()
	endpoint := hc.Follow("status.controlPlaneEndpoint")
	for host, port := range map[string]string{apiAddress(hc): apiPort(hc), endpoint.Find("host").Text(): endpoint.Find("port").Text()} {
		if via, _ := route(&url.URL{Scheme: "https", Host: "[" + host + "]:" + port}); host != "" && via == nil {
			return false
		}
	}
	return true
}

// sharedIngress reports whether nodes run the HAProxy image of managed Azure's shared ingress.
func sharedIngress(hc checks.Value) bool {
	azure := hc.Follow("spec.platform.azure")
	return azure.Follow("azureAuthenticationConfig.azureAuthenticationConfigType").Text() == "ManagedIdentities" && azure.Find("topology").Text() != "Private"
}

func controlPlaneImage(hc checks.Value) string {
	return cmp.Or(hc.Follow("spec.controlPlaneRelease.image").Text(), hc.Follow("spec.release.image").Text())
}

// HAProxySource says who chooses the HAProxy image of a pool: "annotation", "operator" or
// "release", or "none" if its nodes run no HAProxy. It is empty if that depends on a
// HostedCluster which is nil.
func HAProxySource(pool, hostedCluster *checks.Object) string {
	image, _ := pool.Annotation(nodepool.AnnotationProxyImage)
	switch {
	case strings.TrimSpace(image) != "":
		return "annotation"
	case hostedCluster == nil && pool.Get("spec", "platform", "type").Text() == "Azure":
		return ""
	case hostedCluster == nil:
		return "release"
	case proxiesAPI(hostedCluster.Value):
		return "none"
	case sharedIngress(hostedCluster.Value):
		return "operator"
	}
	return "release"
}
