package variables

import (
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/fluxcd/pkg/envsubst"
	"go.yaml.in/yaml/v3"
	kubeyaml "sigs.k8s.io/yaml"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/tree"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

// filler substitutes the variables of one object in place, and lists them in found. If only tag is set:
//
//	image: ${registry}/node:${tag}   image: ${registry}/node:v2
//	name: ${CLUSTER_NAME}            name: cluster-name, so that the name is valid and references match
//	replicas: ${COUNT}               removed, since it is no number
type filler struct {
	scope  Scope
	object *model.Object
	found  []model.Placeholder
	edited bool
}

// maxPlaceholders bounds the placeholders of one value, since their parser recurses.
const maxPlaceholders = 1000

var (
	// simpleValue matches names, versions and numbers. Other text may be a script with variables
	// of its own, and is substituted only if some step is known to do that.
	simpleValue = regexp.MustCompile(`^([\w.:/+@-]|\$\{[^}\n]*\})*$`)
	// spacedPlaceholder matches "${ NAME }", which clusterctl accepts.
	spacedPlaceholder = regexp.MustCompile(`\$\{\s+(\w+)\s*\}|\$\{(\w+)\s+\}`)
	placeholder       = regexp.MustCompile(`\$\{(\w+)[^}]*\}`)
)

// walk visits the node at the path field, whose last map key is key.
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
			if value.Kind != 0 { // writeSubstitution drops a value by clearing its kind.
				kept = append(kept, name, value)
			}
		}
		n.Content = kept
	}
}

func (f *filler) shouldSubstitute(text string) bool {
	if !strings.Contains(text, "$") || strings.Count(text, "${") > maxPlaceholders {
		return false
	}
	if f.scope.byFlux() {
		return true
	}
	userGaveValues := len(f.scope.Given) > 0
	return model.ContainsVariable(text) && (userGaveValues || simpleValue.MatchString(text))
}

func (f *filler) fillScalar(n *yaml.Node, field, key string) {
	if !f.shouldSubstitute(n.Value) {
		return
	}
	template, readAsYAML := f.templateOf(n)
	result, err := f.eval(template, f.placeholderAt(n, field))
	if err != nil {
		return // the text is not valid for envsubst, so no tool would substitute it
	}

	original := *n
	writeSubstitution(n, field, key, result, readAsYAML)
	for i := range result.variables {
		result.variables[i].Default = n.Value // the whole field after substitution
	}

	// A variable that the machine fills in must stay, even in a name. It is restored only now, because
	// approvals that users have stored hold a digest of Default as it is recorded above.
	if result.hasUnset && f.isFilledAtBoot(field) {
		*n = original
		replace(n, result.text, readAsYAML)
		markUnset(result.variables, model.LeftToMachine)
	}
	f.found = append(f.found, result.variables...)
	f.edited = true
}

// writeSubstitution puts the result into n. Unset variables stay, except where they would be invalid.
func writeSubstitution(n *yaml.Node, field, key string, result substitution, readAsYAML bool) {
	switch {
	case result.hasUnset && key == "replicas":
		*n = yaml.Node{} // walk drops the field
		markUnset(result.variables, model.FieldDropped)
	case result.hasUnset && isNameOrLabel(field, key):
		replace(n, withNamesForVariables(result.text), readAsYAML)
		markUnset(result.variables, model.ReplacedByName)
	default:
		replace(n, result.text, readAsYAML)
	}
}

// templateOf returns the text to substitute in, and whether the result is parsed as YAML or stays a string.
func (f *filler) templateOf(n *yaml.Node) (template string, readAsYAML bool) {
	template = spacedPlaceholder.ReplaceAllString(n.Value, "$${$1$2}") // ${ NAME } becomes ${NAME}
	if f.scope.byFlux() {
		// Flux substitutes in serialized YAML, which has quotes only where it needs them.
		serialized, _ := kubeyaml.Marshal(map[string]string{"v": template}) // a string cannot fail
		return strings.TrimPrefix(string(serialized), "v: "), true
	}
	const explicitStyles = yaml.SingleQuotedStyle | yaml.DoubleQuotedStyle | yaml.LiteralStyle | yaml.FoldedStyle | yaml.TaggedStyle
	return template, n.Style&explicitStyles == 0
}

// placeholderAt returns what all variables of a scalar share: its text, its field and its position.
func (f *filler) placeholderAt(n *yaml.Node, field string) model.Placeholder {
	position := f.object.Origin.At(n.Line, n.Column)
	if len(f.object.Sources) > 0 { // It was rendered, so point to the file that set the field.
		position = f.object.At(f.object.Follow(field))
	}
	return model.Placeholder{Text: n.Value, Field: field, Position: position}
}

func isNameOrLabel(field, key string) bool {
	isLabel := strings.Contains(field, "abels") // labels or matchLabels
	return isLabel || slices.Contains([]string{"name", "namespace", "clusterName", "class"}, key)
}

func withNamesForVariables(text string) string {
	return placeholder.ReplaceAllStringFunc(text, func(match string) string {
		return model.NameForVariable(placeholder.FindStringSubmatch(match)[1])
	})
}

// isFilledAtBoot reports whether an unset variable in a field is meant for the machine. Flatcar templates
// run envsubst on kubeadm's configuration:
//
//	nodeRegistration:
//	  name: ${COREOS_EC2_HOSTNAME}
//
// Flux's substitution would leave no such variable in place.
func (f *filler) isFilledAtBoot(field string) bool {
	return !f.scope.byFlux() && strings.Contains(field, ".nodeRegistration.")
}

// substitution is a text after its variables were substituted.
type substitution struct {
	text      string
	variables []model.Placeholder
	// hasUnset is true if a variable has neither a value nor a default, and so is still in text.
	hasUnset bool
}

// eval substitutes the variables that have a value or a default, and leaves the others as they are.
// envsubst stops at the first unset variable, so eval retries with that one mapped to itself.
func (f *filler) eval(template string, at model.Placeholder) (substitution, error) {
	unset := map[string]bool{}
	for {
		result, err := f.evalKeeping(unset, template, at)
		if err == nil || len(result.variables) == 0 {
			return result, err
		}
		stoppedAt := result.variables[len(result.variables)-1].Name
		if unset[stoppedAt] { // so the error has another cause
			return result, err
		}
		unset[stoppedAt] = true
	}
}

// evalKeeping runs envsubst once. After an error, the result has the variables that were looked up so far.
func (f *filler) evalKeeping(unset map[string]bool, template string, at model.Placeholder) (substitution, error) {
	var variables []model.Placeholder
	text, err := envsubst.Eval(template, func(name string) (string, bool) {
		value, use, ok := f.scope.lookUp(name)
		if unset[name] {
			value, use, ok = "${"+name+"}", model.Unsubstituted, true
		}
		variable := at
		variable.Name, variable.Use = name, use
		variable.Secret = f.scope.Secret != nil && f.scope.Secret(name, value)
		variables = append(variables, variable)
		return value, ok
	})
	return substitution{text: text, variables: variables, hasUnset: len(unset) > 0}, err
}

// markUnset records what was done about the variables that have no value.
func markUnset(used []model.Placeholder, use model.Use) {
	for i := range used {
		if used[i].Use == model.Unsubstituted || used[i].Use == model.ReplacedByName {
			used[i].Use = use
		}
	}
}

// replace puts text into a scalar. With readAsYAML, it may become a number, a list or a map. Text that
// is invalid YAML, or exceeds the parser's limits, stays a string.
func replace(n *yaml.Node, text string, readAsYAML bool) {
	n.Value = text
	if !readAsYAML {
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
	parsed, err := (&tree.Preparer{Bounds: tree.DefaultBounds}).Tree(doc.Content[0])
	if err == nil {
		read := parsed.Node(0)
		manifest.SetPosition(read, n.Line, n.Column)
		*n = *read
	}
}
