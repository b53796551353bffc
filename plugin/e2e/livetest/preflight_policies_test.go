package livetest

import (
	"bytes"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/phrase"
)

// refusals has, for each recording, the validating policy's answer to the write that starts the sync. "" admits it.
var refusals = map[string]string{
	"race":                phrase.SelfHealSkips,
	"dry-run":             phrase.SelfHealSkips,
	"late-drift":          phrase.SelfHealSkips,
	"retry-refresh-drift": "retry.refresh",
	"no-prune":            "--prune",
	"destination":         "--prune",
	"drift":               "",
	"sources-drift":       "",
	"ignore-rule":         "",
	"manual-selective":    phrase.SelectiveSync,
	"manual-apply":        phrase.SyncWithoutHooks,
	"rollback":            phrase.SyncWithoutHooks,
	"manual-meant":        "",
}

// write is an update of an Application. The stored object is the one before it.
type write struct {
	recording string
	// starts is true if it starts the sync. The others write the status.
	starts bool
	object *unstructured.Unstructured
}

// recordedWrites reads what a real Argo CD wrote without policies: a line for each state of the Application.
// To record again: test/gitops/argocd.sh -run TestArgoCDPolicies/NAME/none -args -record
func recordedWrites(t *testing.T, p *plane, dir, namespace string) []write {
	var writes []write
	for recording := range refusals {
		text, err := os.ReadFile(filepath.Join(dir, recording+".jsonl"))
		require.NoError(t, err)
		states := bytes.Split(bytes.TrimSpace(text), []byte("\n"))
		require.Greater(t, len(states), 1, recording)

		for i := range len(states) - 1 {
			var before, after unstructured.Unstructured
			require.NoError(t, before.UnmarshalJSON(states[i]))
			require.NoError(t, after.UnmarshalJSON(states[i+1]))
			before.SetNamespace(namespace)
			before.SetName(fmt.Sprintf("pools-%s-%d", recording, i))
			require.NoError(t, p.create(&before))

			after.Object["metadata"] = before.Object["metadata"]
			writes = append(writes, write{recording: recording, starts: i == 0, object: &after})
		}
	}
	return writes
}

// send returns the object as the server would store it.
func (o operator) send(object *unstructured.Unstructured) (*unstructured.Unstructured, error) {
	sent := object.DeepCopy()
	return sent, o.client.Update(o.t.Context(), sent, client.DryRunAll)
}

func lacksResources(app *unstructured.Unstructured) bool {
	_, found, _ := unstructured.NestedSlice(app.Object, "operation", "sync", "resources")
	return !found
}

func TestPoliciesOnRecordedWrites(t *testing.T) {
	dir, err := filepath.Abs("testdata/argocd-writes")
	require.NoError(t, err)
	o := newOperator(t, "--application", "recorded/pools-*", "--project", "default")
	o.define("", "Application.argoproj.io/v1alpha1")
	writes := recordedWrites(t, o.plane, dir, "recorded")
	const policies = "rollout-pin/pools-all/policies"

	// The server takes a moment to use a policy.
	requireAnswers := func(check func(*assert.CollectT, write, *unstructured.Unstructured, error)) {
		require.EventuallyWithT(t, func(c *assert.CollectT) {
			for _, w := range writes {
				stored, err := o.send(w.object)
				if w.starts {
					check(c, w, stored, err)
					continue
				}
				require.NoError(t, err, "a write of the status in %s", w.recording)
				require.Equal(t, w.object.Object["operation"], stored.Object["operation"], w.recording)
			}
		}, patience, 200*time.Millisecond)
	}
	validates := func(c *assert.CollectT, w write, _ *unstructured.Unstructured, err error) {
		if refusals[w.recording] == "" {
			require.NoError(c, err, w.recording)
			return
		}
		require.True(c, apierrors.IsForbidden(err), "%s: %v", w.recording, err)
		require.ErrorContains(c, err, refusals[w.recording], w.recording)
	}

	o.generate("argocd")
	o.kubectl("", "apply", "-f", policies+"/validating.yaml")
	requireAnswers(validates)
	t.Run("other requests", func(t *testing.T) { testOtherRequests(t, o) })

	o.kubectl("", "apply", "-k", policies)
	requireAnswers(func(c *assert.CollectT, w write, stored *unstructured.Unstructured, err error) {
		if automated, _, _ := unstructured.NestedBool(w.object.Object, "operation", "initiatedBy", "automated"); !automated {
			validates(c, w, stored, err)
			return
		}
		require.NoError(c, err, w.recording)
		require.True(c, lacksResources(stored), w.recording)
	})

	o.generate("argocd", "--report-only")
	o.kubectl("", "apply", "-k", policies)
	requireAnswers(func(c *assert.CollectT, w write, stored *unstructured.Unstructured, err error) {
		require.NoError(c, err, w.recording)
		require.Equal(c, w.object.Object["operation"], stored.Object["operation"], w.recording)
	})
	o.kubectl("", "delete", "-k", policies)
	o.kubectl("", "delete", "--raw", "/apis/argoproj.io/v1alpha1/namespaces/recorded/applications")
}

// testOtherRequests has what people write with kubectl, which leaves out more than Argo CD does.
func testOtherRequests(t *testing.T, o operator) {
	const selective = `"sync": {"resources": [{"kind": "A", "name": "a"}]`
	for _, c := range []struct{ name, operation, refusal string }{
		{"pools-new", selective + "}", phrase.SelectiveSync},
		{"other-pools-new", selective + "}", ""},
		{"pools-new", selective + `, "dryRun": true}`, ""},
		{"pools-new", selective + `}, "info": [{"name": "rollout-pin.dev/allow-rollout", "value": ""}]`, phrase.SelectiveSync},
		{"pools-new", selective + `}, "initiatedBy": {"automated": true}`, phrase.SelfHealSkips},
		{"pools-new", `"sync": {"manifests": ["{}"]}`, phrase.LocalManifests},
		{"pools-new", `"sync": {"syncStrategy": {"hook": {"force": true}}}`, "--force"},
		{"pools-new", `"sync": {}`, ""},
		{"pools-new", "", ""},
	} {
		var app unstructured.Unstructured
		require.NoError(t, app.UnmarshalJSON(fmt.Appendf(nil, `{"apiVersion": "argoproj.io/v1alpha1", "kind": "Application",
			"metadata": {"namespace": "recorded", "name": %q}, "spec": {}, "operation": {%s}}`, c.name, c.operation)))
		err := o.client.Create(t.Context(), &app, client.DryRunAll)
		if c.refusal == "" {
			require.NoError(t, err, c)
			continue
		}
		require.ErrorContains(t, err, c.refusal, c)
	}
}

func (o operator) deployStock(namespace string) {
	o.deploy(argoInstance{namespace: namespace, service: "argocd-server", selector: "app.kubernetes.io/name: argocd-server", account: "argocd-application-controller", clusterAdmin: true})
	o.put(selfSigned(o.t, namespace, year))
}

func TestDoctorOnSelfHeal(t *testing.T) {
	o := newOperator(t, "--application", "healing", "-n", "healing-pools")
	o.deployStock("healing")
	o.install("argocd")
	o.storeToken()
	o.requireProblems()
	o.requireWarnings(ofCheck("policies", "kubectl apply -k"))

	// The rights that v0.9.0 needed suffice until the policies matter.
	reader := kubeconfig(t, o.plane, "no-policies")
	o.put(`{apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRole, metadata: {name: no-policies}, rules: [{verbs: ["*"], resources: ["*"], apiGroups: [
		"", apps, batch, argoproj.io, networking.k8s.io, discovery.k8s.io, authorization.k8s.io, apiextensions.k8s.io, cluster.x-k8s.io, controlplane.cluster.x-k8s.io, hypershift.openshift.io]}]}`)
	o.kubectl("", "create", "clusterrolebinding", "no-policies", "--clusterrole=no-policies", "--user=no-policies")
	require.EventuallyWithT(t, func(c *assert.CollectT) {
		r := o.doctor(reader)
		require.Equal(c, 0, r.code, r.out+r.errOut)
	}, patience, 200*time.Millisecond)

	o.patch("healing", "application/healing", `{"spec": {"syncPolicy": {"automated": {"selfHeal": true, "prune": true}}}}`)
	o.requireProblems(ofCheck("policies", "selfHeal"))

	const policies = "rollout-pin/healing/policies"
	for edit, problem := range map[string]wantedResult{
		`s/\[Deny\]/[Warn]/`:                                            ofCheck("policies", "Deny"),
		"s/name == 'healing'/name == 'x'/":                              ofCheck("policies", "selfHeal"),
		"s/CREATE, UPDATE/CREATE/":                                      ofCheck("policies", "selfHeal"),
		"s/variables.repeatsLastSync$/true/":                            ofCheck("policies", "selfHeal"),
		"s/!variables.mayPrune$/true/":                                  ofCheck("policies", "selfHeal"),
		"s/!variables.statusIsCurrent/false/":                           ofCheck("policies", "selfHeal"),
		"s/!object.operation..retry.*/true/":                            ofCheck("policies", "selfHeal"),
		"s/^  policyName: .*/&-other/":                                  ofCheck("policies", "ValidatingAdmissionPolicy"),
		`$ a\  matchResources: {objectSelector: {matchLabels: {a: b}}}`: ofCheck("policies", "ValidatingAdmissionPolicy"),
	} {
		o.shell("", `sed "$1" `+policies+"/validating.yaml | kubectl apply -f -", edit)
		o.requireProblems(problem)
	}

	o.kubectl("", "apply", "-f", policies+"/validating.yaml")
	o.requireWarnings(ofCheck("policies", "ignoreDifferences"), ofCheck("policies", "--dry-run"))
	unread := o.doctor(reader)
	require.Equal(t, 3, unread.code, unread.out)
	unread.requireResults(t, "not checked", ofCheck("policies", "selfHeal"))

	o.patch("healing", "application/healing", `{"metadata": {"annotations": {"argocd.argoproj.io/manifest-generate-paths": "."}},
		"spec": {"revisionHistoryLimit": 0, "syncPolicy": {"retry": {"limit": -1, "refresh": true}}},
		"status": {"resources": [{"kind": "ConfigMap", "name": "kept", "requiresPruning": true}]}}`)
	o.requireWarnings(
		ofCheck("policies", "ignoreDifferences"),
		ofCheck("policies", "--dry-run"),
		ofCheck("policies", "retry.refresh"),
		ofCheck("policies", "manifest-generate-paths"),
		ofCheck("policies", "revisionHistoryLimit"),
		ofCheck("policies", "ConfigMap kept"),
	)
	o.kubectl("", "apply", "-k", policies)
	o.requireWarnings()
	o.patch("healing", "application/healing", `{"spec": {"syncPolicy": {"retry": {"refresh": false}}}}`)
	o.requireWarnings(ofCheck("policies", "spec.syncPolicy.retry"))
}

func TestDoctorOnAnApplicationSet(t *testing.T) {
	o := newOperator(t, "--application", "sites", "-n", "sets-pools")
	o.deployStock("sets")
	o.define("", "ApplicationSet.argoproj.io/v1alpha1")
	o.patch("sets", "appproject/infra", `{"spec": {"roles": [{"name": "gate", "policies": ["p, proj:infra:gate, applications, get, infra/site-*, allow"], "jwtTokens": [{"id": "first"}]}]}}`)
	o.put(`{apiVersion: argoproj.io/v1alpha1, kind: ApplicationSet, metadata: {namespace: sets, name: sites}, spec: {template: {metadata: {name: "site-{{name}}"}, spec: {project: "{{team}}"}}}}`)
	for _, name := range []string{"site-a", "site-b"} {
		o.put(strings.ReplaceAll(`
apiVersion: argoproj.io/v1alpha1
kind: Application
metadata:
  namespace: sets
  name: NAME
  finalizers: [resources-finalizer.argocd.argoproj.io]
  ownerReferences: [{apiVersion: argoproj.io/v1alpha1, kind: ApplicationSet, name: sites, uid: "1"}]
spec: {project: infra, syncPolicy: {automated: {selfHeal: true}}}
status:
  controllerNamespace: sets
  operationState: {phase: Succeeded, syncResult: {resources: [
    {kind: Job, name: rollout-pin-NAME, syncPhase: PreSync}, {kind: Job, name: barrier-rollout-pin-NAME, syncPhase: PreSync},
    {kind: Job, name: second-barrier-rollout-pin-NAME, syncPhase: PreSync}, {kind: Job, name: rollout-pin-NAME, syncPhase: Sync}]}}`, "NAME", name))
	}
	noJob := ofCheck("job", "preflight init argocd --application sets/sites")
	o.requireProblems(noJob, noJob)

	o.install("argocd")
	require.Contains(t, o.tokenScript(), "add-policy infra rollout-pin-sites --action get --permission allow --object 'site-*'")
	o.storeToken()
	o.kubectl("", "apply", "-k", "rollout-pin/sites/policies")
	removal := ofCheck("removal", "ApplicationSet sets/sites", "preserveResourcesOnDeletion: true")
	o.requireWarnings(removal, removal)

	o.patch("sets", "application/site-b", `{"status": {"operationState": {"syncResult": null}}}`)
	o.requireProblems(ofCheck("application", "ApplicationSet sites"))
	require.Contains(t, o.doctor(o.admin).results["problem"][0].subject, "site-b")

	// Outside the repository, only the list of Applications shows that the name is that of a set.
	t.Chdir(t.TempDir())
	tenant := kubeconfig(t, o.plane, "set-tenant")
	o.kubectl("", "create", "rolebinding", "-n", "sets-pools", "set-tenant", "--clusterrole=cluster-admin", "--user=set-tenant")
	require.EventuallyWithT(t, func(c *assert.CollectT) {
		refused := o.doctor(tenant)
		require.Equal(c, 2, refused.code, refused.out)
		require.Contains(c, refused.errOut, "applications.argoproj.io")
	}, patience, 100*time.Millisecond)

	o.target = []string{"--application", "nothing-*"}
	o.requireProblems(ofCheck("job"))
}
