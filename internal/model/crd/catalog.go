// Package crd defaults and validates custom resources. With a CRD it runs the API server's
// own libraries; without one it uses a built-in table for Cluster API and HyperShift.
package crd

import (
	"strings"

	structural "k8s.io/apiextensions-apiserver/pkg/apiserver/schema"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
)

// AffectsMachines reports whether objects of the kind can decide what happens to machines.
func AffectsMachines(gk model.GroupKind) bool {
	if gk.Group == wellknown.HyperShiftGroup {
		return gk.Kind == "NodePool" || gk.Kind == "HostedCluster"
	}
	groupPrefix, ok := strings.CutSuffix(gk.Group, wellknown.ClusterAPIGroup)
	return ok && (groupPrefix == "" || groupPrefix == "infrastructure." || groupPrefix == "bootstrap." || groupPrefix == "controlplane.")
}

// DefinedKind returns the kind that a CRD defines.
func DefinedKind(definition *model.Object) model.GroupKind {
	return model.GroupKind{Group: definition.Find("spec", "group").Text(), Kind: definition.Find("spec", "names", "kind").Text()}
}

// Schema describes one version of one kind.
type Schema struct {
	// defaults holds only the branches that lead to a default; nil if there is none.
	defaults *structural.Structural
	// validate checks an update, or a creation if old is nil.
	validate func(o, old *model.Object) []Violation
	// fullSchema is the CRD's whole schema. It is nil for the built-in table, which does not list every field.
	fullSchema *structural.Structural
	// encoding is that of the release which the CRD is from.
	encoding webhookEncoding
}

// Catalog finds schemas and compiles each on first use. It is not safe for concurrent use.
type Catalog struct {
	definitions map[model.GroupKind]*model.Object
	schemas     map[[2]string]*Schema
	// Invalid lists the CRDs that were needed and could not be used.
	Invalid []InvalidDefinition
}

// InvalidDefinition is a CRD that an API server would not accept.
type InvalidDefinition struct {
	*model.Object
	Err error
}

// NewCatalog indexes CRDs. The first one for a kind wins.
func NewCatalog(definitions []*model.Object) *Catalog {
	c := &Catalog{definitions: map[model.GroupKind]*model.Object{}, schemas: map[[2]string]*Schema{}}
	for _, d := range definitions {
		if gk := DefinedKind(d); !c.Has(gk) && d.Version() == "v1" && !d.Find("spec", "versions").Blank() {
			c.definitions[gk] = d
		}
	}
	return c
}

// Has reports whether the catalog holds the CRD of a kind.
func (c *Catalog) Has(gk model.GroupKind) bool { return c.definitions[gk] != nil }

// For returns the schema of an object. The schema of an unknown kind accepts any spec.
func (c *Catalog) For(o *model.Object) *Schema {
	key := [2]string{o.APIVersion, o.Kind}
	if c.schemas[key] == nil {
		c.schemas[key] = c.compile(o)
	}
	return c.schemas[key]
}

func (c *Catalog) compile(o *model.Object) *Schema {
	if d := c.definitions[o.GroupKind()]; d != nil {
		s, err := schemaFromCRD(d, o.Version())
		if err == nil {
			return s
		}
		c.Invalid = append(c.Invalid, InvalidDefinition{d, err})
	}
	return builtinSchema(o.APIVersion, o.Kind)
}
