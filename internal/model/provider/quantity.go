package provider

import (
	"reflect"
	"regexp"
	"strconv"

	"k8s.io/apimachinery/pkg/api/resource"
)

// ComparedQuantities lists quantities that the server stores as they are written, by how the validating
// webhook compares them. Even if that accepts another spelling, Cluster API sees an edit, and rotates the
// template of a ClusterClass.
type ComparedQuantities struct {
	// ByValue are compared with equality.Semantic, for which all spellings of a value are equal.
	ByValue []string `json:"byValue"`
	// AsDecoded are compared with reflect.DeepEqual. The parser keeps the text of some quantities only, so
	// 8192Mi equals 8Gi, but 4096Mi differs from 4Gi.
	AsDecoded []string `json:"asDecoded"`
}

// areEqual reports whether the webhook takes both sides of a difference for the same quantity.
func (q ComparedQuantities) areEqual(d difference) bool {
	from, fromIsQuantity := parseQuantity(d.from)
	to, toIsQuantity := parseQuantity(d.to)
	switch {
	case !fromIsQuantity || !toIsQuantity:
		return false
	case d.path.isOneOf(q.ByValue):
		return from.Equal(to)
	}
	return d.path.isOneOf(q.AsDecoded) && reflect.DeepEqual(from, to)
}

// withCanonicalQuantities rewrites the quantities of a normalized spec in place, and returns the spec.
func (k *Kind) withCanonicalQuantities(spec Object) Object {
	for _, field := range k.Quantities {
		updateField(spec, splitField(field), canonicalQuantity)
	}
	return spec
}

// canonicalQuantity gives all spellings of a quantity the same text. It leaves other values alone.
func canonicalQuantity(v any) any {
	quantity, isQuantity := parseQuantity(v)
	if !isQuantity {
		return v
	}
	return resource.NewDecimalQuantity(*quantity.AsDec(), resource.DecimalSI).String()
}

// parseQuantity reads a quantity that is written as text or as a number.
func parseQuantity(v any) (resource.Quantity, bool) {
	text, _ := v.(string)
	if number, isNumber := v.(float64); isNumber {
		text = strconv.FormatFloat(number, 'f', -1, 64)
	}
	if !plausibleQuantity.MatchString(text) {
		return resource.Quantity{}, false
	}
	quantity, err := resource.ParseQuantity(text)
	return quantity, err == nil
}

// plausibleQuantity excludes exponents such as 1e999999999, whose value would take minutes to compute.
var plausibleQuantity = regexp.MustCompile(`^[+-]?[0-9.]{1,40}([a-zA-Z]{1,2}|[eE][+-]?[0-9]{1,2})?$`)
