package livetest

import (
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestDoctorOnIgnoredSizes(t *testing.T) {
	const (
		policies = "rollout-pin/sized/policies"
		rule     = "spec.ignoreDifferences[0]"
		pool     = "NodePool sized-pools/web"
	)
	o := newOperator(t, "--application", "sized", "-n", "sized-pools")
	o.deployStock("sized")
	o.put(`{apiVersion: hypershift.openshift.io/v1beta1, kind: NodePool, metadata: {namespace: sized-pools, name: web}, spec: {
		clusterName: shop, replicas: 9, release: {image: example.com/release:4.19.0}, management: {upgradeType: Replace}, platform: {type: None}}}`)
	t.Cleanup(func() { o.kubectl("", "delete", "nodepool", "-n", "sized-pools", "web") })
	o.patch("sized", "application/sized", `{
		"spec": {"syncPolicy": {"automated": {"selfHeal": true}}, "ignoreDifferences": [{"group": "*", "kind": "*", "managedFieldsManagers": ["kubectl"]}]},
		"status": {"resources": [{"group": "hypershift.openshift.io", "kind": "NodePool", "namespace": "sized-pools", "name": "web"}]}}`)

	printed := o.install("argocd")
	require.Len(t, initWarnings(printed, "Application sized", rule, pool), 1, printed)
	o.storeToken()
	o.kubectl("", "apply", "-f", policies+"/validating.yaml")
	o.requireWarnings(ofCheck("sizes", "RespectIgnoreDifferences=true"), ofCheck("policies", "ignoreDifferences"), ofCheck("policies", "--dry-run"))
	o.kubectl("", "apply", "-k", policies)
	o.requireProblems(ofCheck("sizes", rule, pool))

	o.patch("sized", "application/sized", `{"spec": {"ignoreDifferences": null}}`)
	o.requireWarnings()
	o.put(`{apiVersion: v1, kind: ConfigMap, metadata: {namespace: sized, name: argocd-cm},
		data: {resource.customizations.ignoreDifferences.all: "jqPathExpressions: [.spec.replicas]"}}`)
	o.requireProblems(ofCheck("sizes", "resource.customizations.ignoreDifferences.all", "argocd-cm", pool))

	// A role that cannot read argocd-cm still passes, and is told what was left out.
	reader := kubeconfig(t, o.plane, "no-settings")
	o.put(`{apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRole, metadata: {name: no-settings}, rules: [
		{verbs: [get, list], apiGroups: [""], resources: [pods, services, secrets, serviceaccounts, namespaces]},
		{verbs: [get], apiGroups: [""], resources: [configmaps], resourceNames: [argocd-cmd-params-cm]},
		{verbs: ["*"], resources: ["*"], apiGroups: [apps, batch, argoproj.io, networking.k8s.io, discovery.k8s.io, authorization.k8s.io,
			apiextensions.k8s.io, admissionregistration.k8s.io, cluster.x-k8s.io, controlplane.cluster.x-k8s.io, hypershift.openshift.io]}]}`)
	o.kubectl("", "create", "clusterrolebinding", "no-settings", "--clusterrole=no-settings", "--user=no-settings")
	require.EventuallyWithT(t, func(c *assert.CollectT) {
		r := o.doctor(reader)
		require.Equal(c, 0, r.code, r.out+r.errOut)
		r.requireResults(c, "warning", ofCheck("sizes", "sized/argocd-cm", "forbidden"))
	}, patience, 200*time.Millisecond)

	o.patch("sized", "application/sized", `{"spec": {"syncPolicy": {"syncOptions": ["RespectIgnoreDifferences=true"]}}}`)
	o.requireWarnings()
	o.patch("sized", "application/sized", `{"spec": {"syncPolicy": {"syncOptions": null, "automated": {"selfHeal": false}}}}`)
	o.requireWarnings()
}

func TestDoctorOnTheVersionOfArgoCD(t *testing.T) {
	o := newOperator(t, "--application", "aged", "-n", "aged-pools")
	o.deployStock("aged")
	o.install("argocd")
	o.storeToken()
	o.kubectl("", "apply", "-k", "rollout-pin/aged/policies")
	o.requireProblems()
	caveat := func() string {
		passed := o.doctor(o.admin).results["ok"]
		i := slices.IndexFunc(passed, ofCheck("version").matches)
		require.NotEqual(t, -1, i, passed)
		return passed[i].Message
	}
	require.NotEmpty(t, caveat(), "the image has no tag")

	o.kubectl("", "set", "image", "-n", "aged", "statefulset/controller", "main=example.com/argocd:v3.1.9")
	o.requireWarnings(ofCheck("version", "3.1.9"))
	for _, tag := range []string{"v3.2.0-rc1", "v3.10.0"} {
		o.kubectl("", "set", "image", "-n", "aged", "statefulset/controller", "main=example.com/argocd:"+tag)
		o.requireWarnings()
		require.Empty(t, caveat())
	}
}
