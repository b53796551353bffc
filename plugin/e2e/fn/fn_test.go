package fn

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/textedit"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/program"
)

const stampKey = "rollout-pin.dev/checked"

const fnCluster = `  # kept
- apiVersion: cluster.x-k8s.io/v1beta2
  kind: Cluster
  metadata:
    name: prod
    namespace: clusters # with its comment
    annotations:
      config.kubernetes.io/origin: |
        path: clusters/prod.yaml
  spec:
    topology:
      classRef: {name: standard}
      version: VERSION
      workers:
        machineDeployments:
        - {class: w, name: md-0}
`

func resourceList(version, config string) string {
	return "apiVersion: config.kubernetes.io/v1\nkind: ResourceList\n" + config + "items:\n" + textedit.First(fnCluster, "VERSION", version)
}

const (
	fnNone  = "functionConfig:\n  apiVersion: rollout-pin.dev/v1alpha1\n  kind: RolloutPin\n  metadata: {name: x}\n  spec: {emit: none}\n"
	fnStamp = "functionConfig:\n  apiVersion: rollout-pin.dev/v1alpha1\n  kind: RolloutPin\n  metadata: {name: x}\n  spec: {stamp: true}\n"
	fnFlat  = "functionConfig:\n  apiVersion: v1\n  kind: ConfigMap\n  metadata: {name: x}\n  data: {failOn: never}\n"
)

func callFn(t *testing.T, in string, args ...string) (code int, out, errOut string) {
	t.Helper()
	t.Setenv("KUBECONFIG", t.TempDir()+"/none")
	t.Chdir(t.TempDir())
	got := program.RunWithInput(t, in, append([]string{"fn"}, args...)...)
	return got.Code, got.Stdout, got.Stderr
}

func TestFnEchoesItems(t *testing.T) {
	code, out, errOut := callFn(t, resourceList("v1.32.1", ""))
	require.Equal(t, program.ExitOK, code, errOut)
	require.Contains(t, out, "kind: ResourceList")
	require.Contains(t, out, "# with its comment")
	require.Contains(t, out, "classRef: {name: standard}")
	require.NotContains(t, out, "config.kubernetes.io/index")
	code, again, errOut := callFn(t, out)
	require.Equal(t, program.ExitOK, code, errOut)
	require.Equal(t, out, again, "running twice changes nothing")
}

func TestFnFindsErrors(t *testing.T) {
	code, out, errOut := callFn(t, resourceList("1.32", ""))
	require.Equal(t, program.ExitFindings, code)
	require.Regexp(t, `(?m)^error topology/version-syntax Cluster clusters/prod \(clusters/prod.yaml\) spec.topology.version: `, errOut)
	for _, want := range []string{"severity: error", "rule: topology/version-syntax", "path: clusters/prod.yaml", "path: spec.topology.version", "name: prod"} {
		require.Contains(t, out, want)
	}
	code, _, _ = callFn(t, resourceList("1.32", fnFlat))
	require.Equal(t, program.ExitOK, code, "failOn: never")
}

func TestFnEmitNone(t *testing.T) {
	code, out, errOut := callFn(t, resourceList("v1.32.1", fnNone))
	require.Equal(t, program.ExitOK, code, errOut)
	require.Contains(t, out, "items: []")
	named := strings.Replace(resourceList("v1.32.1", fnNone), "annotations:", "annotations:\n      internal.config.kubernetes.io/path: prod.yaml", 1)
	code, out, errOut = callFn(t, named)
	require.Equal(t, program.ExitFailed, code)
	require.Empty(t, out)
	require.Contains(t, errOut, "such as kpt, delete prod.yaml")
	code, _, errOut = callFn(t, named, "--force")
	require.Equal(t, program.ExitOK, code, errOut)
}

func TestFnStamps(t *testing.T) {
	code, out, errOut := callFn(t, resourceList("v1.32.1", fnStamp))
	require.Equal(t, program.ExitOK, code, errOut)
	require.Contains(t, out, stampKey+": 'passed'")
	code, again, _ := callFn(t, out)
	require.Equal(t, program.ExitOK, code)
	require.Equal(t, out, again)
	_, out, _ = callFn(t, resourceList("1.32", fnStamp))
	require.NotContains(t, out, stampKey, "what fails is not stamped")
}

func TestFnRefuses(t *testing.T) {
	for name, c := range map[string]struct{ in, want string }{
		"a plain stream":    {"kind: ConfigMap\napiVersion: v1\n", "not a ResourceList"},
		"a misspelt key":    {resourceList("v1.32.1", strings.Replace(fnNone, "emit", "emitt", 1)), `unknown key "emitt"`},
		"another config":    {resourceList("v1.32.1", "functionConfig: {kind: Other}\n"), "functionConfig must be"},
		"an alias bomb":     {"kind: ResourceList\na: &a [x,x,x,x,x,x,x,x,x,x]\nb: &b [*a,*a,*a,*a,*a,*a,*a,*a,*a,*a]\nc: &c [*b,*b,*b,*b,*b,*b,*b,*b,*b,*b]\nd: &d [*c,*c,*c,*c,*c,*c,*c,*c,*c,*c]\ne: [*d,*d,*d,*d,*d,*d,*d,*d,*d,*d]\n", "aliases"},
		"text that is none": {"a: [", "<stdin>"},
		"a list as a map":   {"kind: ResourceList\nitems:\n- metadata: {annotations: [a]}\n", "<stdin>:3: items[0].metadata.annotations is a list"},
	} {
		t.Run(name, func(t *testing.T) {
			code, out, errOut := callFn(t, c.in)
			require.Equal(t, program.ExitFailed, code)
			require.Empty(t, out, "never half a list, never prose")
			require.Contains(t, errOut, c.want)
		})
	}
}

func TestFnPin(t *testing.T) {
	pin := "functionConfig:\n  apiVersion: rollout-pin.dev/v1alpha1\n  kind: RenderPin\n  metadata: {name: x}\n  spec: {versionFrom: {value: 7}, cases: [{name: all}]}\n"
	code, _, errOut := callFn(t, resourceList("v1.32.1", pin))
	require.Equal(t, program.ExitOK, code, errOut)
	require.Contains(t, errOut, "info render/unpinned")
	pin = strings.Replace(pin, "  spec: ", "  pinned: {version: 7, fingerprint: 'sha256:"+strings.Repeat("0", 64)+"'}\n  spec: ", 1)
	code, _, errOut = callFn(t, resourceList("v1.32.1", pin))
	require.Equal(t, program.ExitFindings, code)
	require.Contains(t, errOut, "error render/missing-bump")
}

func TestFnNamesEachObjectAndEachFixOnce(t *testing.T) {
	pools := func(version string) []string {
		pool := "{apiVersion: cluster.x-k8s.io/v1beta2, kind: MachineDeployment, metadata: {name: web, namespace: a}, spec: {clusterName: shop, replicas: 2, selector: {}, " +
			"template: {spec: {clusterName: shop, version: " + version + ", bootstrap: {dataSecretName: join}, " +
			"infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: DockerMachineTemplate, name: small}}}}}"
		return []string{pool, textedit.First(pool, "name: web", "name: gpu")}
	}

	code, _, errOut := callFn(t, listOf("noRollout: true, base: {objects: ["+strings.Join(pools("v1.32.1"), ", ")+"]}", pools("v1.32.2")...))

	require.Equal(t, program.ExitFindings, code, errOut)
	require.Contains(t, errOut, "error rollout/not-allowed MachineDeployment a/web rolls 2 machines")
	require.Contains(t, errOut, "error rollout/not-allowed MachineDeployment a/gpu rolls 2 machines")
	require.Equal(t, 1, strings.Count(errOut, "fix: revert the change"), errOut)
}
