package rollout

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/internal/sample"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

func operatorProvider(kind, name, release string) string {
	return model.ExampleObject("operator.cluster.x-k8s.io/v1alpha2", kind, name, "spec: {version: "+release+"}\n")
}

// newFindings is findingsOf for objects that a whole base lacks.
func newFindings(t *testing.T, rule string, changed []string) string {
	t.Helper()
	found := ofRule(rule, Input{New: snapshot(t, changed...), Base: snapshot(t), Whole: true})
	return strings.Join(lists.Map(found, func(f model.Finding) string { return string(f.Severity) + " " + f.Message }), "\n")
}

func TestUpgradeNeedsAccessToNodes(t *testing.T) {
	under := func(release, kubernetes string) []string {
		return []string{operatorProvider("ControlPlaneProvider", "kubeadm", release), sample.Plane{Version: kubernetes}.YAML()}
	}
	upgrade := func(release string) string {
		return findingsOf(t, "rollout/controller-too-old", under(release, "v1.18.2"), under(release, "v1.17.4"))
	}

	assert.Regexp(t, "^error .*read Nodes", upgrade("v0.3.4"))
	assert.Empty(t, upgrade("v0.3.5"))
}

func TestControllerTooOld(t *testing.T) {
	const rule = "rollout/controller-too-old"
	controller := func(release string) string { return operatorProvider("ControlPlaneProvider", "kubeadm", release) }
	plane := func(kubernetes string) string { return sample.Plane{Version: kubernetes}.YAML() }
	under := func(release, kubernetes string) []string { return []string{controller(release), plane(kubernetes)} }
	core := operatorProvider("CoreProvider", "cluster-api", "v1.13.1")
	topology := func(kubernetes string) []string {
		return documents(controller("v1.12.7"), sample.Cluster{Version: kubernetes}.YAML(), sample.Classes)
	}

	for name, test := range map[string]struct {
		changed, base []string
		want          string
	}{
		"a patch release":           {under("v1.12.7", "v1.34.8"), under("v1.12.7", "v1.34.7"), "^error the upgrade .* hangs: Cluster API v1.12.7 "},
		"the one before it":         {under("v1.12.7", "v1.34.7"), under("v1.12.7", "v1.34.6"), "^$"},
		"an early patch of a minor": {under("v1.12.7", "v1.35.4"), under("v1.12.7", "v1.34.7"), "^$"},
		"a fixed older branch":      {under("v1.11.11", "v1.34.8"), under("v1.11.11", "v1.34.7"), "^$"},
		"both are raised":           {under("v1.12.8", "v1.34.8"), under("v1.12.7", "v1.34.7"), "^$"},
		"only the base shows it":    {[]string{plane("v1.34.8")}, under("v1.10.4", "v1.34.7"), "^error"},
		"only the core is seen":     {[]string{core, plane("v1.34.8")}, []string{core, plane("v1.34.7")}, "^warning"},
		"it has the binding":        {under("v1.12.7", "v1.34.9"), under("v1.12.7", "v1.34.8"), "^$"},
		"the upgrade is under way":  {under("v1.12.7", "v1.34.9"), []string{controller("v1.12.7"), plane("v1.34.8") + "status: {version: v1.34.7}\n"}, "^warning"},
		"a topology":                {topology("v1.33.12"), topology("v1.33.11"), "^error the upgrade of the control plane[^\n]*$"},
		"joining skips the gate":    {under("v1.12.1", "v1.36.0"), under("v1.12.1", "v1.35.4"), "^warning `kubeadm init` fails[^\n]*$"},
	} {
		assert.Regexp(t, test.want, findingsOf(t, rule, test.changed, test.base), name)
	}

	found := ofRule(rule, Input{New: snapshot(t, under("v1.12.7", "v1.34.8")...)})
	require.Len(t, found, 1)
	assert.Equal(t, "upgrade Cluster API first, to at least v1.12.8 or v1.13.2", found[0].Fix.Description)

	assert.Empty(t, newFindings(t, rule, under("v1.12.7", "v1.36.1")), "kubeadm init creates the binding")
	assert.Regexp(t, "^error [^\n]*ControlPlaneKubeletLocalMode[^\n]*$", newFindings(t, rule, under("v1.12.1", "v1.36.1")))

	assert.Contains(t, notesOf(t, "controller-release", []string{plane("v1.34.8")}, []string{plane("v1.34.7")}), "v1.12.8")
	assert.Empty(t, notesOf(t, "controller-release", []string{plane("v1.34.9")}, []string{plane("v1.34.8")}))
}

// onEKS is a Cluster with its control plane, and one MachinePool.
type onEKS struct{ version, kind, spec, plane string }

func (e onEKS) documents() []string {
	object := func(group, kind, name, spec string) string {
		return model.ExampleObject(group+"cluster.x-k8s.io/v1beta2", kind, name, "spec: "+spec+"\n")
	}
	pool := "{clusterName: prod, template: {spec: {clusterName: prod, version: " + e.version +
		", bootstrap: {configRef: {apiGroup: bootstrap.cluster.x-k8s.io, kind: EKSConfig, name: a}}" +
		", infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: " + e.kind + ", name: a}}}}"
	out := []string{object("", "MachinePool", "a", pool), object("infrastructure.", e.kind, "a", e.spec)}
	if e.plane == "" {
		return out
	}
	return append(out,
		object("", "Cluster", "prod", "{controlPlaneRef: {apiGroup: controlplane.cluster.x-k8s.io, kind: AWSManagedControlPlane, name: prod}}"),
		object("controlplane.", "AWSManagedControlPlane", "prod", e.plane))
}

func TestNoImageForVersion(t *testing.T) {
	const (
		rule             = "rollout/no-image-for-version"
		managed, group   = "AWSManagedMachinePool", "AWSMachinePool"
		plane, ownLookup = "{version: v1.33.0}", "{version: v1.33.0, imageLookupOrg: '1'}"
		template         = "{awsLaunchTemplate: {instanceType: m7i.large}}"
	)
	for name, test := range map[string]struct{ kind, spec, plane, want string }{
		"the default amiType":       {managed, "{}", "", "^error .*AWSManagedMachinePool a selects Amazon Linux 2"},
		"AL2023":                    {managed, "{amiType: AL2023_ARM_64_STANDARD}", plane, "^$"},
		"a launch template":         {managed, template, plane, "^error .*looks up Amazon Linux 2[^\n]*$"},
		"of an autoscaling group":   {group, template, plane, "^error"},
		"with a type":               {group, "{awsLaunchTemplate: {ami: {eksLookupType: AmazonLinux2023}}}", plane, "^$"},
		"with an image":             {managed, "{awsLaunchTemplate: {ami: {id: ami-1}}}", plane, "^$"},
		"with its own lookup":       {group, "{awsLaunchTemplate: {imageLookupBaseOS: ubuntu-24.04}}", "", "^$"},
		"with the cluster's lookup": {group, template, ownLookup, "^$"},
		"without the control plane": {group, template, "", "^warning .*unless its control plane"},
	} {
		at := func(kubernetes string) []string {
			return onEKS{kubernetes, test.kind, test.spec, test.plane}.documents()
		}
		assert.Regexp(t, test.want, findingsOf(t, rule, at("v1.33.0"), at("v1.32.0")), name)
		assert.NotContains(t, findingsOf(t, rule, at("v1.33.0"), at("v1.33.0")), "error", name)
		assert.Empty(t, findingsOf(t, rule, at("v1.32.0"), at("v1.31.0")), name)
	}

	withoutVersion := onEKS{"null", managed, "{}", plane}.documents()
	assert.Regexp(t, "^error .*at the control plane's v1.33.0", newFindings(t, rule, withoutVersion))
	assert.Empty(t, findingsOf(t, rule, withoutVersion, withoutVersion), "an existing node group keeps its version")
}
