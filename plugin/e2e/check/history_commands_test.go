package check

import (
	"cmp"
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"golang.org/x/tools/txtar"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/sets"
	"sigs.k8s.io/yaml"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/fakekube"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/fixture"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/program"
)

// This file runs the commands of a history in the current folder, and reads their results.

// approvalFiles is the folder of approvals, as a txtar archive.
type approvalFiles string

type storedApproval struct {
	Subject, Target string
	Generation      int
	Sources         []struct{ Object, Digest string }
}

func (a storedApproval) acceptsError() bool { return strings.HasPrefix(a.Subject, "Finding/") }

func (a storedApproval) pool() string { return poolInFleet(a.Target, a.Subject) }

func (files approvalFiles) entries(t *testing.T) []storedApproval {
	var all []storedApproval
	for _, file := range txtar.Parse([]byte(files)).Files {
		var configMap struct{ Data struct{ Approvals string } }
		require.NoError(t, yaml.Unmarshal(file.Data, &configMap))
		var entries []storedApproval
		require.NoError(t, yaml.Unmarshal([]byte(configMap.Data.Approvals), &entries))
		all = append(all, entries...)
	}
	return all
}

func (files approvalFiles) generationOf(t *testing.T, pool string) int {
	highest := 0
	for _, entry := range files.entries(t) {
		if !entry.acceptsError() && entry.pool() == pool {
			highest = max(highest, entry.Generation)
		}
	}
	return highest
}

var managementClusterInPath = regexp.MustCompile(strings.Join(managementClusterNames[:], "|"))

// poolInFleet turns "fleet/east/0/all.yaml" and "NodePool/prod/web" into "east/web".
func poolInFleet(location, subject string) string {
	if strings.Contains(subject, "ControlPlane") {
		subject = controlPlaneName
	}
	return path.Join(managementClusterInPath.FindString(location), path.Base(subject))
}

// gateAnswer is what check or a preflight says.
type gateAnswer struct {
	passes  bool
	blocked sets.Set[string]
	// hasOtherError is true for an error that plain `approve` does not lift.
	hasOtherError bool
	command       []string
	errors        string
}

var commandInAdvice = regexp.MustCompile("`(kubectl rollout-pin approve [^`]*)`")

func readGateAnswer(t *testing.T, got program.Result) gateAnswer {
	var report struct {
		Approve  []string
		Findings []struct {
			Rule, Severity, Subject, Message, File string
			Object                                 struct{ Name string }
			Fix                                    struct{ Description string }
			Suppressed                             *struct{}
		}
	}
	require.Less(t, got.Code, program.ExitFailed, got.Stderr)
	require.NoError(t, json.Unmarshal([]byte(got.Stdout), &report), got.Stderr)

	answer := gateAnswer{passes: got.Code == program.ExitOK, blocked: sets.New[string]()}
	commands := report.Approve
	for _, f := range report.Findings {
		if f.Severity != "error" || f.Suppressed != nil {
			continue
		}
		answer.errors += fmt.Sprintf("%s: %s: %s\n", f.File, f.Rule, f.Message)
		if f.Rule == "rollout/not-allowed" || f.Rule == "rollout/not-known" {
			answer.blocked.Insert(poolInFleet(f.File, cmp.Or(f.Subject, f.Object.Name)))
			continue
		}
		answer.hasOtherError = true
		if match := commandInAdvice.FindStringSubmatch(f.Fix.Description); match != nil {
			commands = match[1:]
		}
	}
	if len(commands) > 0 {
		// A preflight's last command has the digests of what it saw.
		words, err := fixture.SplitArgs(strings.ReplaceAll(commands[len(commands)-1], "WHY", "planned"))
		require.NoError(t, err)
		answer.command = words[2:]
	}
	return answer
}

// noonOf returns the time of a day of the history.
func noonOf(day int) string {
	return time.Date(2030, time.January, 1+day, 12, 0, 0, 0, time.UTC).Format(time.RFC3339)
}

func (h *history) git(args ...string) {
	out, err := exec.Command("git", append([]string{"-c", "user.name=t", "-c", "user.email=t@example.com", "-c", "maintenance.auto=false"}, args...)...).CombinedOutput()
	require.NoError(h.t, err, "%s", out)
}

func (h *history) writeWorkTree(state fleet, approvals approvalFiles) {
	require.NoError(h.t, os.RemoveAll("rollout-approvals"))
	fixture.Unpack(h.t, ".", state.files()+string(approvals))
}

func (h *history) check(base string) gateAnswer {
	return readGateAnswer(h.t, program.Run(h.t, "check", "--base-ref", base, "--require-approval", "-o", "json", "--now", noonOf(h.today())))
}

// approve runs a printed command, or else plain `approve`, and returns all approvals of the work tree.
func (h *history) approve(command []string, flags ...string) approvalFiles {
	if len(command) == 0 {
		command = []string{"approve", "--base-ref", "main", "--reason", "planned"}
	}
	got := program.Run(h.t, slices.Concat(command, flags, []string{"--now", noonOf(h.today())})...)
	require.Less(h.t, got.Code, program.ExitFailed, got.Stderr)

	names, err := filepath.Glob("rollout-approvals/*.yaml")
	require.NoError(h.t, err)
	var files approvalFiles
	for _, name := range names {
		files += approvalFiles("-- " + filepath.ToSlash(name) + " --\n" + fixture.Read(h.t, name))
	}
	return files
}

// preflights runs the Flux preflight of each Kustomization that differs between the clusters and a revision.
// It returns the answers of those that block the sync.
func (h *history) preflights(live, next fleet, approvals approvalFiles, day int) []gateAnswer {
	artifact := hookArtifact(h.t, next.files()+string(approvals))
	source := httptest.NewServer(replying(http.StatusOK, string(artifact)))
	defer source.Close()
	sourceStatus := fmt.Sprintf("status: {artifact: {revision: 'main@sha1:abc', url: '%s', digest: 'sha256:%x'}}\n", source.URL, sha256.Sum256(artifact))

	var blocks []gateAnswer
	for c := range live.clusters {
		for k := range kustomizationsPerCluster {
			if live.manifests(c, k) == next.manifests(c, k) {
				continue
			}
			cluster := clusterServing(h.t, historySource+sourceStatus+live.appliedObjects(h.t, c))
			answer := readGateAnswer(h.t, program.RunLive(h.t, cluster.Kubeconfig(h.t, "default", "management"),
				"preflight", "flux", "--kustomization", fmt.Sprint("pools-", k), "--require-approval", "--gate-scale-down", "-o", "json", "--now", noonOf(day)))
			cluster.Close()
			if !answer.passes {
				blocks = append(blocks, answer)
			}
		}
	}
	return blocks
}

// appliedObjects returns the objects of management cluster c after Flux and Helm have applied the fleet.
func (f fleet) appliedObjects(t *testing.T, c int) string {
	var objects string
	for k := range kustomizationsPerCluster {
		objects += poolsKustomization(c, k) + "status:\n" + inventoryOf(t, f.manifests(c, k)) + f.manifests(c, k)
		if f.form != withChart {
			continue
		}
		var released string
		for p, pool := range f.clusters[c].pools {
			if !pool.deleted && pool.kustomization == k {
				released += historyMachineDeployment(workerPoolNames[p], pool.replicas, f.clusters[c].patchVersion, pool.image)
			}
		}
		// The HelmRelease is the last manifest, so this status is its own.
		objects += "status:\n  history: [{chartName: pools, chartVersion: 1.0.0, status: deployed}]\n" + inventoryOf(t, released) + released
	}
	if f.form != withClusterClass {
		return objects
	}
	// Cluster API refuses a new version until the control plane exists.
	const controlPlaneRef = "  controlPlaneRef: {apiVersion: controlplane.cluster.x-k8s.io/v1beta1, kind: KubeadmControlPlane, name: shop}\n"
	return strings.Replace(objects, "  topology:", controlPlaneRef+"  topology:", 1) + fmt.Sprintf(historyControlPlane, f.clusters[c].patchVersion)
}

func inventoryOf(t *testing.T, manifests string) string {
	var entries []string
	for _, o := range decodedObjects(t, manifests) {
		kind := o.GroupVersionKind()
		entries = append(entries, fmt.Sprintf("{id: %s_%s_%s_%s, v: %s}", o.GetNamespace(), o.GetName(), kind.Group, kind.Kind, kind.Version))
	}
	return "  inventory: {entries: [" + strings.Join(entries, ", ") + "]}\n"
}

func clusterServing(t *testing.T, manifests string) *fakekube.Server {
	cluster := fakekube.New(t)
	for _, o := range decodedObjects(t, manifests) {
		kind := o.GroupVersionKind()
		if !slices.ContainsFunc(cluster.Kinds, func(served fakekube.Kind) bool { return served.Kind == kind.Kind }) {
			resource := strings.Replace(strings.ToLower(kind.Kind)+"s", "repositorys", "repositories", 1)
			cluster.Kinds = append(cluster.Kinds, fakekube.Kind{Group: kind.Group, Version: kind.Version, Resource: resource, Kind: kind.Kind})
		}
	}
	cluster.Add(t, strings.ReplaceAll(manifests, "metadata: {", `metadata: {resourceVersion: "1", `))
	return cluster
}

func decodedObjects(t *testing.T, manifests string) []unstructured.Unstructured {
	documents := strings.Split(manifests, "---\n")[1:]
	objects := make([]unstructured.Unstructured, len(documents))
	for i, document := range documents {
		require.NoError(t, yaml.Unmarshal([]byte(document), &objects[i].Object))
	}
	return objects
}
