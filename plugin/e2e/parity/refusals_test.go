package parity

import (
	"fmt"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	rbacv1 "k8s.io/api/rbac/v1"
	"k8s.io/component-helpers/auth/rbac/validation"
	"sigs.k8s.io/yaml"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/casetest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/program"
)

// These tests use roles that lack something: those of v0.18.0, and ours with a rule removed.

func firstTrial(t *testing.T, name string, read func(casetest.Case, []string) (trial, bool)) trial {
	c := casetest.Select(t, 1, func(c casetest.Case) bool { return c.Name == name })[0]
	tr, ok := read(c, c.Runs[0].Args)
	require.True(t, ok)
	tr.caseName = name
	return tr
}

func TestGateWithAnIncompleteRole(t *testing.T) {
	current := func() []rbacv1.PolicyRule { return role(t, shippedRoles, "rbac/check.yaml") }
	for _, test := range []struct {
		name, caseName string
		rules          []rbacv1.PolicyRule
		// blockedBy is empty if the change passes.
		blockedBy, note string
	}{
		{"an unchanged health check", "live-health-check-a", role(t, formerRoles, "check.yaml"), "", "optional-read"},
		{"the same under a preflight's role", "live-health-check-a", role(t, formerRoles, "flux.yaml"), "", "optional-read"},
		{"a harmful health check", "health-check-edit-guard", role(t, formerRoles, "check.yaml"), "rollout/healthy-remediated", "optional-read"},
		{"a ConfigMap beside Cluster API", "no-hypershift-guard", without(current(), "hypershift.openshift.io", ""), "", "optional-read"},
		{"the ConfigMap of a NodePool", "live-unlisted-pools-a", without(current(), ""), "rollout/not-known", "live-read"},
		{"a controller", "unreadable-controller-guard", without(current(), "operator.cluster.x-k8s.io"), "rollout/not-known", "live-read"},
		{"a template", "live-health-check-a", without(current(), "infrastructure.cluster.x-k8s.io"), "rollout/not-known", "live-read"},
	} {
		t.Run(test.name, func(t *testing.T) {
			tr := firstTrial(t, test.caseName, readChange)
			result, _ := load(t, fakeServer, tr).run(t, test.rules, gate(append(tr.flags, "-o", "json"), "live")...)
			got := answerOf(t, result)
			assert.Contains(t, got.notes, test.note)
			assert.Equal(t, test.blockedBy == "", got.code == program.ExitOK, got.results)
			if test.blockedBy != "" {
				assert.Contains(t, strings.Join(got.results, "\n"), test.blockedBy)
			}
		})
	}
}

// withUnchanged returns the flags and the cluster of a harmless change, beside which further objects stay as they are.
func withUnchanged(t *testing.T, manifests string) ([]string, cluster) {
	tr := firstTrial(t, "live-health-check-control", readChange)
	objects, err := parseObjects([]byte(manifests))
	require.NoError(t, err)
	tr.held = append(tr.held, objects...)
	return gate(append(tr.flags, "-f", writeFile(t, "more.yaml", []byte(manifests))), "live"), load(t, fakeServer, tr)
}

func TestNoAuxiliaryKindBlocks(t *testing.T) {
	var manifests strings.Builder
	for _, kind := range []string{
		"cluster.x-k8s.io/v1beta2, kind: MachineDrainRule, spec: {drain: {behavior: Skip}}",
		"ipam.cluster.x-k8s.io/v1beta2, kind: IPAddressClaim",
		"ipam.cluster.x-k8s.io/v1beta2, kind: IPAddress",
		"ipam.cluster.x-k8s.io/v1alpha1, kind: InfobloxIPPool",
		"addons.cluster.x-k8s.io/v1beta2, kind: ClusterResourceSet",
		"addons.cluster.x-k8s.io/v1alpha1, kind: HelmChartProxy",
		"infrastructure.cluster.x-k8s.io/v1beta1, kind: AzureClusterIdentity",
		"infrastructure.cluster.x-k8s.io/v1beta1, kind: HCloudRemediationTemplate",
	} {
		fmt.Fprintf(&manifests, "---\n{metadata: {name: more, namespace: shop}, apiVersion: %s}\n", kind)
	}
	args, c := withUnchanged(t, manifests.String())

	for _, name := range gateRoles {
		result, refused := c.run(t, role(t, shippedRoles, name), args...)
		assert.Equal(t, program.ExitOK, result.Code, result.Stdout)
		assert.Empty(t, urlsOf(refused), name)
	}
	result, refused := c.run(t, role(t, formerRoles, "check.yaml"), args...)
	assert.Equal(t, program.ExitOK, result.Code, result.Stdout)
	assert.NotEmpty(t, refused)
}

func TestUneditedPartsDoNotBlock(t *testing.T) {
	for name, test := range map[string]struct {
		field, group, kind string
		isRequested        bool
	}{
		"a control plane that HyperShift generates": {"controlPlaneRef", "hypershift.openshift.io", "HostedControlPlane", false},
		"infrastructure in a group without a rule":  {"infrastructureRef", "acme.infrastructure.cluster.x-k8s.io", "AcmeCluster", true},
	} {
		t.Run(name, func(t *testing.T) {
			objects, err := parseObjects(fmt.Appendf(nil, `---
{apiVersion: cluster.x-k8s.io/v1beta2, kind: Cluster, metadata: {name: shop, namespace: shop}, spec: {%s: {apiGroup: %s, kind: %s, name: shop}}}
---
{apiVersion: %[2]s/v1beta1, kind: %[3]s, metadata: {name: shop, namespace: shop}}
`, test.field, test.group, test.kind))
			require.NoError(t, err)
			tr := firstTrial(t, "live-health-check-control", readChange)
			isCluster := func(o *object) bool { return o.GetKind() == "Cluster" }
			tr.held = append(slices.DeleteFunc(tr.held, isCluster), objects...)

			args := gate([]string{"-f", listFile(t, slices.DeleteFunc(tr.input, isCluster))}, "live")
			result, refused := fakeServer(t, tr.held, servedKinds(tr.held)).run(t, role(t, shippedRoles, "rbac/check.yaml"), args...)
			assert.Equal(t, program.ExitOK, result.Code, result.Stdout)
			assert.Equal(t, test.isRequested, len(refused) > 0, urlsOf(refused))
		})
	}
}

func TestASwitchToAnUnreadableTemplateBlocks(t *testing.T) {
	pool := func(name, template string) string {
		return fmt.Sprintf(`---
apiVersion: cluster.x-k8s.io/v1beta2
kind: MachineDeployment
metadata: {name: %s, namespace: shop}
spec:
  clusterName: shop
  replicas: 2
  template:
    spec:
      clusterName: shop
      version: v1.33.4
      bootstrap: {dataSecretName: boot}
      infrastructureRef: {apiGroup: acme.infrastructure.cluster.x-k8s.io, kind: AcmeMachineTemplate, name: %s}
`, name, template)
	}
	held, err := parseObjects([]byte(pool("web", "small") + pool("batch", "large") + `---
{apiVersion: acme.infrastructure.cluster.x-k8s.io/v1beta1, kind: AcmeMachineTemplate, metadata: {name: small, namespace: shop}}
---
{apiVersion: acme.infrastructure.cluster.x-k8s.io/v1beta1, kind: AcmeMachineTemplate, metadata: {name: large, namespace: shop}}
`))
	require.NoError(t, err)
	c := fakeServer(t, held, servedKinds(held))

	for template, want := range map[string][]string{
		"small": nil,
		"large": {"MachineDeployment/web rolls: yes", "rollout/not-allowed "},
	} {
		t.Run(template, func(t *testing.T) {
			flags := []string{"-f", writeFile(t, "web.yaml", []byte(pool("web", template))), "-o", "json"}
			result, refused := c.run(t, role(t, shippedRoles, "rbac/check.yaml"), gate(flags, "live")...)
			require.NotEmpty(t, refused)
			assert.ElementsMatch(t, want, answerOf(t, result).results)
		})
	}
}

func TestAHostedClusterDoesNotBlockAnUpgradeOfClusterAPI(t *testing.T) {
	const provider = "{apiVersion: operator.cluster.x-k8s.io/v1alpha2, kind: CoreProvider, metadata: {name: cluster-api, namespace: capi-system}, spec: {version: %s}}\n"
	held, err := parseObjects(fmt.Appendf(nil, "---\n"+provider+`---
apiVersion: cluster.x-k8s.io/v1beta2
kind: Cluster
metadata: {name: prod, namespace: clusters-prod}
spec: {controlPlaneRef: {apiGroup: hypershift.openshift.io, kind: HostedControlPlane, name: prod}}
---
{apiVersion: hypershift.openshift.io/v1beta1, kind: HostedControlPlane, metadata: {name: prod, namespace: clusters-prod}}
`, "v1.14.1"))
	require.NoError(t, err)

	args := gate([]string{"-f", writeFile(t, "provider.yaml", fmt.Appendf(nil, provider, "v1.14.2"))}, "live")
	result, refused := fakeServer(t, held, servedKinds(held)).run(t, role(t, shippedRoles, "rbac/check.yaml"), args...)
	assert.Equal(t, program.ExitOK, result.Code, result.Stdout)
	assert.Contains(t, result.Stdout, "v1.14.1", "the upgrade was seen")
	assert.Empty(t, urlsOf(refused))
}

var printedInitFlags = regexp.MustCompile(`repeat preflight init with (.+?), and apply its install.yaml`)

func TestTheAdvisedFlagsEndARefusalOfAPreflight(t *testing.T) {
	args, c := withUnchanged(t, `---
{apiVersion: rke-machine-config.cattle.io/v1, kind: Amazonec2Config, metadata: {name: workers, namespace: shop}, region: eu-west-1}
`)
	generatedRole := func(flags ...string) []rbacv1.PolicyRule {
		result := program.Run(t, append([]string{
			"preflight", "init", "flux", "--kustomization", "flux-system/clusters", "--source", "GitRepository/fleet", "--image", "rp:1", "--offline", "--write",
		}, flags...)...)
		require.Equal(t, program.ExitOK, result.Code, result.Stderr)
		text, err := os.ReadFile("rollout-pin/clusters/install.yaml")
		require.NoError(t, err)
		return append(role(t, "", writeFile(t, "install.yaml", text)), listsOfCheckOnly...)
	}

	blocked, _ := c.run(t, generatedRole(), args...)
	require.Equal(t, program.ExitFindings, blocked.Code, blocked.Stdout)
	advice := printedInitFlags.FindStringSubmatch(strings.Join(strings.Fields(blocked.Stdout), " "))
	require.NotNil(t, advice, blocked.Stdout)

	passed, refused := c.run(t, generatedRole(strings.Fields(advice[1])...), args...)
	assert.Equal(t, program.ExitOK, passed.Code, passed.Stdout)
	assert.Empty(t, urlsOf(refused))
}

var printedRule = regexp.MustCompile(`\{apiGroups: [^}]+\}`)

func TestTheAdvisedRulesEndARefusal(t *testing.T) {
	args, c := withUnchanged(t, `---
{apiVersion: rke-machine-config.cattle.io/v1, kind: Amazonec2Config, metadata: {name: workers, namespace: shop}, region: eu-west-1}
---
{apiVersion: anywhere.eks.amazonaws.com/v1alpha1, kind: Cluster, metadata: {name: edge, namespace: shop}, spec: {}}
`)
	rules := role(t, shippedRoles, "rbac/check.yaml")
	blocked, _ := c.run(t, rules, args...)
	require.Equal(t, program.ExitFindings, blocked.Code, blocked.Stdout)
	report := strings.Join(strings.Fields(blocked.Stdout), " ")
	assert.Contains(t, report, "grant the verb get on amazonec2configs.rke-machine-config.cattle.io, clusters.anywhere.eks.amazonaws.com")
	assert.Contains(t, report, "--overwrite --api-group anywhere.eks.amazonaws.com --api-group rke-machine-config.cattle.io")
	assert.NotContains(t, report, "gitops/rbac", "the user has that role")

	for _, text := range printedRule.FindAllString(report, -1) {
		var rule rbacv1.PolicyRule
		require.NoError(t, yaml.UnmarshalStrict([]byte(text), &rule))
		rules = append(rules, rule)
	}
	passed, refused := c.run(t, rules, args...)
	assert.Equal(t, program.ExitOK, passed.Code, passed.Stdout)
	assert.Empty(t, urlsOf(refused))
}

func TestUserDataThatIsNotComparedIsNamed(t *testing.T) {
	tr := firstTrial(t, "user-data-secret-a", readChange)
	result, _ := load(t, fakeServer, tr).run(t, role(t, shippedRoles, "rbac/check.yaml"), gate(tr.flags, "live")...)
	assert.Regexp(t, `Secret \S+ was not compared with its old value`, strings.Join(strings.Fields(result.Stdout), " "))
}

func TestExplainAsksByNameIfItMayNotList(t *testing.T) {
	tr := firstTrial(t, "many-machines-a", readDump)
	c := fakeServer(t, tr.held, servedKinds(tr.held))
	args := append([]string{"explain", "-A", "-o", "json"}, tr.flags...)
	asksForMachines := func(url string) bool { return strings.Contains(url, "/awsmachines") }

	result, refused := c.run(t, role(t, formerRoles, "explain.yaml"), args...)
	assert.Contains(t, result.Stdout, "VcpuLimitExceeded")
	assert.NotContains(t, result.Stdout, "could not be read")
	assert.Len(t, lists.Filter(urlsOf(refused), asksForMachines), 1, "the list")

	result, refused = c.run(t, without(role(t, formerRoles, "explain.yaml"), "infrastructure.cluster.x-k8s.io"), args...)
	assert.Contains(t, result.Stdout, "refuses to get objects of the kind AWSMachine")
	assert.Len(t, lists.Filter(urlsOf(refused), asksForMachines), 2, "the list, and only one of the machines")
}

func TestRolesGainNoAccessToCredentials(t *testing.T) {
	for former, current := range map[string]string{
		"check.yaml": "rbac/check.yaml", "explain.yaml": "rbac/explain.yaml", "wait.yaml": "rbac/wait.yaml", "flux.yaml": gateRoles[1],
	} {
		_, lost := validation.Covers(role(t, shippedRoles, current), role(t, formerRoles, former))
		assert.Empty(t, lost, current)

		_, gained := validation.Covers(role(t, formerRoles, former), role(t, shippedRoles, current))
		for _, rule := range gained {
			assert.Subset(t, []string{"get", "list", "watch"}, rule.Verbs, current)
			assert.NotContains(t, rule.APIGroups[0], "cattle.io", current)
			mayHoldCredentials := slices.Contains([]string{"", "bootstrap.cluster.x-k8s.io"}, rule.APIGroups[0])
			assert.False(t, mayHoldCredentials && slices.Contains([]string{"*", "secrets", "talosconfigs"}, rule.Resources[0]), "%s: %v", current, rule)
		}
	}
}
