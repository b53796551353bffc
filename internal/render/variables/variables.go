// Package variables substitutes placeholders such as ${NAME} in objects, as clusterctl or
// Flux would. It works value by value, so that positions stay and every field knows
// which variables it depends on.
package variables

import (
	"cmp"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/fluxcd/pkg/envsubst"
	"go.yaml.in/yaml/v3"
	kubeyaml "sigs.k8s.io/yaml"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/tree"
)

// Scope is what is known about the variables of an object.
type Scope struct {
	// Given are values from the command line or the settings.
	Given map[string]string
	// Flux are the values of a Kustomization's postBuild, nil if there is none.
	Flux map[string]string
	// Complete is true if all sources of Flux are known, so that defaults do apply.
	Complete bool
	// Assumed is true if it is not certain that the Kustomization delivers this object.
	Assumed bool
	// Secret, if set, reports whether the value of a variable came from a Secret.
	Secret func(name, value string) bool
}

// maxPlaceholders bounds the placeholders of one value, since their parser recurses.
const maxPlaceholders = 1000

const substituteKey = "kustomize.toolkit.fluxcd.io/substitute"

var (
	// simpleValue matches names, versions and numbers. Other text may be a script with variables
	// of its own, and is substituted only if some step is known to do that.
	simpleValue = regexp.MustCompile(`^([\w.:/+@-]|\$\{[^}\n]*\})*$`)
	// spacedPlaceholder matches "${ NAME }", which clusterctl accepts.
	spacedPlaceholder = regexp.MustCompile(`\$\{\s+(\w+)\s*\}|\$\{(\w+)\s+\}`)
	placeholder       = regexp.MustCompile(`\$\{(\w+)[^}]*\}`)
)

// Fill returns the object with values in place of its placeholders. Those without a value
// stay, except in names and replica counts, where they would only cause errors.
func (s Scope) Fill(o *model.Object) *model.Object {
	if !o.Mentions("$") || o.Repeated() || s.Flux == nil && (o.Kind == "Secret" || !o.Mentions("${")) {
		return o
	}
	if Disabled(o) {
		return o
	}
	root := o.Node()
	f := filler{Scope: s, object: o}
	f.walk(root, "", "")
	if !f.edited {
		return o
	}
	out := model.NewObject(root, o.Origin)
	out.APIVersion, out.Kind = cmp.Or(out.APIVersion, o.APIVersion), cmp.Or(out.Kind, o.Kind)
	out.Placeholders, out.Sources = f.found, o.Sources
	return out
}

// Disabled reports whether an object opts out of substitution.
func Disabled(o *model.Object) bool {
	label, _ := o.Label(substituteKey)
	annotation, _ := o.Annotation(substituteKey)
	return label == "disabled" || annotation == "disabled"
}

// lookUp returns a variable's value and where it came from. A value that Flux is known to substitute
// wins over the user's, which is the same in both revisions and would hide a change.
func (s Scope) lookUp(name string) (value string, use model.Use, ok bool) {
	given, isGiven := s.Given[name]
	value, ok = s.Flux[name]
	switch {
	case isGiven && ok && !s.Assumed && given != value:
		return value, model.FluxValueKept, true
	case isGiven:
		return given, model.ValueGiven, true
	case !ok && !s.Complete:
		use = model.DefaultUsed
	case s.Assumed:
		use = model.ValueAssumed
	}
	return value, use, ok
}

type filler struct {
	Scope
	object *model.Object
	found  []model.Placeholder
	edited bool
}

func (f *filler) walk(n *yaml.Node, field, key string) {
	switch n.Kind {
	case yaml.ScalarNode:
		f.fillScalar(n, field, key)
	case yaml.SequenceNode:
		for i, item := range n.Content {
			f.walk(item, field+"["+strconv.Itoa(i)+"]", key)
		}
	case yaml.MappingNode:
		kept := n.Content[:0]
		for i := 0; i+1 < len(n.Content); i += 2 {
			name, value := n.Content[i], n.Content[i+1]
			f.fillScalar(name, field, key)
			f.walk(value, tree.Join(field, name.Value), name.Value)
			if value.Kind != 0 { // fillScalar clears a replica count that has no value
				kept = append(kept, name, value)
			}
		}
		n.Content = kept
	}
}

func (f *filler) shouldSubstitute(text string) bool {
	if n := strings.Count(text, "$"); n == 0 || strings.Count(text, "${") > maxPlaceholders {
		return false
	}
	return f.Flux != nil || model.ContainsVariable(text) && (len(f.Given) > 0 || simpleValue.MatchString(text))
}

func (f *filler) fillScalar(n *yaml.Node, field, key string) {
	if !f.shouldSubstitute(n.Value) {
		return
	}
	template := spacedPlaceholder.ReplaceAllString(n.Value, "$${$1$2}")
	isPlainScalar := n.Style&(yaml.SingleQuotedStyle|yaml.DoubleQuotedStyle|yaml.LiteralStyle|yaml.FoldedStyle|yaml.TaggedStyle) == 0
	if f.Flux != nil {
		// Flux substitutes in serialized YAML, which has quotes only where it needs them.
		serialized, _ := kubeyaml.Marshal(map[string]string{"v": template}) // a string always can be
		template, isPlainScalar = strings.TrimPrefix(string(serialized), "v: "), true
	}
	use := model.Placeholder{Text: n.Value, Field: field, Position: f.object.Origin.At(n.Line, n.Column)}
	if len(f.object.Sources) > 0 {
		use.Position = f.object.At(f.object.Follow(field))
	}
	text, used, hasUnset, err := f.eval(template, use)
	if err != nil {
		return // no placeholder that anybody could fill in
	}
	withUnsetKept := *n
	switch {
	case hasUnset && key == "replicas":
		*n = yaml.Node{}
		markUnset(used, model.FieldDropped)
	case hasUnset && (slices.Contains([]string{"name", "namespace", "clusterName", "class"}, key) || strings.Contains(field, "abels")): // labels, matchLabels
		replace(n, placeholder.ReplaceAllStringFunc(text, func(s string) string { return model.NameForVariable(placeholder.FindStringSubmatch(s)[1]) }), isPlainScalar)
		markUnset(used, model.ReplacedByName)
	default:
		replace(n, text, isPlainScalar)
	}
	for i := range used {
		used[i].Default = n.Value
	}
	// This comes last, because stored approvals have a digest of the Default that is computed above.
	if hasUnset && f.isFilledAtBoot(field) {
		replace(&withUnsetKept, text, isPlainScalar)
		*n = withUnsetKept
		markUnset(used, model.LeftToMachine)
	}
	f.found = append(f.found, used...)
	f.edited = true
}

// isFilledAtBoot reports whether an unset variable in a field is meant for the machine. Flatcar templates
// run envsubst on kubeadm's configuration:
//
//	nodeRegistration:
//	  name: ${COREOS_EC2_HOSTNAME}
//
// Flux's substitution would leave no such variable in place.
func (f *filler) isFilledAtBoot(field string) bool {
	return f.Flux == nil && strings.Contains(field, ".nodeRegistration.")
}

// eval substitutes the variables that have a value or a default, and leaves the others as they are.
// envsubst stops at the first unset variable, so eval retries with that one mapped to itself.
func (f *filler) eval(template string, use model.Placeholder) (text string, used []model.Placeholder, hasUnset bool, err error) {
	for unset := map[string]bool{}; ; {
		used = nil
		text, err = envsubst.Eval(template, func(name string) (string, bool) {
			value, how, ok := f.lookUp(name)
			if unset[name] {
				value, how, ok = "${"+name+"}", model.Unsubstituted, true
			}
			use.Name, use.Use, use.Secret = name, how, f.Secret != nil && f.Secret(name, value)
			used = append(used, use)
			return value, ok
		})
		if err == nil || len(used) == 0 || unset[use.Name] {
			return text, used, len(unset) > 0, err
		}
		unset[use.Name] = true
	}
}

func markUnset(used []model.Placeholder, use model.Use) {
	for i := range used {
		if used[i].Use == model.Unsubstituted || used[i].Use == model.ReplacedByName {
			used[i].Use = use
		}
	}
}

// replace puts text into a scalar. If it is plain, it is read as YAML and may become a
// number, a list or a map.
func replace(n *yaml.Node, text string, plain bool) {
	n.Value = text
	if !plain {
		return
	}
	n.Tag = "!!str"
	var doc yaml.Node
	if yaml.Unmarshal([]byte(text), &doc) != nil {
		return
	}
	if len(doc.Content) == 0 {
		n.Tag, n.Value, n.Style = "!!null", "", 0
		return
	}
	parsed, err := (&tree.Preparer{Bounds: *tree.DefaultBounds}).Tree(doc.Content[0])
	if err == nil {
		read := parsed.Node(0)
		setPosition(read, n.Line, n.Column)
		*n = *read
	}
}

func setPosition(n *yaml.Node, line, column int) {
	n.Line, n.Column = line, column
	for _, child := range n.Content {
		setPosition(child, line, column)
	}
}
