package hooks

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"net/url"
	"reflect"
	"slices"
	"strconv"

	"k8s.io/apimachinery/pkg/types"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
)

// Sync is the running sync operation of an Application.
type Sync struct {
	// Revisions has one resolved revision for each source.
	Revisions []string
	// Application is the Application as JSON, with the sync policy of the running operation.
	Application []byte
	// Manifests are JSON objects, without the destination namespace.
	Manifests []string
	// ApprovalsDir is a folder in git from which the Application delivers approvals, or "" if there is none.
	ApprovalsDir string
	// HasRemoteSources is true if the Application cannot be rendered from one repository.
	HasRemoteSources bool
}

// applicationSource is untyped so that comparisons cover all fields, including future ones.
type applicationSource map[string]any

func (s applicationSource) isSharedHook() bool {
	helm, _ := s["helm"].(map[string]any)
	return helm["releaseName"] == SharedHookRelease
}

func (s applicationSource) path() string {
	path, _ := s["path"].(string)
	return path
}

func (s applicationSource) repository() string {
	address, _ := s["repoURL"].(string)
	return address
}

type sourceSet struct {
	Source  applicationSource   `json:"source,omitempty"`
	Sources []applicationSource `json:"sources,omitempty"`
}

func (s sourceSet) withoutRevisions() []applicationSource {
	sources := slices.Clone(s.Sources)
	if len(sources) == 0 {
		sources = append(sources, s.Source)
	}
	for i := range sources {
		sources[i] = maps.Clone(sources[i])
		delete(sources[i], "targetRevision")
	}
	return sources
}

// application holds the fields of an Argo CD Application that the hook reads.
type application struct {
	Metadata struct {
		Name      string `json:"name"`
		Namespace string `json:"namespace"`
	}
	Spec struct {
		sourceSet
		SourceHydrator    json.RawMessage `json:"sourceHydrator,omitempty"`
		Destination       json.RawMessage `json:"destination,omitempty"`
		IgnoreDifferences json.RawMessage `json:"ignoreDifferences,omitempty"`
		SyncPolicy        struct {
			Automated struct {
				Prune bool `json:"prune"`
			} `json:"automated"`
			SyncOptions []string `json:"syncOptions,omitempty"`
		} `json:"syncPolicy"`
	}
	Status struct {
		SourceType     string
		SourceTypes    []string
		Resources      json.RawMessage
		OperationState operationState
	}
}

type operationState struct {
	Phase     string
	Operation struct {
		Sync struct {
			Prune                  bool
			Manifests, SyncOptions []string
			SyncStrategy           struct{ Apply, Hook struct{ Force bool } }
		}
	}
	SyncResult struct {
		sourceSet
		Revision  string
		Revisions []string
	}
}

// syncRevisions returns the revision that the operation resolved for each source.
func (a *application) syncRevisions() []string {
	result := a.Status.OperationState.SyncResult
	if len(result.Revisions) > 0 && len(a.Spec.Sources) > 0 {
		return result.Revisions
	}
	return []string{result.Revision}
}

// RunningSync returns what the Application's current operation is about to apply.
func (a *ArgoCD) RunningSync(ctx context.Context, name types.NamespacedName) (*Sync, error) {
	query := url.Values{}
	if name.Namespace != "" {
		query.Set("appNamespace", name.Namespace)
	}
	// The hook can start before the controller has recorded the revisions.
	app, err := retry(ctx, func() (*application, error) {
		var app application
		if err := a.get(ctx, name.Name, query, &app); err != nil {
			return nil, fmt.Errorf("get the Application: %w", err)
		}
		return &app, app.validate()
	})
	if err != nil {
		return nil, err
	}

	manifests, err := a.renderManifests(ctx, name.Name, app, maps.Clone(query))
	if err != nil {
		return nil, fmt.Errorf("get the manifests: %w", err)
	}

	// The API renders the current spec, which must not have changed meanwhile.
	var after application
	if err := a.get(ctx, name.Name, query, &after); err != nil {
		return nil, fmt.Errorf("get the Application: %w", err)
	}
	if !reflect.DeepEqual(app.Spec, after.Spec) || !reflect.DeepEqual(app.Status.OperationState, after.Status.OperationState) {
		return nil, errors.New("the Application or its sync operation changed during the check; sync again")
	}
	return app.toSync(manifests)
}

// validate checks that a sync is running, and that the API can render what that sync applies.
func (a *application) validate() error {
	state := a.Status.OperationState
	switch {
	case state.Phase != "Running":
		return transientError{errors.New("no sync operation is running; run this command as a PreSync hook of that Application")}
	case len(state.Operation.Sync.Manifests) > 0:
		return errors.New("the operation syncs local manifests, which cannot be checked; commit them and sync again")
	case a.Spec.SourceHydrator != nil:
		return errors.New("spec.sourceHydrator is not supported, because the API does not return the hydrated manifests; run check in CI instead")
	case slices.Contains(a.syncRevisions(), ""):
		return transientError{errors.New("the sync operation has not resolved its revisions")}
	case !reflect.DeepEqual(a.Spec.withoutRevisions(), state.SyncResult.withoutRevisions()),
		len(a.syncRevisions()) != len(a.Spec.withoutRevisions()):
		return errors.New("the sync uses other sources than the Application's spec, for example after an edit or in a rollback, and the Argo CD API can render only the sources in the spec; update the spec and sync again")
	}
	return nil
}

// renderManifests asks the API for the Application's manifests at the revisions of the running sync.
func (a *ArgoCD) renderManifests(ctx context.Context, name string, app *application, query url.Values) ([]string, error) {
	for i, revision := range app.syncRevisions() {
		if len(app.Spec.Sources) == 0 {
			query.Set("revision", revision)
		} else {
			query.Add("revisions", revision)
			query.Add("sourcePositions", strconv.Itoa(i+1))
		}
	}

	var answer struct{ Manifests []string }
	if err := a.get(ctx, name+"/manifests", query, &answer); err != nil {
		return nil, err
	}
	if len(answer.Manifests) == 0 {
		return nil, errors.New("the answer is empty; it should contain at least this hook's Job")
	}
	for i, manifest := range answer.Manifests {
		var header struct{ Kind string }
		if json.Unmarshal([]byte(manifest), &header) != nil || header.Kind == "" {
			return nil, fmt.Errorf("manifest %d is not a Kubernetes object", i+1)
		}
	}
	return answer.Manifests, nil
}

// toSync builds the Sync. It copies the operation's prune and force options into the sync policy, where
// the checks look for them.
func (a *application) toSync(manifests []string) (*Sync, error) {
	operation := a.Status.OperationState.Operation.Sync
	spec := a.Spec
	spec.SyncPolicy.Automated.Prune = operation.Prune
	spec.SyncPolicy.SyncOptions = operation.SyncOptions
	if operation.SyncStrategy.Apply.Force || operation.SyncStrategy.Hook.Force {
		spec.SyncPolicy.SyncOptions = append(spec.SyncPolicy.SyncOptions, "Force=true")
	}

	s := &Sync{
		Revisions:        a.syncRevisions(),
		Manifests:        manifests,
		ApprovalsDir:     a.approvalsDir(manifests),
		HasRemoteSources: a.hasSeveralRepositories(),
	}
	var err error
	s.Application, err = json.Marshal(map[string]any{
		"apiVersion": wellknown.ArgoV1Alpha1, "kind": "Application", "metadata": a.Metadata, "spec": spec,
		"status": map[string]any{"resources": a.Status.Resources},
	})
	return s, err
}
