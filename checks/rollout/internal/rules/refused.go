package rules

import (
	"regexp"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/internal/compare"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/internal/sample"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// RefusedID is the id of the rule that reports what admission says.
const RefusedID = "admission/refused"

// refused reports what admission says.
var refused = Rule{Meta: model.Meta{
	ID: RefusedID, Severity: model.Error,
	Title:  "Admission refuses the object",
	Why:    "The schema of the CRD or an admission webhook rejects the object, so its change is not applied.",
	Fix:    "Correct the field that the message names.",
	Source: "the webhooks of Cluster API " + compare.ClusterAPI + ", run on the object; the CRDs; the sources of the providers",
	Fails:  sample.Update([]string{sample.Plane{Replicas: 4}.YAML()}, []string{sample.Plane{}.YAML()}),
	Passes: sample.Update([]string{sample.Plane{Replicas: 5}.YAML()}, []string{sample.Plane{}.YAML()}),
}, Check: func(change *compare.Change, out *model.Sink) {
	for _, r := range slices.Concat(change.Refusals(), change.RefusedDeletions()) {
		out.Report(refusalFinding(r))
	}
}}

func refusalFinding(r compare.Refusal) model.Finding {
	v := nearest(r.Object, r.Field)
	text := r.Message
	if r.Field != "" {
		text = r.Field + ": " + text
	}
	return model.Finding{Message: text, Object: r.Object.Ref(), Field: v.Path(), Position: r.Object.At(v)}
}

// index is how the webhooks write an item of a list: [md-0].
var index = regexp.MustCompile(`\[([^\]"]+)\]`)

// nearest is the value at a path as admission writes it, or the deepest one above
// it that the manifest has. Some webhooks leave steps out, and other API versions have
// other ones: then it is the only field of that name.
func nearest(o *model.Object, path string) model.Value {
	if v := o.Follow(path); v.Present() {
		return v
	}

	v := o.Value
	steps := strings.Split(index.ReplaceAllString(path, ".[$1]"), ".")
	for i, step := range steps {
		if key := v.Get(strings.Join(steps[i:], ".")); key.Present() {
			return key // also the key of an annotation, which has dots
		}

		next := v.Get(step)
		if name, item := strings.CutPrefix(step, "["); item {
			next = compare.NamedItem(v, strings.TrimSuffix(name, "]"))
		} else if step == "class" && !next.Present() {
			next = v.Get("classRef")
		}

		if !next.Present() {
			if all := fields(v, steps[len(steps)-1]); len(all) == 1 {
				return all[0]
			}
			break
		}
		v = next
	}
	return v
}

// fields are all of a name, however deep.
func fields(v model.Value, name string) []model.Value {
	var out []model.Value
	for key, field := range v.Fields() {
		if key == name {
			out = append(out, field)
		}
		out = append(out, fields(field, name)...)
	}

	for _, item := range v.Items() {
		out = append(out, fields(item, name)...)
	}
	return out
}
