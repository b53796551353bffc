package trial

import (
	"cmp"
	"reflect"
	"regexp"
	"slices"
	"strings"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclsyntax"
	"github.com/zclconf/go-cty/cty"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/contract"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/shape"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// The input captf_cluster_outputs holds the exports of the cluster's own module, whose content is
// unknown. It is therefore simulated as the pool's module reads it: every attribute exists, a
// collection has an entry for each zone, and any other value is unknown but not null. All of these
// yield the cluster's zones:
//
//	keys(var.captf_cluster_outputs.subnets)
//	toset(var.captf_cluster_outputs.network.availability_zones)
//	[for s in var.captf_cluster_outputs.private : s.availability_zone]

// export is a part of the exports. It becomes a list, map or string depending on how it is used.
type export struct {
	*cluster
	// name is the attribute that holds it. It is empty for the root and for an entry of a collection.
	name string
	// zone is set inside the entry of a collection for that zone.
	zone string
	role exportRole
}

type exportRole int

const (
	nestedExport exportRole = iota
	allExports
	// zoneEntry is an entry of a collection of zones. As a text, it is the zone's name.
	zoneEntry
)

type cluster struct {
	region string
	zones  []string
	// requiredValues are the attribute values that the variable's validation demands.
	requiredValues map[string]cty.Value
}

const (
	// exportKey is the attribute under which a cty object holds an export.
	exportKey = "\ue004"
	// exportsJSON is what jsonencode makes of all exports.
	exportsJSON = `{"cluster":"` + exportKey + `"}`
)

var exportType = cty.Capsule("export", reflect.TypeFor[export]())

// These patterns guess from an attribute's name whether it holds zones, an entry per zone, or one zone.
var (
	zoneListName = regexp.MustCompile(`(?i)(zone|domain|az|location)(_?name)?s$`)
	perZoneName  = regexp.MustCompile(`(?i)((zone|domain|az|location|subnet)(_?(name|id))?s|(by|per)_?(zone|az|domain))$`)
	zoneName     = regexp.MustCompile(`(?i)^(az|(availability_?|failure_?)?(zone|domain)(_?name)?)$`)
)

// Exports returns a simulated captf_cluster_outputs for a module. The region may be empty.
func Exports(m *module.Module, region string, zones []string) cty.Value {
	c := &cluster{region: region, zones: zones, requiredValues: requiredExports(m)}
	return export{cluster: c, role: allExports}.value()
}

// requiredExports finds comparisons such as var.captf_cluster_outputs.schema == "v1" in the validations.
func requiredExports(m *module.Module) map[string]cty.Value {
	variable := m.Variable(contract.ClusterOutputs)
	if variable == nil {
		return nil
	}

	demanded := map[string]cty.Value{}
	for _, validation := range variable.Validations {
		_ = hclsyntax.VisitAll(validation, func(node hclsyntax.Node) hcl.Diagnostics { // the callback returns none
			if name, v := comparedExport(node); name != "" {
				demanded[name] = v
			}
			return nil
		})
	}
	return demanded
}

func comparedExport(node hclsyntax.Node) (name string, v cty.Value) {
	comparison, ok := node.(*hclsyntax.BinaryOpExpr)
	if !ok || comparison.Op != hclsyntax.OpEqual {
		return "", cty.NilVal
	}
	references := comparison.LHS.Variables()
	if len(references) != 1 || len(references[0]) != 3 {
		return "", cty.NilVal
	}

	v, _ = comparison.RHS.Value(nil) // what is no constant stays unknown
	if _, isText := AsString(v); !isText || shape.StepName(references[0], 1) != contract.ClusterOutputs {
		return "", cty.NilVal
	}
	return shape.StepName(references[0], 2), v
}

func (e export) value() cty.Value {
	return objectWithOtherAttributesUnknown(map[string]cty.Value{exportKey: cty.CapsuleVal(exportType, &e)})
}

func exportOf(v cty.Value) *export {
	if !v.Type().IsObjectType() || !v.Type().HasAttribute(exportKey) {
		return nil
	}
	e, _ := v.GetAttr(exportKey).EncapsulatedValue().(*export)
	return e
}

// child returns an attribute or element of the export, guessing its meaning from the key: a number or a
// zone's name selects the entry of a zone.
func (e *export) child(key cty.Value) cty.Value {
	name, isText := AsString(key)
	if !isText {
		if n, known := AsInt(key); known && n >= 0 {
			return e.entry(e.zones[n%len(e.zones)])
		}
		return cty.DynamicVal
	}

	demanded, isDemanded := e.requiredValues[name]
	switch {
	case isDemanded && e.role == allExports:
		return demanded
	case slices.Contains(e.zones, name):
		return e.entry(name)
	case name == "region" && e.region != "":
		return cty.StringVal(e.region)
	case e.zone != "" && zoneName.MatchString(name), e.role == zoneEntry && name == "name":
		return cty.StringVal(e.zone)
	}
	return export{cluster: e.cluster, name: name, zone: e.zone}.value()
}

// entry returns the element of a collection for a zone. In a list of zones, that is the zone itself.
func (e *export) entry(zone string) cty.Value {
	entry := export{cluster: e.cluster, zone: cmp.Or(e.zone, zone)}
	if zoneListName.MatchString(e.name) {
		entry.role = zoneEntry
	}
	return entry.value()
}

func (e *export) perZone() bool { return e.zone == "" && perZoneName.MatchString(e.name) }

func (e *export) asList() cty.Value {
	if e.role == allExports || e.zone != "" {
		return cty.DynamicVal
	}
	return cty.TupleVal(lists.Map(e.zones, e.entry))
}

// asMap is unknown unless the keys are zones, because a module may look any key up.
func (e *export) asMap() cty.Value {
	if !e.perZone() {
		return cty.DynamicVal
	}
	entries := map[string]cty.Value{}
	for _, zone := range e.zones {
		entries[zone] = e.entry(zone)
	}
	return cty.ObjectVal(entries)
}

func (e *export) asText() cty.Value {
	if e.role == zoneEntry {
		return cty.StringVal(e.zone)
	}
	return cty.StringVal(UnknownMark)
}

// forIterationByValue prepares a collection for a loop that does not use its keys.
func forIterationByValue(v cty.Value) cty.Value {
	if e := exportOf(v); e != nil {
		return e.asList()
	}
	return unknownUnlessKeysKnown(v)
}

func forIterationByKey(v cty.Value) cty.Value {
	if e := exportOf(v); e != nil {
		return e.asMap()
	}
	return unknownUnlessKeysKnown(v)
}

// withoutExports replaces the exports in v by unknown values.
func withoutExports(v cty.Value) cty.Value {
	if !isKnownNonNull(v) || !holdsExport(v.Type()) {
		return v
	}
	if e := exportOf(v); e != nil {
		if e.role == zoneEntry {
			return e.asText()
		}
		return cty.DynamicVal
	}

	if v.Type().IsTupleType() {
		return cty.TupleVal(lists.Map(v.AsValueSlice(), withoutExports))
	}
	fields := v.AsValueMap()
	for name, field := range fields {
		fields[name] = withoutExports(field)
	}
	return cty.ObjectVal(fields)
}

func holdsExport(t cty.Type) bool {
	if t.IsTupleType() {
		return slices.ContainsFunc(t.TupleElementTypes(), holdsExport)
	}
	if !t.IsObjectType() {
		return false
	}
	for name, field := range t.AttributeTypes() {
		if name == exportKey || holdsExport(field) {
			return true
		}
	}
	return false
}

// exportFunction evaluates the calls on an export whose result does not depend on its type.
func (s *scope) exportFunction(name string, args []cty.Value) (v cty.Value, handled bool) {
	if text, _ := AsString(args[0]); name == "jsondecode" && text == exportsJSON {
		return s.run.readInput(contract.ClusterOutputs), true
	}
	e := exportOf(args[0])
	if e == nil {
		return cty.NilVal, false
	}

	switch name {
	case "coalesce", "tolist", "tomap", "sensitive", "nonsensitive":
		return args[0], true
	case "lookup":
		if len(args) > 1 {
			return e.child(PartialToUnknown(args[1])), true
		}
	}

	// Modules use these functions to test whether the cluster exports anything.
	if e.role == allExports {
		switch name {
		case "jsonencode":
			return cty.StringVal(exportsJSON), true
		case "keys":
			return StringList(UnknownMark), true
		case "length":
			return cty.NumberIntVal(1), true
		}
	}
	return cty.NilVal, false
}

// exportsAsArgument converts an export to the type that a function expects as its nth argument.
func exportsAsArgument(function string, n int, v cty.Value) cty.Value {
	if e := exportOf(v); e != nil {
		v = e.argumentOf(function, n)
	}
	switch function {
	case "concat", "coalescelist", "element", "slice", "one", "length", "keys", "values", "merge", "lookup":
		return v // These functions do not look into the elements.
	}
	return withoutExports(v)
}

// argumentOf converts the export to a text, map or list, whichever the function takes as its nth
// argument.
func (e *export) argumentOf(function string, n int) cty.Value {
	switch function {
	case "tostring", "lower", "upper", "trimspace", "format":
		return e.asText()
	case "keys", "values":
		return e.asMap()
	case "concat", "coalescelist", "setunion", "setsubtract", "setintersection":
		if e.perZone() {
			return e.asList()
		}
	case "sort", "distinct", "toset", "compact", "length", "element", "slice", "contains":
		if e.perZone() && n == 0 {
			return e.asList()
		}
	case "merge":
		if strings.HasSuffix(e.name, "labels") || strings.HasSuffix(e.name, "tags") {
			return cty.EmptyObjectVal
		}
	}
	return withoutExports(e.value())
}
