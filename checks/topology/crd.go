package topology

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/topology/plan"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
)

// fieldSupport tells whether the API server keeps a field.
type fieldSupport int

const (
	supportUnknown fieldSupport = iota
	fieldAbsent
	fieldPresent
)

func (c *Change) pinFieldInCRD(kind plan.Lane) fieldSupport {
	return pinSupportInCRD(c.crd, c.New.Version(), workerKinds[kind].listField)
}

// pinSupportInCRD reports whether the schema of an API version has the version field in a list of
// workers. A schema that preserves unknown fields keeps pins too.
func pinSupportInCRD(crd *model.Object, apiVersion, listField string) fieldSupport {
	if crd == nil {
		return supportUnknown
	}
	for _, v := range crd.Get("spec", "versions").Items() {
		if v.Get("name").Text() != apiVersion {
			continue
		}
		schema := v.Get("schema", "openAPIV3Schema")
		if !schema.Exists() {
			return supportUnknown
		}
		return schemaSupports(schema, "spec", "topology", "workers", listField, "", "version")
	}
	return supportUnknown
}

// schemaSupports looks a path up in a schema. "" stands for the items of a list.
func schemaSupports(schema model.Value, path ...string) fieldSupport {
	for _, key := range path {
		if poolspec.IsTrue(schema.Get("x-kubernetes-preserve-unknown-fields")) {
			return fieldPresent
		}
		if key == "" {
			schema = schema.Get("items")
		} else {
			schema = schema.Get("properties", key)
		}
		if !schema.Present() {
			return fieldAbsent
		}
	}
	return fieldPresent
}
