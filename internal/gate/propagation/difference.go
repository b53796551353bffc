package propagation

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/engine"
)

// pair is a live object with what the topology controller would apply to it.
type pair struct {
	live    *checks.Object
	desired engine.Object
}

// topologyEntry is the entry of the topology controller in managedFields.
func topologyEntry(o *checks.Object) checks.Value {
	for _, entry := range o.Get("metadata", "managedFields").Items() {
		if entry.Get("manager").Text() == "capi-topology" && entry.Get("operation").Text() == "Apply" {
			return entry
		}
	}
	return checks.Value{}
}

// comparable reports whether both sides and the record of the last apply have one API version.
func (p pair) comparable() bool {
	if p.live == nil || p.desired["apiVersion"] != p.live.APIVersion {
		return false
	}
	return topologyEntry(p.live).Get("apiVersion").Text() == p.live.APIVersion
}

// difference is the first field of the spec that a server-side apply would change: one that
// is wanted otherwise, or one that the controller owns and no longer wants.
func (p pair) difference(rename *strings.Replacer) string {
	owned := topologyEntry(p.live).Get("fieldsV1", "f:spec")
	return differ{rename}.field("spec", content(p.live)["spec"], p.desired["spec"], owned)
}

// ignored are labels and annotations, which replace no machines, and the references to
// templates, which are compared by their content.
var ignored = []string{"metadata", "selector", "configRef", "infrastructureRef"}

type differ struct{ rename *strings.Replacer }

// field compares one value. Below a map with entries in owned, fields of other managers
// and defaults are ignored. Anything else is replaced as a whole.
func (d differ) field(path string, live, desired any, owned checks.Value) string {
	have, haveMap := live.(engine.Object)
	want, wantMap := desired.(engine.Object)
	if !haveMap && !wantMap {
		if d.same(live, desired) {
			return ""
		}
		return path
	}
	keys := slices.Collect(maps.Keys(want))
	granular := false
	for key := range owned.Fields() {
		granular = true
		if name, ok := strings.CutPrefix(key, "f:"); ok {
			keys = append(keys, name)
		}
	}
	if owned.Present() && !granular && len(want) > 0 {
		keys = slices.AppendSeq(keys, maps.Keys(have))
	}
	slices.Sort(keys)
	for _, key := range slices.Compact(keys) {
		if slices.Contains(ignored, key) {
			continue
		}
		if found := d.field(path+"."+key, have[key], want[key], owned.Get("f:"+key)); found != "" {
			return found
		}
	}
	return ""
}

// same compares whole values. An empty value equals an absent one, which typed clients omit.
func (d differ) same(live, desired any) bool {
	switch have := live.(type) {
	case nil:
		return empty(desired)
	case engine.Object:
		want, _ := desired.(engine.Object)
		for _, key := range slices.AppendSeq(slices.Collect(maps.Keys(have)), maps.Keys(want)) {
			if !d.same(have[key], want[key]) {
				return false
			}
		}
		return true
	case []any:
		want, _ := desired.([]any)
		return slices.EqualFunc(have, want, d.same)
	}
	if desired == nil {
		return live == ""
	}
	have, want := fmt.Sprint(live), fmt.Sprint(desired)
	return have == want || d.rename.Replace(have) == want
}

func empty(v any) bool {
	switch v := v.(type) {
	case engine.Object:
		for _, field := range v {
			if !empty(field) {
				return false
			}
		}
		return true
	case []any:
		return len(v) == 0
	}
	return v == nil || v == ""
}
