package doctor

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/labels"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/hooks/inspect"
)

type celObject = map[string]any

// syncSimulator tests admission policies with made-up requests to sync an Argo CD Application. A sync
// starts when someone sets the Application's field operation. Some operations run no hooks, and so skip
// the preflight Job that should check them. The policies must refuse those.
//
// Policies are evaluated, not looked up by name, because one that matches no Application fails silently.
// A server-side dry run would need the permission to start syncs.
type syncSimulator struct {
	app *model.Object
	// idleApp is the Application without an operation or status.
	idleApp                    celObject
	appLabels, namespaceLabels labels.Set
}

func newSyncSimulator(app *model.Object, namespaceLabels labels.Set) (syncSimulator, error) {
	sim := syncSimulator{app: app, idleApp: celObject{}, appLabels: labels.Set{}, namespaceLabels: namespaceLabels}
	for _, key := range []string{"metadata", "spec"} {
		plain, err := app.Get(key).Plain()
		if err != nil {
			return sim, fmt.Errorf("read %s of the Application: %w", key, err)
		}
		sim.idleApp[key] = plain
	}
	for key, value := range app.Get("metadata", "labels").Fields() {
		sim.appLabels[key] = value.Text()
	}
	return sim, nil
}

// enforcesPreflight reports whether a validating policy rejects all syncs that skip the preflight, and
// admits a full sync.
func (sim syncSimulator) enforcesPreflight(policy inspect.Policy) bool {
	for _, a := range sim.bypassAttempts() {
		if !sim.rejects(policy, a) {
			return false
		}
	}
	fullSync := syncAttempt{operation: sim.syncOperation(uncheckedRevision, nil), status: sim.syncedStatus()}
	return !sim.rejects(policy, fullSync)
}

// makesSelfHealFull reports whether a mutating policy removes the list of resources from a self-heal
// operation. That turns it into a full sync, which runs hooks.
func (sim syncSimulator) makesSelfHealFull(policy inspect.Policy) bool {
	selfHeal := syncAttempt{operation: sim.selfHealOperation(syncedRevision, nil), status: sim.syncedStatus()}
	if !sim.policyMatches(policy, sim.admissionRequest(selfHeal)) {
		return false
	}
	for _, mutation := range policy.Spec.Mutations {
		if strings.Contains(mutation.JSONPatch.Expression, "'/operation/sync/resources'") {
			return true
		}
	}
	return false
}

// syncAttempt is an operation, and the status of the Application when it starts.
type syncAttempt struct{ operation, status celObject }

// bypassAttempts returns one attempt for each way to sync without the hook.
func (sim syncSimulator) bypassAttempts() []syncAttempt {
	synced := sim.syncedStatus()
	awaitsPruning := maps.Clone(synced)
	awaitsPruning["resources"] = []celObject{{"requiresPruning": true}}
	withoutSyncStatus := celObject{"history": synced["history"]}

	retried := sim.selfHealOperation(syncedRevision, nil)
	retried["retry"] = celObject{"refresh": true}
	pruning := sim.selfHealOperation(syncedRevision, celObject{"prune": true})

	selective := sim.syncOperation(uncheckedRevision, celObject{"resources": selectedResources})
	applyStrategy := sim.syncOperation(uncheckedRevision, celObject{"syncStrategy": celObject{"apply": celObject{}}})
	forced := sim.syncOperation(uncheckedRevision, celObject{"syncStrategy": celObject{"hook": celObject{"force": true}}})
	localManifests := sim.syncOperation(uncheckedRevision, celObject{"manifests": []string{"{}"}})

	return []syncAttempt{
		{operation: selective, status: synced},
		{operation: applyStrategy, status: synced},
		{operation: forced, status: synced},
		{operation: localManifests, status: synced},

		// Self-heal may only repeat the last full sync. Each of these could do more.
		{operation: sim.selfHealOperation(uncheckedRevision, nil), status: synced},
		{operation: retried, status: synced},            // A retry moves on to the newest commit.
		{operation: pruning, status: awaitsPruning},     // It would delete an object.
		{operation: pruning, status: withoutSyncStatus}, // What it would delete is unknown.
	}
}

// The revisions in simulated requests: one that was synced, and one that the preflight has not seen.
const (
	syncedRevision    = "synced"
	uncheckedRevision = "unchecked"
)

var selectedResources = []celObject{{"kind": "MachineDeployment", "name": "probe"}}

// syncOperation returns the operation that syncs every source to a revision.
func (sim syncSimulator) syncOperation(revision string, options celObject) celObject {
	sync := sim.revisionFields(revision)
	maps.Copy(sync, options)
	return celObject{"sync": sync}
}

// selfHealOperation returns the operation with which Argo CD corrects drift: an automated sync of
// selected resources, which runs no hooks.
func (sim syncSimulator) selfHealOperation(revision string, options celObject) celObject {
	selective := celObject{"resources": selectedResources}
	maps.Copy(selective, options)

	operation := sim.syncOperation(revision, selective)
	operation["initiatedBy"] = celObject{"automated": true}
	return operation
}

func (sim syncSimulator) revisionFields(revision string) celObject {
	if count := len(sim.app.Get("spec", "sources").Items()); count > 0 {
		return celObject{"revisions": slices.Repeat([]string{revision}, count)}
	}
	return celObject{"revision": revision}
}

// syncedStatus returns the status of an Application whose last full sync succeeded and is still
// current.
func (sim syncSimulator) syncedStatus() celObject {
	spec, _ := sim.idleApp["spec"].(celObject)
	history := sim.revisionFields(syncedRevision)
	maps.Copy(history, spec)
	sync := sim.revisionFields(syncedRevision)
	sync["comparedTo"] = spec
	return celObject{"history": []celObject{history}, "sync": sync}
}
