package crd

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync"

	"k8s.io/apiextensions-apiserver/pkg/apis/apiextensions"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	structural "k8s.io/apiextensions-apiserver/pkg/apiserver/schema"
	"k8s.io/apiextensions-apiserver/pkg/apiserver/schema/cel"
	celmodel "k8s.io/apiextensions-apiserver/pkg/apiserver/schema/cel/model"
	"k8s.io/apiextensions-apiserver/pkg/apiserver/schema/defaulting"
	"k8s.io/apiextensions-apiserver/pkg/apiserver/schema/listtype"
	"k8s.io/apiextensions-apiserver/pkg/apiserver/schema/objectmeta"
	"k8s.io/apiextensions-apiserver/pkg/apiserver/schema/pruning"
	"k8s.io/apiextensions-apiserver/pkg/apiserver/validation"
	"k8s.io/apimachinery/pkg/util/validation/field"
	celconfig "k8s.io/apiserver/pkg/apis/cel"
	"k8s.io/apiserver/pkg/cel/common"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/mask"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// definition validates objects against one version of a CRD, in the same steps as the API server.
type definition struct {
	crd     *model.Object
	schema  *structural.Structural
	openAPI validation.SchemaValidator
	// celValidator compiles the CEL rules on first use, because that is slow.
	celValidator func() *cel.Validator
	// replicasPath is the field behind the scale subresource, if the CRD has one.
	replicasPath string
}

// schemaFromCRD compiles one version of a CRD. If the CRD does not serve that version, the schema
// rejects every object.
func schemaFromCRD(source *model.Object, version string) (*Schema, error) {
	var served []string
	for _, v := range source.Find("spec", "versions").Items() {
		if isServed, isSet := poolspec.Bool(v.Find("served")); isSet && !isServed {
			continue
		}
		if v.Find("name").Text() == version {
			return compileVersion(source, v)
		}
		served = append(served, v.Find("name").Text())
	}
	return &Schema{validate: func(_, _ *model.Object) []Violation {
		return []Violation{{"apiVersion", fmt.Sprintf("the CRD does not serve %s; use %s", version, strings.Join(served, " or "))}}
	}}, nil
}

func compileVersion(source *model.Object, version model.Value) (*Schema, error) {
	props, err := decodeSchema(version.Find("schema", "openAPIV3Schema"))
	if err != nil {
		return nil, err
	}
	d := &definition{crd: source, replicasPath: strings.TrimPrefix(version.Find("subresources", "scale", "specReplicasPath").Text(), ".")}
	if d.schema, err = structural.NewStructural(props); err != nil {
		return nil, err
	}
	if errs := structural.ValidateStructural(field.NewPath("openAPIV3Schema"), d.schema); len(errs) > 0 {
		return nil, errs[0]
	}
	if d.openAPI, _, err = validation.NewSchemaValidator(props); err != nil {
		return nil, err
	}
	const isResourceRoot = true
	d.celValidator = sync.OnceValue(func() *cel.Validator { return cel.NewValidator(d.schema, isResourceRoot, celconfig.PerCallLimit) })
	spec := &structural.Structural{Properties: map[string]structural.Structural{"spec": d.schema.Properties["spec"]}}
	return &Schema{defaults: onlyDefaults(spec), validate: d.check, fullSchema: d.schema, encoding: encodingOf(source)}, nil
}

func decodeSchema(v model.Value) (*apiextensions.JSONSchemaProps, error) {
	if !v.IsMap() {
		return nil, errors.New("it has no openAPIV3Schema")
	}
	plain, err := poolspec.Decode(v)
	if err != nil {
		return nil, err
	}
	text, err := json.Marshal(plain)
	if err != nil {
		return nil, err
	}
	var external apiextensionsv1.JSONSchemaProps
	if err := json.Unmarshal(text, &external); err != nil {
		return nil, err
	}
	out := new(apiextensions.JSONSchemaProps)
	return out, apiextensionsv1.Convert_v1_JSONSchemaProps_To_apiextensions_JSONSchemaProps(&external, out, nil)
}

// decode returns the object as the API server validates it, without unknown fields, or nil if o is nil.
func (d *definition) decode(o *model.Object) map[string]any {
	if o == nil {
		return nil
	}
	data, _ := Unstructured(o)
	pruning.Prune(data, d.schema, true) // true: data is a whole resource
	defaulting.PruneNonNullableNullsWithoutDefaults(data, d.schema)
	return data
}

// check returns the violations of an update, or of a creation if old is nil.
func (d *definition) check(o, old *model.Object) []Violation {
	req := request{object: d.decode(o), oldObject: d.decode(old)}
	if req.object == nil {
		return nil // JSON cannot hold the object, which other rules report.
	}
	if req.isUpdate() {
		req.ratcheting = common.NewCorrelatedObject(req.object, req.oldObject, &celmodel.Structural{Structural: d.schema})
	}

	errs := d.schemaErrors(req)

	// The API server skips CEL after a schema error. But our caller discards some schema errors, such as
	// those about an unset ${VARIABLE}, so the rules run anyway. Those that cannot be evaluated on such an
	// object say nothing new.
	celErrs := d.celErrors(req)
	if len(errs) > 0 {
		celErrs = slices.DeleteFunc(celErrs, failedToEvaluate)
	}

	out := lists.Map(append(errs, celErrs...), func(e *field.Error) Violation {
		return Violation{Field: ToValuePath(o, e.Field), Message: d.message(e, o, old)}
	})
	if n, _ := o.Follow(d.replicasPath).Int(); n < 0 {
		out = append(out, Violation{Field: d.replicasPath, Message: "must be at least 0"})
	}
	return out
}

// request is a creation or an update, as the API server's validators take it.
type request struct {
	object, oldObject map[string]any
	// ratcheting lets an update keep invalid values that it does not change.
	ratcheting *common.CorrelatedObject
}

func (r request) isUpdate() bool { return r.oldObject != nil }

func (d *definition) schemaErrors(req request) field.ErrorList {
	var errs field.ErrorList
	if req.isUpdate() {
		errs = validation.ValidateCustomResourceUpdate(nil, req.object, req.oldObject, d.openAPI, validation.WithRatcheting(req.ratcheting))
	} else {
		errs = validation.ValidateCustomResource(nil, req.object, d.openAPI)
	}
	errs = append(errs, objectmeta.Validate(context.Background(), nil, req.object, d.schema, false)...)

	// Duplicate list items count only if the old object had none.
	if len(listtype.ValidateListSetsAndMaps(nil, d.schema, req.oldObject)) == 0 {
		errs = append(errs, listtype.ValidateListSetsAndMaps(nil, d.schema, req.object)...)
	}
	return errs
}

func (d *definition) celErrors(req request) field.ErrorList {
	var oldSelf any // For a creation, this is nil itself, and not a nil map.
	var options []cel.Option
	if req.isUpdate() {
		oldSelf = req.oldObject
		options = []cel.Option{cel.WithRatcheting(req.ratcheting)}
	}
	errs, _ := d.celValidator().Validate(context.Background(), nil, d.schema, req.object, oldSelf, celconfig.RuntimeCELCostBudget, options...)
	return errs
}

func failedToEvaluate(e *field.Error) bool {
	return strings.Contains(e.Detail, "evaluating rule") || strings.Contains(e.Detail, "no such overload")
}

// message returns the text of an error without the rejected value, which may be secret.
func (d *definition) message(e *field.Error, objects ...*model.Object) string {
	text := e.Detail
	if _, rest, ok := strings.Cut(text, " in body "); ok {
		text = rest
	}
	switch {
	case text == "":
		return strings.ToLower(e.Type.String())
	case e.Type == field.ErrorTypeNotSupported, strings.HasPrefix(text, "should match '"), d.crd.Mentions(text):
		return text // This text comes from the CRD alone.
	}
	return mask.Objects(text, objects...)
}

// UnknownFields returns the fields of the spec that the CRD does not define. Without a CRD, it returns nil.
func (s *Schema) UnknownFields(o *model.Object) []string {
	if s.fullSchema == nil {
		return nil
	}
	data, _ := Unstructured(o)
	paths := pruning.PruneWithOptions(data, s.fullSchema, true, structural.UnknownFieldPathOptions{TrackUnknownFieldPaths: true})
	return lists.FilterMap(paths, func(path string) (string, bool) { return ToValuePath(o, path), model.IsAtOrBelow(path, "spec") })
}
