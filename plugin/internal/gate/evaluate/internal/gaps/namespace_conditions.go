package gaps

import (
	"bytes"
	"regexp"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// A chart of an ApplicationSet is rendered with a placeholder for each parameter of the generator. So both revisions
// render this Namespace, although an edit of the condition or of the value excluded takes it from some clusters:
//
//	{{ if ne .Values.region .Values.excluded }}     region is a label of the cluster
//	kind: Namespace

var (
	// untilNamespace matches a template up to its last Namespace, and so has every condition that can enclose one.
	untilNamespace = regexp.MustCompile(`(?sm)\A.*^kind: *["']?(Namespace|Project)\b`)
	// comparison matches a condition or assignment that reads two values. Rendering shows the effect of a single one.
	comparison = regexp.MustCompile(`\{\{-? *(?:else if|if|\$\w+ *:?=)[^}]*[.$]\w+[^}]*[ (][.$][^}]*`)
	valueKey   = regexp.MustCompile(`[.$]\w+`)
)

// editsNamespaceCondition reports whether the change edits a template that has a Namespace, or a value that such a
// template compares with another. It is false unless u is an ApplicationSet of the base.
func (f *finder) editsNamespaceCondition(u *target.Unit) bool {
	base, head := f.revisionsOfAppSet(u)
	if u != base {
		return false
	}
	var keys []string
	var oldValues, newValues []model.Value
	for _, name := range u.InputFiles {
		before, _ := u.Graph().Tree.ReadFile(name) // A file that cannot be read is no template.
		conditions := untilNamespace.Find(before)
		keys = append(keys, valueKey.FindAllString(strings.Join(comparison.FindAllString(string(conditions), -1), " "), -1)...)
		if file, isChanged := f.change.Files[name]; isChanged {
			_, after := file.Texts()
			if conditions != nil && bytes.Contains(slices.Concat(before, after), []byte("{{")) {
				return true
			}
			oldValues = append(oldValues, u.Graph().Parse("values.yaml", before, manifest.WithoutPositions).Other...)
			newValues = append(newValues, u.Graph().Parse("values.yaml", after, manifest.WithoutPositions).Other...)
		}
	}
	if head != nil {
		oldValues, newValues = append(oldValues, base.Definition.Find("spec")), append(newValues, head.Definition.Find("spec"))
	}
	return slices.ContainsFunc(lists.Distinct(keys), func(key string) bool {
		return !slices.Equal(valuesOfKey(key[1:], oldValues), valuesOfKey(key[1:], newValues))
	})
}

// valuesOfKey finds a key at any depth. It also returns the Helm parameters and the texts of values that name the key.
func valuesOfKey(key string, values []model.Value) (found []string) {
	for _, v := range values {
		isParameter := strings.HasSuffix("."+v.Find("name").Text(), "."+key)
		if isParameter || strings.Contains(v.Text(), key+":") {
			found = append(found, manifest.Canonical(v))
		}
		found = append(found, valuesOfKey(key, v.Items())...)
		for name, field := range v.Fields() {
			if name == key && !field.IsMap() {
				found = append(found, manifest.Canonical(field))
			}
			found = append(found, valuesOfKey(key, []model.Value{field})...)
		}
	}
	return found
}
