package helm

import (
	"crypto/sha256"
	"fmt"
	"io"
	"reflect"
	"slices"
	"strings"

	chart "helm.sh/helm/v4/pkg/chart/v2"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

// renderMode tells Cache.Render from Cache.RenderUntraced.
type renderMode int

const (
	withTracing renderMode = iota
	withoutTracing
)

// cacheKey covers every input of a render, except the answers of Release.Lookup and Release.Serves.
type cacheKey struct {
	chart                string
	release              [sha256.Size]byte
	mode                 renderMode
	hasLookup, hasServes bool
}

// cacheKeyOf finds the fields of a Release by reflection, so that a new one cannot be forgotten. If a field or
// a value has a type that writeValue does not list, there is no valid key.
func cacheKeyOf(c *Chart, release Release, mode renderMode) (_ cacheKey, isValid bool) {
	key := cacheKey{chart: c.identity(), mode: mode, hasLookup: release.Lookup != nil, hasServes: release.Serves != nil}
	release.Lookup, release.Serves = nil, nil
	sum := sha256.New()
	isValid = writeValue(sum, reflect.ValueOf(release))
	key.release = [sha256.Size]byte(sum.Sum(nil))
	return key, isValid
}

// digestOfFolders covers the paths of a chart and its dependencies, which the output and the errors name.
func (c *Chart) digestOfFolders(ch *chart.Chart) string {
	parts := []string{c.files[rawFile(ch, "Chart.yaml")].path}
	for _, sub := range ch.Dependencies() {
		parts = append(parts, c.digestOfFolders(sub))
	}
	return manifest.Hash(parts...)
}

// writeValue encodes a value with its types. JSON would not do, because a template can tell 1 from 1.0.
func writeValue(w io.Writer, v reflect.Value) (ok bool) {
	var parts []reflect.Value
	switch v.Kind() {
	case reflect.String, reflect.Bool, reflect.Int, reflect.Int64, reflect.Float64:
		fmt.Fprintf(w, "%s %#v;", v.Type(), v)
		return true
	case reflect.Func:
		return v.IsNil()
	case reflect.Interface:
		if !v.IsNil() {
			return writeValue(w, v.Elem())
		}
	case reflect.Struct:
		for i := range v.NumField() {
			parts = append(parts, v.Field(i))
		}
	case reflect.Slice:
		for i := range v.Len() {
			parts = append(parts, v.Index(i))
		}
	case reflect.Map:
		keys := v.MapKeys()
		slices.SortFunc(keys, func(a, b reflect.Value) int { return strings.Compare(a.String(), b.String()) })
		for _, key := range keys {
			parts = append(parts, key, v.MapIndex(key))
		}
	default:
		return false
	}

	fmt.Fprintf(w, "%s %t %d;", v.Type(), v.IsZero(), len(parts)) // IsZero tells nil from empty.
	for _, part := range parts {
		if !writeValue(w, part) {
			return false
		}
	}
	return true
}
