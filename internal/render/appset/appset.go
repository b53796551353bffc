package appset

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"runtime"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Repository is one revision of a git repository.
type Repository interface {
	// Files returns the paths of all files, sorted.
	Files() []string
	ReadFile(name string) ([]byte, error)
}

// Cluster is a cluster that is registered in Argo CD by a Secret.
type Cluster struct {
	Name, Server, Project string
	Labels, Annotations   map[string]string
}

// Env is the data that generators read.
type Env struct {
	Repository func(url, revision string) (Repository, error)
	// Clusters are the clusters that are known to be registered. There may be others.
	Clusters []Cluster
	// NewGlobbing, if set, reports whether the controller has the newer file globbing
	// switched on. It is called only where that selects other files.
	NewGlobbing func() bool
}

// Application is a generated Application.
type Application struct {
	Name string
	JSON []byte
	// Files are the files of git generators that its parameters came from, sorted.
	Files []string
	// Parameters identifies the known parameters. Only GenerateOpaque sets it.
	Parameters string
	// Selectors identifies the selectors of clusters, as a matrix has filled them in. Only GenerateOpaque sets it.
	Selectors string
}

// ExternalError reports a generator whose data is not in the input.
type ExternalError struct{ Generator string }

func (e *ExternalError) Error() string {
	if e.Generator == "clusters" {
		return "the clusters generator needs Argo CD's cluster Secrets, which are not in the input"
	}
	return fmt.Sprintf("the %s generator needs data from outside the repository", e.Generator)
}

// object is a JSON object whose shape the user decides.
type object = map[string]any

type applicationSet struct {
	Metadata struct{ Namespace string }
	Spec     struct {
		GoTemplate        bool
		GoTemplateOptions []string
		// Generators stay untyped until a matrix has filled in its parameters.
		Generators    []object
		Template      object
		TemplatePatch string
		SyncPolicy    struct {
			PreserveResourcesOnDeletion bool
			ApplicationsSync            string
		}
	}
}

// expansion is the state of one call of Generate.
type expansion struct {
	*renderer
	set applicationSet
	env Env
}

func newExpansion(set []byte, env Env) (*expansion, error) {
	e := &expansion{env: env}
	err := json.Unmarshal(set, &e.set)
	if err != nil {
		return nil, fmt.Errorf("invalid ApplicationSet: %w", err)
	}
	e.renderer, err = newRenderer(e.set.Spec.GoTemplate, e.set.Spec.GoTemplateOptions)
	return e, err
}

// Generate returns the Applications of an ApplicationSet, given as JSON, sorted by name.
// If a generator needs outside data, it returns the Applications of the other
// generators together with an *ExternalError.
func Generate(set []byte, env Env) ([]Application, error) {
	runtime.LockOSThread() // The budget measures the CPU time of this thread.
	defer runtime.UnlockOSThread()

	e, err := newExpansion(set, env)
	if err != nil {
		return nil, err
	}
	var external error
	byName := map[string]Application{}
	for i, entry := range e.set.Spec.Generators {
		err := e.addApplications(byName, entry)
		if _, ok := errors.AsType[*ExternalError](err); ok {
			external = cmp.Or(external, err)
		} else if err != nil {
			return nil, fmt.Errorf("spec.generators[%d]: %w", i, err)
		}
	}
	apps := lists.Map(sortedKeys(byName), func(name string) Application { return byName[name] })
	return apps, external
}

func (e *expansion) addApplications(byName map[string]Application, entry object) error {
	kinds := generatorKinds(entry)
	if len(kinds) == 0 {
		return errors.New("the entry has no generator")
	}
	for _, kind := range kinds {
		sets, err := e.generate(kind, entry, nil, 0)
		if err != nil {
			return err
		}
		template := withDefaults(child(entry, kind, "template"), e.set.Spec.Template)
		for _, generated := range sets {
			name, data, err := e.renderApplication(template, generated.params)
			if err != nil {
				if len(generated.files) > 0 {
					return generated.files[0].failsTemplate(err)
				}
				return err
			}
			if strings.Contains(name, "<no value>") || strings.Contains(name, "{{") {
				continue // a parameter is missing, and no Application of that name can exist
			}
			if first, taken := byName[name]; taken {
				return repeatedName(first, generated.files)
			}
			if len(byName) == maxApplications {
				return errTooMany
			}
			files := lists.Map(generated.files, func(f File) string { return f.Name })
			byName[name] = Application{Name: name, JSON: data, Files: lists.SortedUnique(files)}
		}
	}
	return nil
}

// child returns the object at a path, or nil.
func child(o object, path ...string) object {
	for _, key := range path {
		o, _ = o[key].(object)
	}
	return o
}

func sortedKeys[V any](m map[string]V) []string { return slices.Sorted(maps.Keys(m)) }

// decode converts untyped JSON to a struct.
func decode(from, into any) error {
	data, err := json.Marshal(from)
	if err != nil {
		return err
	}
	return json.Unmarshal(data, into)
}
