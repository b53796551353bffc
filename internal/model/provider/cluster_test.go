package provider

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestCompareCluster(t *testing.T) {
	for _, v := range []struct{ group, kind, spec, reachesPools, unclassified string }{
		{group: "infrastructure", kind: "AWSCluster", spec: "bastion: {enabled: <false|true>}, region: <a|b>, identityRef: {name: <a|b>}"},
		{group: "infrastructure", kind: "AWSCluster", spec: "network: {securityGroupOverrides: {node: <a|b>, bastion: <a|b>}}", reachesPools: "spec.network.securityGroupOverrides.node"},
		{group: "infrastructure", kind: "AWSCluster", spec: "newField: <a|b>, <|other: ''>", unclassified: "spec.newField"},
		{group: "vmware.infrastructure", kind: "VSphereCluster", spec: "server: <a|b>", unclassified: "spec.server"},
		{group: "infrastructure", kind: "OtherCluster", spec: "controlPlaneEndpoint: {host: <a|b>}, zone: <a|b>", unclassified: "spec.zone"},
		{group: "controlplane", kind: "OtherManagedControlPlane", spec: "version: <a|b>, cni: <a|b>", unclassified: "spec.cni"},
		{group: "controlplane", kind: "KamajiControlPlane", spec: "apiServer: {extraArgs: [<a|b>]}"},
		{group: "controlplane", kind: "RKE2ControlPlane", spec: "newField: <a|b>"},
	} {
		side := func(n string) Object {
			return Object{"apiVersion": v.group + groupSuffix + "/v1beta2", "kind": v.kind, "spec": parse(t, edit.ReplaceAllString(v.spec, n))}
		}
		c := CompareCluster(side("${1}"), side("${2}"))
		assert.Equal(t, v.reachesPools, strings.Join(c.ReachesPools, " "), v.spec)
		assert.Equal(t, v.unclassified, strings.Join(c.Unclassified, " "), v.spec)
	}
}

// A field that reaches no pool's description would pass as harmless.
func TestFieldsThatReachPoolsAreInherited(t *testing.T) {
	for _, p := range builtinCatalog().providers {
		var inherited []string
		for _, k := range p.Kinds {
			for _, from := range k.Inherits {
				inherited = append(inherited, from)
			}
		}
		for _, k := range p.Kinds {
			for _, field := range k.ReachesPools {
				assert.True(t, slices.ContainsFunc(inherited, func(from string) bool { return strings.HasPrefix(field+".", from+".") }), "%s %s", k.Name, field)
			}
		}
	}
}

func TestSameTemplateAcrossAPIVersions(t *testing.T) {
	for _, v := range []struct {
		kind, from, spec string
		same             bool
	}{
		{"VSphereMachineTemplate", "v1beta1", "<folder: '', tags: [],|> template: a", true},
		{"OtherMachineTemplate", "v1beta1", "<folder: '',|> template: a", true},
		{"VSphereMachineTemplate", "v1beta2", "<folder: '',|> template: a", false},
		{"VSphereMachineTemplate", "v1beta1", "<folder: a,|> template: a", false},
		{"VSphereMachineTemplate", "v1beta1", "<|dhcp4: false,> template: a", false},
		{"AWSMachineTemplate", "v1beta1", "<spotMarketOptions: {}|>", false},
	} {
		side := func(version, n string) Object {
			return parse(t, "apiVersion: infrastructure"+groupSuffix+"/"+version+", kind: "+v.kind+", spec: {template: {spec: {"+edit.ReplaceAllString(v.spec, n)+"}}}")
		}
		assert.Equal(t, v.same, SameTemplate(side(v.from, "${1}"), side("v1beta2", "${2}")), v)
	}
}

func TestClusterFieldsMayBeRenamedBetweenAPIVersions(t *testing.T) {
	const kind = "kind: OpenStackCluster, apiVersion: infrastructure" + groupSuffix
	old, changed := parse(t, kind+"/v1alpha6, spec: {nodeCidr: a}"), parse(t, kind+"/v1beta1, spec: {managedSubnets: [{cidr: a}]}")
	assert.Empty(t, kindNamed(t, "OpenStackCluster").Admit(old, changed).Refusals)
	assert.Equal(t, ClusterChange{ReachesPools: []string{"spec.nodeCidr"}, Unconverted: []string{"spec.nodeCidr"}}, CompareCluster(old, changed))
}
