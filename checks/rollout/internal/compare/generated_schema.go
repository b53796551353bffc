package compare

import (
	"maps"
	"reflect"
	"slices"
	"strings"
	"sync"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/engine"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/crd"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// No schema checks the value of a ClusterClass's patch until the topology controller writes the patched object:
//
//	- op: add
//	  path: /spec/template/spec/kubeadmConfigSpec/files
//	  value: [{path: /etc/proxy.conf, content: ""}]
//
// The API server accepts this class, and then refuses the KubeadmControlPlane, whose content must not be empty.

// templateSpecOf has the generated kinds that are validated, each with the place of its spec in the class's template.
var templateSpecOf = map[string]string{
	"KubeadmControlPlane":   "spec.template.spec",
	"KubeadmConfig":         "spec.template.spec",
	"KubeadmConfigTemplate": "spec",
}

// generatedSchemas lets the topologies, which are evaluated concurrently, share one catalog.
type generatedSchemas struct {
	mutex   sync.Mutex
	catalog *crd.Catalog
}

// schemaRefusals returns the violations of the schemas that the change introduces into the objects of one pool.
func (t *topology) schemaRefusals(before, after engine.Made) []engine.Refusal {
	// A missing part of the new class may repair a value, and one of the old class may have had the same fault.
	if !t.after.isFullyGenerated() || t.hadTopology() && !t.before.isFullyGenerated() {
		return nil
	}
	refusals := t.schemaRefusalsOf(before.Object, after.Object)
	for _, path := range slices.Sorted(maps.Keys(after.Templates)) {
		refusals = append(refusals, t.schemaRefusalsOf(before.Templates[path], after.Templates[path])...)
	}
	return refusals
}

// schemaRefusalsOf validates one generated object. old is nil for a new pool.
func (t *topology) schemaRefusalsOf(old, desired engine.Object) []engine.Refusal {
	kind, _ := desired["kind"].(string)
	templateSpec, isValidated := templateSpecOf[kind]
	if !isValidated || reflect.DeepEqual(old["spec"], desired["spec"]) {
		return nil
	}
	i := slices.IndexFunc(t.after.blueprint.classAndTemplates, func(template *model.Object) bool {
		return generatedFrom(engine.Made{Object: desired}, template)
	})
	if i < 0 {
		return nil
	}
	template := t.after.blueprint.classAndTemplates[i].Follow(templateSpec)

	generated := crd.Generated(desired)
	// The built-in schemas leave most types to Cluster API's Go types.
	refusals := slices.DeleteFunc(engine.MistypedFields(desired), func(r engine.Refusal) bool {
		return crd.HasUnknownValue(generated, r.Field) || slices.Contains(engine.MistypedFields(old), r)
	})
	for _, v := range t.assessment.validateGenerated(generated, old) {
		refusals = append(refusals, engine.Refusal{Field: v.Field, Message: v.Message})
	}
	return lists.Filter(refusals, func(r engine.Refusal) bool {
		field, inSpec := strings.CutPrefix(r.Field, "spec.")
		mayBeFilled := crd.IsEmpty(generated.Follow(r.Field)) && t.mayHaveHiddenVariables()
		return inSpec && !mayBeFilled && isPatchedIn(generated.Find("spec"), template, field)
	})
}

// mayHaveHiddenVariables reports whether a variable that looks empty may get its value from outside git.
func (t *topology) mayHaveHiddenVariables() bool {
	return t.assessment.HasHiddenValues != nil && t.assessment.HasHiddenValues(t.new)
}

func (m *assessment) validateGenerated(desired *model.Object, old engine.Object) []crd.Violation {
	schemas := &m.generatedSchemas
	schemas.mutex.Lock()
	defer schemas.mutex.Unlock()
	if schemas.catalog == nil {
		schemas.catalog = crd.NewCatalog(slices.Concat(m.CRDs, m.New.List(model.CRDKind, ""), m.Base.List(model.CRDKind, "")))
	}

	withDefaults := func(o *model.Object) *model.Object { return schemas.catalog.For(o).Default(o) }
	var stored *model.Object
	if old != nil {
		stored = withDefaults(crd.Generated(old))
	}
	return schemas.catalog.For(desired).Validate(withDefaults(desired), stored)
}

// isPatchedIn reports whether a field of a generated spec has another value than its template. The template is
// validated like any manifest, and the cluster may store it without its empty fields.
func isPatchedIn(spec, template model.Value, field string) bool {
	if parent, _, isNested := strings.CutLast(field, "."); isNested && !spec.Follow(field).Exists() {
		return !crd.Equal(spec.Follow(parent), template.Follow(parent)) // The mapping lacks a required field.
	}
	value := spec.Follow(field)
	// Converting a template through its Go type can leave an empty map. An empty list does not count either, because
	// the classes that the vSphere provider ships and tests write `files: []` for later patches to append to.
	isEmptyCollection := !value.IsScalar() && crd.IsEmpty(value)
	return !isEmptyCollection && !crd.Equal(value, template.Follow(field))
}
