package render

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// A unit is rendered with one reading of its definition and values, but the tool that applies those may have the
// other (model.Dispute). If kubectl applies this HelmRelease, its pools roll, although both revisions render alike:
//
//	values:
//	  version: v1.33.0
//	  <<: {version: v1.33.1}    ->    <<: {version: v1.33.2}

// DisputedEdits lists the fields of a unit's definition, ConfigMaps and Secrets whose edit its output may not show.
func DisputedEdits(base, head *Unit) []string {
	if base.node == nil || head.node == nil || !base.node.isDefined() || !head.node.isDefined() {
		return nil
	}
	g := head.node.Graph
	fields := g.disputedEdits(providedObject{Object: base.node.definition, provider: base.node.parent}, providedObject{Object: head.node.definition, provider: head.node.parent})
	for _, now := range head.node.lookups {
		for _, was := range base.node.lookups {
			if was.ref == now.ref && len(was.found) > 0 && len(now.found) > 0 {
				fields = append(fields, g.disputedEdits(was.found[0], now.found[0])...)
			}
		}
	}
	return lists.SortedUnique(fields)
}

func (g *Graph) disputedEdits(before, after providedObject) []string {
	return lists.FilterMap(slices.Concat(model.Disputes(before.Object.Object), model.Disputes(after.Object.Object)), func(d model.Dispute) (string, bool) {
		was, now := g.readingsAt(before, d.Keys), g.readingsAt(after, d.Keys)
		isUnseen := func(old, current string) bool {
			if d.IsFinalNewline() {
				return old != current && was.rendered == now.rendered
			}
			return old != current && (old != was.rendered || current != now.rendered)
		}
		return strings.Join(d.Keys, ".") + " of " + after.Kind + " " + after.Name, isUnseen(was.kustomize, now.kustomize) || isUnseen(was.kubectl, now.kubectl)
	})
}

// readings are the values that a field has in the plugin's output, and in the cluster if either tool applies it.
type readings struct{ rendered, kustomize, kubectl string }

func (g *Graph) readingsAt(o providedObject, keys []string) readings {
	valueIn := func(reading *model.Object) string {
		v := manifest.ValueAt(reading.Value, keys)
		if isValuesText := keys[len(keys)-1] == "values" || isConfigMapOrSecret(o.Reference()); isValuesText && v.Text() != "" {
			return g.valuesDigest(v.Text())
		}
		return manifest.Canonical(v)
	}
	object := o.Object.Object
	r := readings{valueIn(object), valueIn(manifest.AsKustomizeReads(object)), valueIn(manifest.AsKubectlReads(object))}
	if slices.Contains(keys, "valuesObject") { // An Application's values are rendered with their final newline.
		r.rendered = r.kubectl
	}
	for n := o.provider; n != nil; n = n.parent {
		if n.id.Kind == manifest.Application.Kind { // Argo CD is known to apply the object.
			r.kustomize = r.kubectl
		}
	}
	return r
}
