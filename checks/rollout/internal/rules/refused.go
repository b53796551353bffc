package rules

import (
	"regexp"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/internal/compare"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/internal/sample"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// RefusedID is the id of the rule that reports admission's refusals.
const RefusedID = "admission/refused"

var refused = Rule{Meta: model.Meta{
	ID: RefusedID, Severity: model.Error, Assumes: model.AssumesTables, RefusedBy: model.RefusedByAdmission, IfStanding: model.WarnsUnlessAffected,
	Title: "The API server would refuse the object",
	Why: "The schema of the CRD or an admission webhook rejects the object, so its change is not applied. " +
		"Without --server-dry-run, `check` validates only the objects that your change adds or edits, and may report a required field that a provider's webhook would fill in. " +
		"It skips placeholders such as `${NAME}` and `<path:...>`, values that SOPS encrypts, and the CRD's validation rules that cover such values. " +
		"If an object moves to another API version, `check` also skips the rules that compare a field with its old value. " +
		"A required field is not missing if the base lacks it too, or if another field manager owns it. " +
		"The built-in schemas omit the limits on size in `v1beta1`, and some of HyperShift's validation rules.",
	Fix:    "Give the refused field a valid value. If the field is immutable, restore it, and put the new value into a template or pool with a new name.",
	Source: "the webhooks of Cluster API " + compare.ClusterAPI + ", run on the object; the CRDs; the sources of the providers",
	Fails:  sample.Update([]string{sample.ControlPlane{Replicas: 4}.YAML()}, []string{sample.ControlPlane{}.YAML()}),
	Passes: sample.Update([]string{sample.ControlPlane{Replicas: 5}.YAML()}, []string{sample.ControlPlane{}.YAML()}),
}, Check: func(change *compare.Change, out *model.Sink) {
	for _, r := range change.Refusals() {
		out.Report(withAdvice(refusalFinding(r), refusalAdvice(change, r)))
	}
	for _, r := range change.RefusedDeletions() {
		out.Report(withAdvice(refusalFinding(r), "keep "+r.Object.Kind+" "+r.Object.Name+", and remove it in a later change, once no Cluster uses it"))
	}
}}

func refusalFinding(r compare.Refusal) model.Finding {
	v := nearestField(r.Object, r.Field)
	text := r.Message
	if r.Field != "" {
		text = r.Field + ": " + text
	}
	return model.Finding{Message: text, Object: r.Object.Ref(), Field: v.Path(), Position: r.Object.At(v)}
}

// listItemKey matches a list item in a webhook's field path, such as [md-0].
var listItemKey = regexp.MustCompile(`\[([^\]"]+)\]`)

// nearestField finds the value in a manifest for a webhook's field path. Such a path may skip levels or
// belong to another API version. If the path does not exist, the result is the only field with the
// path's last name, or else the deepest parent that exists.
func nearestField(o *model.Object, path string) model.Value {
	if v := o.Follow(path); v.Present() {
		return v
	}

	v := o.Value
	steps := strings.Split(listItemKey.ReplaceAllString(path, ".[$1]"), ".")
	for i, step := range steps {
		if key := v.Get(strings.Join(steps[i:], ".")); key.Present() {
			return key // the rest of the path may be one key with dots, as in an annotation
		}

		next := v.Get(step)
		if name, isItem := strings.CutPrefix(step, "["); isItem {
			next = compare.NamedItem(v, strings.TrimSuffix(name, "]"))
		} else if step == "class" && !next.Present() {
			next = v.Get("classRef") // the field's name in v1beta2
		}

		if !next.Present() {
			if all := fieldsNamed(v, steps[len(steps)-1]); len(all) == 1 {
				return all[0]
			}
			break
		}
		v = next
	}
	return v
}

// fieldsNamed returns all fields with a name, at any depth.
func fieldsNamed(v model.Value, name string) []model.Value {
	var out []model.Value
	for key, field := range v.Walk() {
		if key == name {
			out = append(out, field)
		}
	}
	return out
}
