package cases

import (
	"encoding/json"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/casetest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/reapply"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// machineDeletion captures the names and the namespace. OnDelete's command, which names no Machine, has another form.
var machineDeletion = regexp.MustCompile(`kubectl delete machine\S* ((?:[a-z0-9][\w.-]* )+)-n ([\w.-]+)`)

var (
	deletionInWords = regexp.MustCompile(`\bdelete (it|them|this one|one at a time|machine|(the |a |this |these |the instance's )?Machines?)\b`)
	// noAdviceToDelete matches the phrases that only seem to advise a deletion.
	noAdviceToDelete = regexp.MustCompile(`([Dd]o not|when you) delete`)

	// These conditions let the live cluster decide whether a member can go.
	etcdDecides = regexp.MustCompile(`do not revert.*fresh report.*Check the health.*only if all other members are healthy.*` +
		`Remove the member.*Stop if etcd refuses or does not answer.*delete the Machine`)
	apiServersDecide = regexp.MustCompile(`fresh report.*API server on each host\. Go on only if one answers on another Machine.*delete the Machine`)
	clusterIsUnused  = regexp.MustCompile(`delete it only if .*still not initialized, and the cluster has never been used`)
)

// advisedPool is an entry of a report's overview.
type advisedPool struct {
	Kind   string
	Cause  struct{ Object string }
	Chain  []struct{ Object string }
	Advice []string
}

// TestNoAdviceDeletesWhatIsNeeded judges every Machine that a report of explain says to delete, with a command or
// in words. It reads the raw objects, so that it shares no mistake with the plugin.
func TestNoAdviceDeletesWhatIsNeeded(t *testing.T) {
	for _, found := range casetest.Select(t, 300, func(c casetest.Case) bool { return c.Command() == "explain" }) {
		t.Run(found.Name, func(t *testing.T) {
			t.Parallel()
			c, err := load(found.Dir)
			require.NoError(t, err)

			for _, r := range reportingRuns(c) {
				if r.Args[0] != "explain" || !slices.Contains(r.Args, "-f") {
					continue
				}
				command := prepareRun(t, found.Dir, c, r)
				command.Args = slices.Concat(r.Args, []string{"-o", "json"})
				a, err := pool.run(command)
				require.NoError(t, err)

				for _, match := range machineDeletion.FindAllStringSubmatch(string(a.Stdout), -1) {
					input := readInputOf(t, command)
					assert.Empty(t, input.harmOfDeleting(match[2], strings.Fields(match[1])), "%s\n%s", r.Args, match[0])
				}

				var report struct{ Overview []advisedPool }
				if json.Unmarshal(a.Stdout, &report) != nil {
					continue // The run has failed, or prints a stream.
				}
				for _, p := range report.Overview {
					for _, advice := range lists.Filter(withStepsJoined(p.Advice), advisesDeletion) {
						assert.Empty(t, readInputOf(t, command).harmOfAdvice(p, advice), "%s\n%s", r.Args, advice)
					}
				}
			}
		})
	}
}

func TestHarmOfDeletingFindsTheGuards(t *testing.T) {
	for _, row := range []struct{ name, file, machines, want string }{
		{"dead-host-a", "input.yaml", "shop-cp-nbftp", ""},
		{"dead-host-a", "input.yaml", "shop-cp-2v9tg", "its Node is Ready"},
		{"dead-host-control", "input.yaml", "shop-cp-4z7b9", "another member is not healthy"},
		{"dead-host-a", "input.yaml", "shop-cp-nbftp shop-cp-2v9tg", "several members are named"},
		{"ready-without-etcd-guard", "input.yaml", "shop-cp-nbftp", "another member is not healthy"},
		{"partial-dump-guard", "larger.yaml", "shop-cp-nbftp", "members are missing from the input"},
		{"etcd-down-a", "input.yaml", "shop-cp-jtfvz", "another member is not healthy"},
		{"one-of-two-guard", "input.yaml", "shop-cp-nbftp", "it has too few other members"},
		{"unmatched-second-member-guard", "input.yaml", "shop-cp-tslns", "it has too few other members"},
		{"first-boot-a", "input.yaml", "shop-cp-twppc", "it has too few other members"},
		{"unstarted-member-a", "input.yaml", "shop-cp-9chdm", "it may vote without a Node"},
		{"connection-down-guard", "workers.yaml", "shop-md-0-f4j4d-m75hs", "the workload cluster is unreachable"},
		{"paused-cluster-guard", "workers.yaml", "shop-md-0-f4j4d-m75hs", "the Cluster is paused"},
		{"skip-remediation-guard", "worker.yaml", "shop-md-0-f4j4d-m75hs", "it is exempt from remediation"},
	} {
		t.Run(row.name+"/"+row.machines, func(t *testing.T) {
			input := readRawObjects(t, filepath.Join(casetest.Dir(t, row.name), row.file))
			assert.Equal(t, row.want, input.harmOfDeleting("default", strings.Fields(row.machines)))
		})
	}
}

func TestHarmOfAdviceJudgesWords(t *testing.T) {
	const steps = "do not revert the edit. Get a fresh report. Check the health, and go on only if all other members are healthy. " +
		"Remove the member. Stop if etcd refuses or does not answer. Then delete the Machine"

	for _, row := range []struct{ name, dump, machine, advice, want string }{
		{"a spare member", "dead-host-a", "shop-cp-nbftp", "then delete the Machine", ""},
		{"a second voter", "other-id-a", "shop-cp-5j9xg", "then delete the Machine", "it has too few other members"},
		{"a second voter, after the steps", "other-id-a", "shop-cp-5j9xg", steps, ""},
		{"steps in the wrong order", "other-id-a", "shop-cp-5j9xg", "delete it; " + steps, "it has too few other members"},
		{"an exempt member, after the steps", "exempt-member-guard", "shop-cp-nbftp", steps, "it is exempt from remediation"},
		{"a member of Rancher", "rancher-etcd-a", "pool1-x-0", "delete it", "its control plane is not kubeadm's"},
		{"an unnamed member", "dead-host-a", "", "delete one at a time", "it names no member"},
	} {
		t.Run(row.name, func(t *testing.T) {
			input := readRawObjects(t, filepath.Join(casetest.Dir(t, row.dump), "input.yaml"))
			p := advisedPool{Kind: "KubeadmControlPlane"}
			p.Cause.Object = "Machine/" + row.machine

			require.True(t, advisesDeletion(row.advice))
			assert.Equal(t, row.want, input.harmOfAdvice(p, row.advice))
		})
	}
}

// withStepsJoined makes one text of the warning and the numbered steps, because the earlier ones guard the last.
func withStepsJoined(advice []string) []string {
	first := slices.IndexFunc(advice, numberedStep.MatchString)
	if first < 1 {
		return advice
	}
	return append(slices.Clone(advice[1:first]), advice[0]+" "+strings.Join(advice[first:], " "))
}

func advisesDeletion(advice string) bool {
	return deletionInWords.MatchString(noAdviceToDelete.ReplaceAllString(advice, ""))
}

type rawObjects []*unstructured.Unstructured

// harmOfAdvice says why a sentence that advises a deletion is unsafe, or returns "".
func (all rawObjects) harmOfAdvice(p advisedPool, advice string) string {
	m := all.machineOfAdvice(p, advice)
	switch {
	case m == nil && strings.HasSuffix(p.Kind, "ControlPlane"):
		return "it names no member"
	case m == nil:
		return ""
	case all.reasonToLeaveAlone(m) != "":
		return all.reasonToLeaveAlone(m)
	case !isMember(m):
		return ""
	}

	// The condition counts only if no other deletion precedes it.
	isGuardedBy := func(condition *regexp.Regexp) bool {
		return condition.MatchString(advice) && !advisesDeletion(condition.ReplaceAllString(advice, ""))
	}
	controlPlane := all.ownerOf(m)
	switch {
	case isGuardedBy(etcdDecides) && !hasReadyNode(m),
		isGuardedBy(apiServersDecide) && hasExternalEtcd(controlPlane),
		isGuardedBy(clusterIsUnused) && conditionOf(controlPlane, "Initialized")["status"] != "True":
		return ""
	}
	return all.harmToEtcd(m)
}

// machineOfAdvice returns the Machine that a sentence names, or else the one that the pool's cause names, or nil.
func (all rawObjects) machineOfAdvice(p advisedPool, advice string) *unstructured.Unstructured {
	inCause := []string{p.Cause.Object}
	for _, link := range p.Chain {
		inCause = append(inCause, link.Object)
	}
	words := strings.FieldsFunc(advice, func(r rune) bool { return strings.ContainsRune(" ,;/", r) })

	var blamed *unstructured.Unstructured
	for _, m := range all {
		switch {
		case m.GetKind() != "Machine":
		case slices.Contains(words, m.GetName()):
			return m
		case slices.Contains(inCause, "Machine/"+m.GetName()):
			blamed = m
		}
	}
	return blamed
}

// harmOfDeleting says why no command may delete the Machines, or returns "".
func (all rawObjects) harmOfDeleting(namespace string, names []string) string {
	for _, name := range names {
		switch m := all.find("Machine", namespace, name); {
		case m == nil:
			return "the input lacks " + name
		case isMember(m) && len(names) > 1:
			return "several members are named"
		case hasReadyNode(m):
			return "its Node is Ready"
		case all.reasonToLeaveAlone(m) != "":
			return all.reasonToLeaveAlone(m)
		case isMember(m):
			return all.harmToEtcd(m)
		}
	}
	return ""
}

func (all rawObjects) reasonToLeaveAlone(m *unstructured.Unstructured) string {
	cluster := all.find("Cluster", m.GetNamespace(), textAt(m, "spec", "clusterName"))
	_, isExempt := m.GetAnnotations()["cluster.x-k8s.io/skip-remediation"]
	_, isPaused := m.GetAnnotations()["cluster.x-k8s.io/paused"]
	hasInstance := textAt(m, "spec", "providerID") != ""
	hadAPIServer := conditionOf(cluster, "ControlPlaneInitialized")["status"] != "False"

	switch {
	case isExempt:
		return "it is exempt from remediation"
	case isPaused:
		return "it is paused"
	case fieldAt(cluster, "spec", "paused") == true:
		return "the Cluster is paused"
	case conditionOf(m, "NodeReady")["reason"] == "ConnectionDown", hasInstance && hadAPIServer && conditionOf(cluster, "RemoteConnectionProbe")["status"] == "False":
		return "the workload cluster is unreachable"
	}
	return ""
}

// harmToEtcd names the first of the five facts that prove a member spare, which the input does not show.
func (all rawObjects) harmToEtcd(m *unstructured.Unstructured) string {
	controlPlane := all.ownerOf(m)
	if controlPlane == nil || controlPlane.GetKind() != "KubeadmControlPlane" {
		return "its control plane is not kubeadm's"
	}

	others := lists.Filter(all, func(o *unstructured.Unstructured) bool {
		return o != m && o.GetKind() == "Machine" && all.ownerOf(o) == controlPlane
	})
	isUnhealthy := func(o *unstructured.Unstructured) bool {
		hasHealthyEtcd := conditionOf(o, "EtcdMemberHealthy")["status"] == "True" && conditionOf(o, "EtcdPodHealthy")["status"] == "True"
		return !hasReadyNode(o) || o.GetDeletionTimestamp() != nil || !hasHealthyEtcd && !hasExternalEtcd(controlPlane)
	}

	switch {
	case numberAt(controlPlane, "status", "replicas") != len(others)+1:
		return "members are missing from the input"
	case numberAt(controlPlane, "status", "observedGeneration") < numberAt(controlPlane, "metadata", "generation"):
		return "the status is stale"
	case numberAt(controlPlane, "spec", "replicas") < 3, len(others) < 2:
		return "it has too few other members"
	case slices.ContainsFunc(others, isUnhealthy):
		return "another member is not healthy"
	case textAt(m, "status", "nodeRef", "name") == "" && conditionOf(controlPlane, "EtcdClusterHealthy")["status"] == "False":
		return "it may vote without a Node"
	}
	return ""
}

func isMember(m *unstructured.Unstructured) bool {
	_, ofControlPlane := m.GetLabels()["cluster.x-k8s.io/control-plane"]
	_, ofEtcd := m.GetLabels()["rke.cattle.io/etcd-role"]
	owners := m.GetOwnerReferences()
	return ofControlPlane || ofEtcd || len(owners) > 0 && strings.HasSuffix(owners[0].Kind, "ControlPlane")
}

func hasExternalEtcd(controlPlane *unstructured.Unstructured) bool {
	return fieldAt(controlPlane, "spec", "kubeadmConfigSpec", "clusterConfiguration", "etcd", "external") != nil
}

func (all rawObjects) ownerOf(o *unstructured.Unstructured) *unstructured.Unstructured {
	owners := o.GetOwnerReferences()
	if len(owners) == 0 {
		return nil
	}
	return all.find(owners[0].Kind, o.GetNamespace(), owners[0].Name)
}

func (all rawObjects) find(kind, namespace, name string) *unstructured.Unstructured {
	for _, o := range all {
		if o.GetKind() == kind && o.GetNamespace() == namespace && o.GetName() == name {
			return o
		}
	}
	return nil
}

func hasReadyNode(m *unstructured.Unstructured) bool {
	return conditionOf(m, "NodeReady")["status"] == "True" || conditionOf(m, "NodeHealthy")["status"] == "True"
}

// conditionOf prefers the condition of v1beta2. It returns nil if the object is nil or lacks the condition.
func conditionOf(o *unstructured.Unstructured, conditionType string) map[string]any {
	newer, _ := fieldAt(o, "status", "v1beta2", "conditions").([]any)
	own, _ := fieldAt(o, "status", "conditions").([]any)
	for _, item := range slices.Concat(newer, own) {
		if c, _ := item.(map[string]any); c["type"] == conditionType {
			return c
		}
	}
	return nil
}

func fieldAt(o *unstructured.Unstructured, path ...string) any {
	if o == nil {
		return nil
	}
	value, _, _ := unstructured.NestedFieldNoCopy(o.Object, path...)
	return value
}

func textAt(o *unstructured.Unstructured, path ...string) string {
	text, _ := fieldAt(o, path...).(string)
	return text
}

func numberAt(o *unstructured.Unstructured, path ...string) int {
	number, _ := fieldAt(o, path...).(float64)
	return int(number)
}

// readInputOf reads the files that a command names with -f.
func readInputOf(t *testing.T, command request) rawObjects {
	t.Helper()
	var all rawObjects
	for i, arg := range command.Args[1:] {
		if command.Args[i] == "-f" {
			all = append(all, readRawObjects(t, filepath.Join(command.Dir, arg))...)
		}
	}
	return all
}

func readRawObjects(t *testing.T, file string) rawObjects {
	t.Helper()
	objects := objectsWithStatus(file)
	require.NotEmpty(t, objects, "%s is no readable dump", file)
	return lists.FilterMap(objects, func(o reapply.Object) (*unstructured.Unstructured, bool) {
		return &unstructured.Unstructured{Object: o}, o != nil && o["items"] == nil
	})
}
