package suppress

import (
	"regexp"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Reports spell out entries for users to copy. Such an entry has only a rule, an object without labels, a subject,
// actions and a reason, which is plain words.

// HasPlainNames reports whether the entry can be spelled out. An object inside a script or template may have any
// text as its name, such as a wildcard that would select other objects too.
func (i Ignore) HasPlainNames() bool {
	isOdd := func(text string) bool { return text != "" && !plainName.MatchString(text) }
	return !slices.ContainsFunc([]string{i.Object.Kind, i.Object.Namespace, i.Object.Name, i.Subject}, isOdd)
}

var plainName = regexp.MustCompile(`^\w[\w./-]*$`)

// Inline spells out the entry for use within a sentence, as in "{rule: pin/skew, object: {kind: Cluster}, reason: agreed}".
func (i Ignore) Inline() string { return "{" + strings.Join(i.fields(), ", ") + "}" }

// Lines spells out the entry as an item of the list in the settings file.
func (i Ignore) Lines() []string {
	return strings.Split("- "+strings.Join(i.fields(), "\n  "), "\n")
}

func (i Ignore) fields() []string {
	var selector []string
	if i.Object.Kind != "" {
		selector = append(selector, "kind: "+i.Object.Kind)
	}
	// Without quotes, YAML would read a name such as 007 or no as another type.
	if i.Object.Namespace != "" {
		selector = append(selector, "namespace: '"+i.Object.Namespace+"'")
	}
	if i.Object.Name != "" {
		selector = append(selector, "name: '"+i.Object.Name+"'")
	}

	fields := []string{"rule: " + i.Rule}
	if len(selector) > 0 {
		fields = append(fields, "object: {"+strings.Join(selector, ", ")+"}")
	}
	if i.Subject != "" {
		fields = append(fields, "subject: "+i.Subject)
	}
	if i.IsPermission() {
		words := lists.Map(i.Actions, func(action model.Action) string { return string(action) })
		fields = append(fields, "actions: ["+strings.Join(words, ", ")+"]")
	}
	return append(fields, "reason: "+i.Reason)
}
