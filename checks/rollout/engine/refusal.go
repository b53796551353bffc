package engine

import (
	"encoding/json"
	"errors"
	"strconv"
	"strings"

	apierrors "k8s.io/apimachinery/pkg/api/errors"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/mask"
)

// Refusal is one reason of admission.
type Refusal struct {
	// Field is the path in the hub version, "spec.replicas"; empty for the whole
	// object.
	Field string
	// Message is in admission's own words, without values that may be secret.
	Message string
}

// refusals takes an answer of admission to objects apart. What is no refusal stays
// an error.
func refusals(err error, asked ...Object) ([]Refusal, error) {
	if fields := mistyped(nil); errors.As(err, &fields) {
		return fields, nil
	}

	status := apierrors.APIStatus(nil)
	if !errors.As(err, &status) || status.Status().Details == nil {
		return nil, unquoted(err, asked...)
	}

	var out []Refusal
	for _, cause := range status.Status().Details.Causes {
		out = append(out, Refusal{Field: strings.TrimPrefix(cause.Field, "<nil>"), Message: shown(cause.Field, cause.Message, asked...)})
	}

	if len(out) == 0 {
		return nil, unquoted(err, asked...)
	}
	return out, nil
}

// shown drops the values that a message quotes, unless the field holds no secrets.
func shown(field, message string, asked ...Object) string {
	message = withoutValue(field, message)
	namesField := field != "" && field != "<nil>"
	if namesField && !mask.FreeForm(field) {
		return message
	}

	held := mask.FreeFormTexts(asked...)
	message = withoutTexts(message, held)
	// The rules of variables can put any part of the value into their message.
	kind, rule, _ := strings.Cut(message, ": ")
	byVariableRule := strings.Contains(field, "variables") && kind != "Unsupported value"
	if byVariableRule && repeats(rule, held) {
		return kind + ": the rule's message is not shown, because it repeats a value"
	}
	return message
}

// withoutValue drops the value that comes first ("Invalid value: ...: must be..."),
// unless it is a text of a field that holds no secrets.
func withoutValue(field, message string) string {
	kind, rest, found := strings.Cut(message, ": ")
	if !found {
		return message
	}
	if quoted, err := strconv.QuotedPrefix(rest); err == nil {
		if !mask.FreeForm(field) {
			return message
		}
		return kind + rest[len(quoted):]
	}

	value := json.NewDecoder(strings.NewReader(rest))
	if err := value.Decode(new(any)); err == nil {
		rest, _, _ = strings.Cut(rest[value.InputOffset():], " Diff: ") // quotes both sides
		return kind + rest
	}
	return message
}
