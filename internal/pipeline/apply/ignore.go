package apply

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"github.com/go-openapi/jsonpointer"
	"go.yaml.in/yaml/v3"
	"k8s.io/apimachinery/pkg/labels"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/argoignore"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// plainJQ matches the jq expressions that are only a path. Other expressions are not evaluated, so
// their fields count as changed.
var plainJQ = regexp.MustCompile(`^(\.\w+|\[\d+\])+$`)

// ignoredFields lists the fields whose live values Flux or Argo CD keeps because of an ignore rule.
func ignoredFields(m target.DeliveredObject) [][]string {
	var fields [][]string
	switch {
	case deliveredBy(m, manifest.Kustomization):
		for _, rule := range m.Unit.Definition.Find("spec", "ignore").Items() {
			if fluxSelects(rule.Find("target"), m.Object.Object) {
				fields = append(fields, lists.Map(manifest.StringItems(rule.Find("paths")), splitJSONPointer)...)
			}
		}
	case deliveredBy(m, manifest.Application) && syncOption(m.Unit, objectWithoutOverrides(), "RespectIgnoreDifferences") == "true":
		for _, entry := range m.Unit.Definition.Find("spec", "ignoreDifferences").Items() {
			if rule := argoignore.Read(entry); rule.Selects(m.Object.Reference()) {
				fields = append(fields, lists.Map(rule.JSONPointers, splitJSONPointer)...)
				fields = append(fields, lists.Map(lists.Filter(rule.JQPathExpressions, plainJQ.MatchString), manifest.SplitPath)...)
			}
		}
	}
	return fields
}

// fieldsIgnoredInTime returns the ignored fields whose rule is sure to be in the cluster before the edit arrives.
// Suppose that one commit changes the replicas of a pool, and adds an ignoreDifferences rule for them. The
// Application may sync the pool before its parent has delivered the rule, so the rule does not protect the field.
//
// This matters only if the base is a cluster. Between two revisions, the state with the old Application and the new
// files is rendered and compared by itself.
func (options Options) fieldsIgnoredInTime(head target.DeliveredObject) [][]string {
	base := head.Unit.OtherSide
	if !options.outdatedInCluster[base] {
		return ignoredFields(head)
	}
	inCluster := ignoredFields(target.DeliveredObject{Object: head.Object, Unit: base})
	return lists.Filter(ignoredFields(head), func(field []string) bool {
		return slices.ContainsFunc(inCluster, func(outer []string) bool { return len(outer) <= len(field) && slices.Equal(outer, field[:len(outer)]) })
	})
}

func findOutdatedInCluster(base []*target.Unit) map[*target.Unit]bool {
	order := NewSyncOrder(base)
	outdated := map[*target.Unit]bool{}
	for _, u := range base {
		if u.FromCluster && hasController(u) && u.Definition.Find("spec").Exists() && !SyncsOnlyOnRequest(u) {
			outdated[u] = order.MaySyncWithOldDefinition(u)
		}
	}
	return outdated
}

func splitJSONPointer(text string) []string {
	return lists.Map(strings.Split(strings.TrimPrefix(text, "/"), "/"), jsonpointer.Unescape)
}

func fluxSelects(selector model.Value, o *model.Object) bool {
	for field, value := range map[string]string{"group": o.Group(), "version": o.Version(), "kind": o.Kind, "name": o.Name, "namespace": o.Namespace} {
		if matches, _ := regexp.MatchString("^(?:"+cmp.Or(selector.Find(field).Text(), ".*")+")$", value); !matches {
			return false
		}
	}
	for field, from := range map[string]string{"labelSelector": "labels", "annotationSelector": "annotations"} {
		set := labels.Set(o.Find("metadata", from).TextMap())
		if parsed, err := labels.Parse(selector.Find(field).Text()); err != nil || !parsed.Matches(set) {
			return false
		}
	}
	return true
}

// withOldValues returns o with the given fields taken from old. Fields that old lacks stay as they are.
func withOldValues(o, old *model.Object, fields [][]string) *model.Object {
	fields = lists.Filter(fields, func(field []string) bool { return len(field) > 0 && manifest.ValueAt(old.Value, field).Present() })
	if len(fields) == 0 {
		return o
	}
	return model.EditedCopy(o, func(root *yaml.Node) {
		for _, field := range fields {
			manifest.SetAt(root, field, manifest.ValueAt(old.Value, field).Node())
		}
	})
}
