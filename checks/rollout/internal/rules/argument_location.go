package rules

import (
	"regexp"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/internal/compare"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/provider"
)

// locateArgument finds the object and value that set a flag or feature gate. The object is nil if a
// patch builds the name.
func locateArgument(p compare.Pool, c argumentConflict) (*model.Object, model.Value) {
	// The name must be a whole word, so max-pods matches --max-pods=110 and max_pods, but not max-pods-x.
	name := regexp.MustCompile(`(^|[^\w-])-{0,2}` + strings.ReplaceAll(regexp.QuoteMeta(c.Name), "-", "[-_]") + `($|[^\w-])`)
	if !p.InTopology() {
		o := p.After().Bootstrap.Manifest
		field := o.Follow(provider.SpecOf(o.Kind) + "." + c.Field)
		if at := findMention(field, name); at.Present() {
			return o, at
		}
		return o, field // the field implies the flag, or is encoded
	}

	// For a generated pool, search the class's template, then its patches, then the Cluster's topology.
	// Ignore list indexes, because patches may have moved the items.
	list, _, _ := strings.Cut(c.Field, "[")
	if template := p.BootstrapTemplate(); template != nil {
		if at := findMention(template.Follow("spec.template.spec."+list), name); at.Present() {
			return template, at
		}
	}

	for _, patch := range p.Class().Get("spec", "patches").Items() {
		for _, definition := range patch.Get("definitions").Items() {
			for _, op := range definition.Get("jsonPatches").Items() {
				if at := findMention(op, name); at.Present() && mayWrite(op, list) {
					return p.Class(), at
				}
			}
		}
	}

	if at := findMention(p.Object.Get("spec", "topology"), name); at.Present() {
		return p.Object, at
	}
	return nil, model.Value{}
}

// mayWrite reports whether a JSON patch reaches a field of a template.
func mayWrite(op model.Value, field string) bool {
	path := op.Get("path").Text()
	target := "/spec/template/spec/" + strings.ReplaceAll(field, ".", "/")
	overlaps := strings.HasPrefix(path, target) || strings.HasPrefix(target, path)
	return overlaps && op.Get("op").Text() != "remove"
}

// findMention returns the first field whose key or text matches name.
func findMention(v model.Value, name *regexp.Regexp) model.Value {
	if v.IsScalar() && name.MatchString(v.Text()) {
		return v
	}

	children := v.Items()
	for key, field := range v.Fields() {
		if name.MatchString(key) {
			return field
		}
		children = append(children, field)
	}

	for _, child := range children {
		if found := findMention(child, name); found.Present() {
			return found
		}
	}
	return model.Value{}
}
