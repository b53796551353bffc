package trial

import (
	"cmp"
	"reflect"
	"regexp"
	"slices"

	"github.com/zclconf/go-cty/cty"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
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

// export is a lazy stand-in for captf_cluster_outputs, or for any value inside it. Reading an attribute
// yields another export. Only its use turns it into a list, a map or a string. For example:
//
//	var.captf_cluster_outputs                                role: allExports
//	var.captf_cluster_outputs.private                        name: "private"
//	var.captf_cluster_outputs.private[0]                     zone: the first zone
//	var.captf_cluster_outputs.private[0].availability_zone   the name of that zone, as a string
type export struct {
	cluster *cluster
	// name is the attribute that holds it. It is empty for the root and for an entry of a collection.
	name string
	// zone is set inside the entry of a collection for that zone.
	zone string
	role exportRole
}

type exportRole int

const (
	// nestedExport is any value that has neither of the other roles.
	nestedExport exportRole = iota
	// allExports is captf_cluster_outputs itself.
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

// exportKey is the attribute under which a cty object holds an export. It is a private-use character,
// so that no module reads it.
const exportKey = "\ue004"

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

// value wraps the export, so that it can pass through HCL's evaluation. exportOf unwraps it, and returns
// nil for any other value.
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
			return e.entry(e.cluster.zones[n%len(e.cluster.zones)])
		}
		return cty.DynamicVal
	}

	required, isRequired := e.cluster.requiredValues[name]
	switch {
	case isRequired && e.role == allExports:
		return required
	case slices.Contains(e.cluster.zones, name):
		return e.entry(name)
	case name == "region" && e.cluster.region != "":
		return cty.StringVal(e.cluster.region)
	case e.holdsZoneNameIn(name):
		return cty.StringVal(e.zone)
	}
	return export{cluster: e.cluster, name: name, zone: e.zone, role: nestedExport}.value()
}

func (e *export) holdsZoneNameIn(attribute string) bool {
	if e.role == zoneEntry && attribute == "name" {
		return true
	}
	return e.zone != "" && zoneName.MatchString(attribute)
}

// entry returns the element of a collection for a zone. In a list of zones, that is the zone itself.
func (e *export) entry(zone string) cty.Value {
	entry := export{cluster: e.cluster, zone: cmp.Or(e.zone, zone)} // A collection inside one zone's entry stays in that zone.
	if zoneListName.MatchString(e.name) {
		entry.role = zoneEntry
	}
	return entry.value()
}

func (e *export) hasEntryPerZone() bool { return e.zone == "" && perZoneName.MatchString(e.name) }

// asList has one entry for each zone. It is unknown for the root, and inside the entry of one zone.
func (e *export) asList() cty.Value {
	if e.role == allExports || e.zone != "" {
		return cty.DynamicVal
	}
	return cty.TupleVal(lists.Map(e.cluster.zones, e.entry))
}

// asMap has one entry for each zone, if the name suggests that, as subnets_by_zone does. Any other map is
// unknown: with invented keys, the module's lookup of a real key would fail.
func (e *export) asMap() cty.Value {
	if !e.hasEntryPerZone() {
		return cty.DynamicVal
	}
	entries := map[string]cty.Value{}
	for _, zone := range e.cluster.zones {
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

// exportsToUnknown replaces the stand-ins for captf_cluster_outputs in v by ordinary values. Those are
// unknown, except for the name of a zone.
func exportsToUnknown(v cty.Value) cty.Value {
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
		return cty.TupleVal(lists.Map(v.AsValueSlice(), exportsToUnknown))
	}
	fields := v.AsValueMap()
	for name, field := range fields {
		fields[name] = exportsToUnknown(field)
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
