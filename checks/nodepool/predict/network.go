package predict

import (
	"cmp"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/hypershift/hosted"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// This file reads from a HostedCluster how its nodes reach the API server, which is part of
// their ignition payload.

// accessFields say on each platform whether the API server is public, private or both.
var accessFields = [][]string{{"platform", "aws", "endpointAccess"}, {"platform", "azure", "topology"}, {"platform", "gcp", "endpointAccess"}}

// noProxyEntries is the variable part of the list that the operator builds for a cluster with a proxy.
func noProxyEntries(hc model.Value) []string {
	proxy := hc.Follow("spec.configuration.proxy")
	if proxy.Find("httpProxy").Text()+proxy.Find("httpsProxy").Text() == "" {
		return nil
	}

	out := append(strings.Split(proxy.Find("noProxy").Text(), ","), hc.Follow("spec.platform.aws.region").Text())
	return lists.SortedUnique(append(out, networkCIDRs(hc)...))
}

func networkCIDRs(hc model.Value) []string {
	var out []string
	for _, network := range []string{"machineNetwork", "clusterNetwork", "serviceNetwork"} {
		for _, entry := range hc.Find("spec", "networking", network).Items() {
			out = append(out, entry.Find("cidr").Text())
		}
	}
	return out
}

// usesSharedIngress reports whether nodes run the HAProxy image of managed Azure's shared ingress.
func usesSharedIngress(hc model.Value) bool {
	azure := hc.Follow("spec.platform.azure")
	return azure.Follow("azureAuthenticationConfig.azureAuthenticationConfigType").Text() == "ManagedIdentities" && azure.Find("topology").Text() != "Private"
}

func controlPlaneImage(hc model.Value) string {
	return cmp.Or(hc.Follow("spec.controlPlaneRelease.image").Text(), hc.Follow("spec.release.image").Text())
}

// HAProxySource says who chooses the HAProxy image of a pool: "annotation", "operator" or
// "release", or "none" if its nodes run no HAProxy. It is empty if that depends on a
// HostedCluster which is nil.
func HAProxySource(pool, hostedCluster *model.Object) string {
	image, _ := pool.Annotation(nodepool.AnnotationProxyImage)
	switch {
	case strings.TrimSpace(image) != "":
		return "annotation"
	case hostedCluster == nil && pool.Get("spec", "platform", "type").Text() == "Azure":
		return ""
	case hostedCluster == nil:
		return "release"
	case hosted.ProxiesAPI(hostedCluster.Value):
		return "none"
	case usesSharedIngress(hostedCluster.Value):
		return "operator"
	}
	return "release"
}
