package provider

import (
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kubeflags"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kubeflags/flagtable"
)

// decode converts the content of a provider's field to the flags that a component gets. For example:
//
//	Setting of s                Content                                            Flags
//	none                        {v: "2"}, [{name: v, value: "2"}] or [--v=2]       --v=2
//	option: kubelet-extra-args  ['--kubelet-extra-args="--v=2 --cloud-config=a"']  --v=2 --cloud-config=a
//	flag: feature-gates         {KMSv2: true}                                      --feature-gates=KMSv2=true
func (s ArgumentSource) decode(content any, component kubeflags.Component) []kubeflags.Argument {
	if content == nil {
		return nil
	}
	if s.KubeletConfiguration {
		config, _ := content.(Object)
		return kubeflags.OfKubeletConfiguration(config)
	}
	if s.Option != "" {
		content = optionWords(content, s.Option)
	}

	if s.Flag == "" {
		return slices.DeleteFunc(flagsIn(content), func(a kubeflags.Argument) bool {
			return slices.Contains(s.Ignores, a.Flag())
		})
	}

	var out []kubeflags.Argument
	for _, value := range valuesIn(content, component) {
		if !slices.Contains(s.Ignores, value) {
			out = append(out, kubeflags.Argument{Name: s.Flag, Value: value})
		}
	}
	return out
}

// itemsOf returns a list as it is, and any other value as a list of one item, as k3s and Talos do.
func itemsOf(v any) []any {
	if items, isList := v.([]any); isList {
		return items
	}
	return []any{v}
}

func scalarString(v any) string {
	switch v.(type) {
	case nil, Object, []any:
		return ""
	}
	return fmt.Sprint(v)
}

// flagsIn parses flags from a map, a list of name and value objects, or a list of words.
func flagsIn(content any) []kubeflags.Argument {
	byName, isMap := content.(Object)
	if !isMap {
		return flagsInList(itemsOf(content))
	}

	var out []kubeflags.Argument
	for _, name := range slices.Sorted(maps.Keys(byName)) {
		for _, value := range itemsOf(byName[name]) {
			out = append(out, kubeflags.Argument{Name: name, Value: scalarString(value)})
		}
	}
	return out
}

// flagsInList also accepts a value as an item of its own, as in [--cloud-config, hunter]. Findings quote
// the names of flags, so a value, which may be secret, must never be taken for a name.
func flagsInList(items []any) []kubeflags.Argument {
	var out []kubeflags.Argument
	// flagWithoutValue is the previous word, if the next word may be its value.
	flagWithoutValue := ""
	for _, item := range items {
		word, isText := item.(string)
		switch {
		case !isText:
			out = append(out, kubeflags.Argument{Name: stringAt(item, "name"), Value: scalarString(valueAt(item, "value"))})
		case isValueOf(flagWithoutValue, word):
			out[len(out)-1].Value = word
			flagWithoutValue = ""
		case mayBeSecret(word):
			out = append(out, kubeflags.Argument{Name: maskedWord})
		default:
			name, value, hasValue := strings.Cut(word, "=")
			// k3s and RKE2 append or prepend the value if the name ends in a sign.
			name = strings.TrimRight(strings.TrimLeft(name, "-"), "+-")
			out = append(out, kubeflags.Argument{Name: name, Value: value})
			flagWithoutValue = word
			if hasValue {
				flagWithoutValue = ""
			}
		}
	}
	return out
}

// dashlessAssignment matches a flag with a value but no leading dashes, such as max-pods=10.
var dashlessAssignment = regexp.MustCompile(`^[a-z]+(-[a-z0-9]+)+[+-]?=`)

// isValueOf reports whether a word is the value of the flag before it.
func isValueOf(flag, word string) bool {
	if flag == "" || strings.HasPrefix(word, "-") {
		return false
	}
	// In a list without dashes, a switch may be followed by the next flag.
	return strings.HasPrefix(flag, "-") || !dashlessAssignment.MatchString(word)
}

// mayBeSecret reports whether a word looks like part of a value instead of a flag. A finding must not
// quote such a word.
func mayBeSecret(word string) bool {
	word = strings.TrimRight(word, "=") // the padding of base64
	if word == "" || strings.HasPrefix(word, "-") || strings.ContainsAny(word, "= ") {
		return false
	}
	// k3s and RKE2 accept a boolean flag without dashes. Only the list of known flags tells it from a password.
	return !flagtable.IsFlag(word)
}

// maskedWord replaces a word that may be secret. It has the form of a variable, so checks treat it as unknown.
const maskedWord = "${word}"

// valuesIn returns the values of one flag, which may be written as strings, as the entries of a map, or
// as the feature gates of k0s.
func valuesIn(content any, component kubeflags.Component) []string {
	var out []string
	if byName, isMap := content.(Object); isMap {
		for _, name := range slices.Sorted(maps.Keys(byName)) {
			out = append(out, name+"="+scalarString(byName[name]))
		}
		return out
	}

	for _, item := range itemsOf(content) {
		if gate, isGate := item.(Object); !isGate {
			out = append(out, scalarString(item))
		} else if k0sGateAppliesTo(gate, component) {
			out = append(out, fmt.Sprintf("%s=%t", scalarString(gate["name"]), gate["enabled"] == true))
		}
	}
	return slices.DeleteFunc(out, func(value string) bool { return value == "" })
}

func k0sGateAppliesTo(gate Object, component kubeflags.Component) bool {
	limitedTo, _ := gate["components"].([]any)
	return len(limitedTo) == 0 || slices.Contains(limitedTo, any(string(component)))
}

// optionWords finds an option in a command line, and splits its value into words.
// The value follows "=" or a space, or is the next item.
func optionWords(commandLine any, option string) []any {
	var words []any
	items := itemsOf(commandLine)
	for i, item := range items {
		value, found := strings.CutPrefix(scalarString(item), "--"+option)
		switch {
		case !found:
			continue
		case value == "" && i+1 < len(items):
			value = scalarString(items[i+1])
		case strings.HasPrefix(value, "="), strings.HasPrefix(value, " "):
			value = value[1:]
		default:
			continue // an option with a longer name
		}

		for word := range strings.FieldsSeq(stripQuotes(value)) {
			words = append(words, word)
		}
	}
	return words
}

// stripQuotes returns the text inside the quotes of a quoted value, without the options that follow it.
func stripQuotes(value string) string {
	value = strings.TrimSpace(value)
	for _, quote := range []string{`"`, `'`} {
		if inside, quoted := strings.CutPrefix(value, quote); quoted {
			inside, _, _ = strings.Cut(inside, quote)
			return inside
		}
	}
	return value
}
