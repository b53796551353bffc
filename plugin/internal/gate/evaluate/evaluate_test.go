package evaluate_test

import (
	"fmt"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/gate"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/topology"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/pipelinetest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/textedit"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/crd"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/apiserver"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate"
)

// sides are the base and the head of a change, in txtar format.
type sides struct{ before, after string }

// replacing replaces the first occurrence of each text by the one that follows it.
func replacing(files string, pairs ...string) sides { return sides{files, with(files, pairs...)} }

func adding(files, more string) sides   { return sides{files, files + more} }
func removing(files, more string) sides { return sides{files + more, files} }

func with(text string, pairs ...string) string { return textedit.First(text, pairs...) }

// comparison is one of the ways in which check gets its two sides.
type comparison func(*testing.T, sides) *pipeline.Change

// revisions is --base-ref.
func revisions(t *testing.T, s sides) *pipeline.Change {
	t.Helper()
	change, err := pipelinetest.Revisions(t, s.before, s.after).Compare(pipeline.Mode{})
	require.NoError(t, err)
	return change
}

// folders is --base FOLDER. An empty base is --base none.
func folders(mode pipeline.Mode) comparison {
	return func(t *testing.T, s sides) *pipeline.Change {
		t.Helper()
		var base *pipeline.Side
		if s.before != "" {
			base = pipelinetest.Side(t, s.before)
		}
		change, err := pipeline.Compare(pipelinetest.Side(t, s.after), base, mode)
		require.NoError(t, err)
		return change
	}
}

var (
	wholeFolders   = folders(pipeline.Mode{Prune: true})
	partialFolders = folders(pipeline.Mode{})
	liveCluster    = folders(pipeline.Mode{Live: true})
)

var today = time.Date(2030, time.March, 10, 0, 0, 0, 0, time.UTC)

// option is a flag or a setting beside --no-rollout.
type option func(*evaluate.Options)

func gateOptions(more ...option) evaluate.Options {
	options := evaluate.Options{
		Settings: topology.Settings{Profile: topology.CAEP}, Limits: noRollout, IncludeAffectedClusters: true, Now: today,
		Selects: func(*model.Object) bool { return true },
		Store: func(c apiserver.Change) (apiserver.Outcome, error) {
			return apiserver.Apply(c, crd.NewCatalog(c.Definitions())), nil
		},
	}
	for _, set := range more {
		if set != nil {
			set(&options)
		}
	}
	return options
}

func limits(l gate.Limits) option { return func(o *evaluate.Options) { o.Limits = l } }

func leavingOut(name string) option {
	return func(o *evaluate.Options) { o.Selects = func(object *model.Object) bool { return object.Name != name } }
}

// scenario is a change with the answer that it must get. Unless it names an error or a fault,
// it must pass the gate.
type scenario struct {
	change sides
	option option
	// blocked is a part of the errors, and fault a part of the error that ends the run.
	blocked, fault string
	// says is a part of the outline, and omits is not. In both, "..." stands for any part of a line.
	says, omits string
}

func testScenarios(t *testing.T, compare comparison, scenarios map[string]scenario) {
	t.Helper()
	for name, s := range scenarios {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			result, err := evaluate.Run(compare(t, s.change), gateOptions(s.option))
			if s.fault != "" {
				require.ErrorContains(t, err, s.fault)
				return
			}
			require.NoError(t, err)
			s.check(t, result)
		})
	}
}

func (s scenario) check(t *testing.T, result *evaluate.Result) {
	t.Helper()
	got, errors := outline(result), temporaryFolder.ReplaceAllString(errorsOf(result), "")
	if s.blocked == "" {
		assert.Empty(t, errors, got)
	}
	assert.True(t, holds(errors, s.blocked), "no error says %q:\n%s", s.blocked, got)
	assert.True(t, holds(got, s.says), "nothing says %q:\n%s", s.says, got)
	if s.omits != "" {
		assert.False(t, holds(got, s.omits), "something says %q:\n%s", s.omits, got)
	}
}

func holds(text, part string) bool {
	return regexp.MustCompile(strings.ReplaceAll(regexp.QuoteMeta(part), `\.\.\.`, ".*")).MatchString(text)
}

var temporaryFolder = regexp.MustCompile(`[^\s:]*/Test[^/]*/\d{3}/`)

// outline has a line for each thing that a report is made from:
//
//	MachineDeployment web: rolls yes Replace, 3 machines, 0 scaled down
//	cause at pools/all.yaml:20
//	error rollout/not-allowed at pools/all.yaml:20: ...
//	evaluated: MachineDeployment fleet/web: it has a verdict
func outline(result *evaluate.Result) string {
	var out strings.Builder
	line := func(format string, args ...any) { fmt.Fprintf(&out, format+"\n", args...) }
	count := func(machines *int) string {
		if machines == nil {
			return "unknown"
		}
		return fmt.Sprint(*machines)
	}
	const verdict = "%s %s: rolls %s, %s machines, %d scaled down"
	for _, r := range result.Rollouts {
		line(verdict, r.Kind, r.Name+r.Pool, strings.TrimSpace(string(r.Rolls)+" "+r.How), count(r.Machines), r.ScaledDown)
		for _, cause := range r.Because {
			line("cause at %s:%d %s", cause.File, cause.Line, strings.Join(cause.Via, "; "))
			if cause.Template != "" {
				line("rendered from %s", cause.Template)
			}
		}
	}
	for _, n := range result.NodePools {
		line(verdict, "NodePool", n.Name, string(n.Rolls)+" "+n.How, count(n.Machines), n.ScaledDown)
	}
	for _, f := range result.Findings {
		line("%s %s at %s:%d: %s", f.Severity, f.Rule, f.File, f.Line, f.Message)
	}
	for _, c := range result.Changes {
		line("%s: %s: %s", c.Disposition, c.Title(), c.Reason)
	}
	for _, n := range result.NotEvaluated {
		line("not evaluated, %s: %s", n.ID, n.Because)
	}
	for _, note := range result.Notes {
		line("note: %s", note)
	}
	if files := result.Files; files != nil {
		line("files: %d changed, %d unread, %d excluded", files.Changed, files.Unread, files.Excluded)
	}
	line("approvals needed: %d", result.Gate.Unapproved)
	for _, subject := range result.Gate.Pending {
		for _, source := range subject.Entry().WithoutMarker().Sources {
			line("the approval of %s holds %s", subject.ID, source.Object)
		}
	}
	return temporaryFolder.ReplaceAllString(out.String(), "")
}

func file(name, text string) string { return "-- " + name + " --\n" + text + "\n" }

const (
	clusterAPI     = "cluster.x-k8s.io/v1beta2"
	infrastructure = "infrastructure.cluster.x-k8s.io/v1beta2"
	hyperShift     = "hypershift.openshift.io/v1beta1"

	notAllowed = "rollout/not-allowed"
	notKnown   = "rollout/not-known"

	ciphertext    = "ENC[AES256_GCM,data:YQ==,iv:YQ==,tag:YQ==,type:str]"
	newCiphertext = "ENC[AES256_GCM,data:Yg==,iv:Yg==,tag:Yg==,type:str]"
	sops          = "\nsops: {version: 3.9.0, mac: none}"
)

var (
	web      = workers("MachineDeployment", "", "3", "Docker")
	banner   = object("v1", "ConfigMap", "banner", "data: {text: hello}")
	service  = object("v1", "Service", "shop", "spec: {type: ClusterIP}")
	readme   = file("README.md", "A fleet.")
	webImage = object(infrastructure, "DockerMachineTemplate", "image-1", "spec: {template: {spec: {customImage: node-1}}}")
	nodePool = object(hyperShift, "NodePool", "nodes",
		"spec:\n  clusterName: hosted\n  replicas: 3\n  release: {image: 'release:4.19.1'}\n  platform: {type: Agent}\n  management: {upgradeType: Replace}")
	tunedNodePool = nodePool + "  config: [{name: tuning}]\n"
	plainCluster  = object(clusterAPI, "Cluster", "shop", "spec: {infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: DockerCluster, name: shop}}")
	clusterClass  = object(clusterAPI, "ClusterClass", "standard", `spec:
  infrastructure: {templateRef: {apiVersion: `+infrastructure+`, kind: DockerClusterTemplate, name: network-1}}
  controlPlane: {templateRef: {apiVersion: controlplane.cluster.x-k8s.io/v1beta2, kind: KubeadmControlPlaneTemplate, name: plane-1}}`)
	topologyCluster = object(clusterAPI, "Cluster", "blog", `spec:
  topology:
    classRef: {name: vendor}
    version: v1.33.4
    controlPlane: {replicas: 3}
    workers: {machineDeployments: [{class: worker, name: posts, replicas: 4}]}`)
	machinePool = object(clusterAPI, "MachinePool", "spot", `spec:
  clusterName: shop
  replicas: 5
  template:
    spec:
      clusterName: shop
      version: v1.32.1
      bootstrap: {dataSecretName: join}
      infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: AWSMachinePool, name: instances}`)
	instances     = object(infrastructure, "AWSMachinePool", "instances", "spec: {minSize: 1, maxSize: 9, awsLaunchTemplate: {instanceType: m5.large}}")
	gitRepository = object("source.toolkit.fluxcd.io/v1", "GitRepository", "fleet", "spec: {url: 'https://git.example.com/fleet'}")
)

// stored is a manifest as a cluster shows it.
func stored(manifest string) string {
	return with(manifest, "  namespace: fleet\n", "  namespace: fleet\n  resourceVersion: '1'\n")
}

func kustomization(name, path, more string) string {
	return object("kustomize.toolkit.fluxcd.io/v1", "Kustomization", name,
		"spec:\n  path: "+path+"\n  prune: true\n  sourceRef: {kind: GitRepository, name: fleet}\n  "+more)
}

// reconciled makes a repository of manifests that Flux delivers. More is added to the spec of the Kustomization.
func reconciled(manifests, more string) string {
	return file("flux/sync.yaml", gitRepository+kustomization("pools", "pools", more)) + file("pools/all.yaml", manifests)
}

// remoteRelease is a HelmRelease whose chart is not downloaded.
func remoteRelease(name, more string) string {
	return object("source.toolkit.fluxcd.io/v1", "HelmRepository", name, "spec: {url: 'https://charts.example.com'}") +
		object("helm.toolkit.fluxcd.io/v2", "HelmRelease", name,
			"spec:\n  chart: {spec: {chart: "+name+", version: 1.0.0, sourceRef: {kind: HelmRepository, name: "+name+"}}}\n  "+more)
}

func localRelease(more string) string {
	return object("helm.toolkit.fluxcd.io/v2", "HelmRelease", "shop", "spec:\n  chart: {spec: {chart: ./shop, sourceRef: {kind: GitRepository, name: fleet}}}\n  "+more)
}

// released makes a repository of a chart with one template, and its HelmRelease.
func released(template, more string) string {
	return pipelinetest.Chart("shop", template) + file("flux/release.yaml", gitRepository+localRelease(more))
}

func TestWrittenJudgesObjectsAsTheyStand(t *testing.T) {
	for name, c := range map[string]struct {
		change sides
		mode   pipeline.Mode
		want   []string
	}{
		"a new template rolls":                    {replacing(web, "image-1", "image-2"), pipeline.Mode{}, []string{notAllowed}},
		"more replicas do not":                    {replacing(web, "replicas: 3", "replicas: 4"), pipeline.Mode{}, nil},
		"a pool that a cluster lacks is new":      {sides{webImage, web}, pipeline.Mode{Live: true}, nil},
		"so is one that a whole base lacks":       {sides{webImage, web}, pipeline.Mode{Prune: true}, nil},
		"one that a partial base lacks may exist": {sides{webImage, web}, pipeline.Mode{}, []string{notKnown}},
	} {
		t.Run(name, func(t *testing.T) {
			read := func(text string) *model.Snapshot { return pipelinetest.Side(t, file("a.yaml", text)).Snapshot() }
			var rules []string
			for _, f := range evaluate.FindingsAsWritten(read(c.change.after), read(c.change.before), c.mode, gateOptions()) {
				if f.Severity == model.Error {
					rules = append(rules, f.Rule)
				}
			}
			assert.Equal(t, c.want, rules)
		})
	}
}
