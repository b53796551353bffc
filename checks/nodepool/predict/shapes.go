package predict

import (
	"fmt"
	"maps"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/tree"
)

// shape is a minimal schema for a field in the manifests that the operator decodes. The zero shape
// accepts any value.
type shape struct {
	name string
	// fields are the known keys of a mapping. element is the shape of every item of a list or value of
	// a map.
	fields  shapes
	element *shape
}

type shapes map[string]shape

var (
	aString   = shape{name: "a string"}
	aBoolean  = shape{name: "a boolean"}
	anInteger = shape{name: "an integer"}
	aMapping  = shape{name: "a mapping"}
	aList     = shape{name: "a list"}

	labelsShape   = shape{name: aMapping.name, element: &aString}
	selectorShape = mappingOf(shapes{"matchLabels": labelsShape, "matchExpressions": listOf(aMapping)})
	metadataShape = mappingOf(shapes{"name": aString, "namespace": aString, "labels": labelsShape, "annotations": labelsShape})
	mirrorsShape  = listOf(mappingOf(shapes{"source": aString, "mirrors": listOf(aString), "mirrorSourcePolicy": aString}))
)

func listOf(item shape) shape { return shape{name: aList.name, element: &item} }

func mappingOf(fields shapes) shape { return shape{name: aMapping.name, fields: fields} }

// manifestType is a kind that spec.config or spec.tuningConfig accepts.
type manifestType struct {
	apiVersions []string
	spec        shape
}

var machineConfigAPI = []string{"machineconfiguration.openshift.io/v1"}

var manifestTypes = map[string]manifestType{
	"MachineConfig": {machineConfigAPI, mappingOf(shapes{
		"baseOSExtensionsContainerImage": aString,
		"config":                         {},
		"extensions":                     listOf(aString),
		"fips":                           aBoolean,
		"kernelArguments":                listOf(aString),
		"kernelType":                     aString,
		"osImageURL":                     aString,
	})},
	"KubeletConfig": {machineConfigAPI, mappingOf(shapes{
		"autoSizingReserved":        aBoolean,
		"kubeletConfig":             {},
		"logLevel":                  anInteger,
		"machineConfigPoolSelector": selectorShape,
		"tlsSecurityProfile":        aMapping,
	})},
	"ContainerRuntimeConfig": {machineConfigAPI, mappingOf(shapes{
		"containerRuntimeConfig":    mappingOf(shapes{"pidsLimit": anInteger, "logLevel": aString, "defaultRuntime": aString}),
		"machineConfigPoolSelector": selectorShape,
	})},
	"ImageContentSourcePolicy": {[]string{"operator.openshift.io/v1alpha1"}, mappingOf(shapes{
		"repositoryDigestMirrors": mirrorsShape,
	})},
	"ImageDigestMirrorSet": {[]string{"config.openshift.io/v1"}, mappingOf(shapes{
		"imageDigestMirrors": mirrorsShape,
	})},
	"ClusterImagePolicy": {[]string{"config.openshift.io/v1", "config.openshift.io/v1alpha1"}, mappingOf(shapes{
		"policy": aMapping,
		"scopes": listOf(aString),
	})},
	"Tuned": {[]string{"tuned.openshift.io/v1"}, mappingOf(shapes{
		"managementState": aString,
		"profile":         listOf(mappingOf(shapes{"name": aString, "data": aString})),
		"recommend": listOf(mappingOf(shapes{
			"machineConfigLabels": labelsShape,
			"match":               listOf(mappingOf(shapes{"label": aString, "value": aString, "type": aString, "match": aList})),
			"operand":             aMapping,
			"priority":            anInteger,
			"profile":             aString,
		})),
	})},
	"PerformanceProfile": {[]string{"performance.openshift.io/v2"}, mappingOf(shapes{
		"additionalKernelArgs":            listOf(aString),
		"cpu":                             mappingOf(shapes{"reserved": aString, "isolated": aString, "offlined": aString, "shared": aString, "balanceIsolated": aBoolean}),
		"globallyDisableIrqLoadBalancing": aBoolean,
		"hardwareTuning":                  aMapping,
		"hugepages":                       aMapping,
		"kernelPageSize":                  aString,
		"machineConfigLabel":              labelsShape,
		"machineConfigPoolSelector":       labelsShape,
		"net":                             aMapping,
		"nodeSelector":                    labelsShape,
		"numa":                            aMapping,
		"realTimeKernel":                  aMapping,
		"workloadHints":                   aMapping,
	})},
}

// describeMismatch describes the first field of value that does not fit the shape, or returns "". Unknown
// fields count only if strict is true.
func (s shape) describeMismatch(path string, value any, strict bool) string {
	actual := typeName(value)
	if actual == "" || s.name == "" {
		return ""
	}
	if actual != s.name {
		return path + " must be " + s.name + ", not " + actual
	}

	if items, isList := value.([]any); isList && s.element != nil {
		for i, item := range items {
			if problem := s.element.describeMismatch(fmt.Sprintf("%s[%d]", path, i), item, strict); problem != "" {
				return problem
			}
		}
	}

	fields, _ := value.(map[string]any)
	for _, key := range slices.Sorted(maps.Keys(fields)) {
		field, known := s.field(key)
		if strict && !known {
			return tree.Join(path, key) + " is not a known field"
		}
		if problem := field.describeMismatch(tree.Join(path, key), fields[key], strict); problem != "" {
			return problem
		}
	}
	return ""
}

func (s shape) field(key string) (field shape, known bool) {
	switch {
	case s.element != nil:
		return *s.element, true
	case s.fields == nil, poolspec.IsUnknownText(key):
		return shape{}, true
	}

	field, known = s.fields[key]
	return field, known
}

// typeName is "" for null and for a value that is filled in later, which fit every shape.
func typeName(value any) string {
	switch v := value.(type) {
	case string:
		if poolspec.IsUnknownText(v) {
			return ""
		}
		return aString.name
	case bool:
		return aBoolean.name
	case int64:
		return anInteger.name
	case float64:
		return "a decimal number"
	case []any:
		return aList.name
	case map[string]any:
		return aMapping.name
	}
	return ""
}
