package kubeflags

import (
	"regexp"
	"slices"
	"strings"
)

// This file recognizes the parts of an argument that a template engine or shell replaces before the
// component starts.

// unresolved replaces each such part, so that it is never taken for a real name or value.
const unresolved = "$"

// When this program renders a repository, it puts placeholders where it lacks the real value.
const (
	// encryptedNamePlaceholder is a name that a Helm chart computes from an encrypted value.
	encryptedNamePlaceholder = "hidden"
	// externalDataPlaceholder begins a value that an Argo CD ApplicationSet takes from outside the repository.
	externalDataPlaceholder = "opaque0"
)

var (
	// expression matches a part that is replaced. It may contain commas.
	expression = regexp.MustCompile(strings.Join([]string{
		`\$\{[^}]*\}`,                    // ${VARIABLE}
		`\$\([^)]*\)`,                    // $(command)
		`\{\{.*?\}\}`,                    // a Jinja expression
		`<[^>]*>`,                        // a reference to a secret
		`ENC\[[^\]]*\]`,                  // SOPS ciphertext
		`rollout-pin\.dev/[a-z-]+:[^,]*`, // a value that this program has masked
		externalDataPlaceholder,
	}, "|"))
	// plainName matches a literal name, which is safe to check and to print.
	plainName = regexp.MustCompile(`^-{0,2}[A-Za-z][\w.-]{0,79}$`)
)

// withoutTemplates replaces each expression by unresolved. A Jinja statement makes the whole text
// unresolved, because it can omit any part.
func withoutTemplates(text string) string {
	if text == encryptedNamePlaceholder || strings.Contains(text, "{%") {
		return unresolved
	}
	if !strings.ContainsAny(text, "${<[:") && !strings.Contains(text, externalDataPlaceholder) {
		return text // expression cannot match, and is slow
	}
	return expression.ReplaceAllLiteralString(text, unresolved)
}

// HasUnresolvedName reports whether an expression hides a name that would be checked: that of the flag,
// or that of a feature gate or plugin in its value.
func (a Argument) HasUnresolvedName() bool {
	if strings.Contains(withoutTemplates(a.Name), unresolved) {
		return true
	}
	if a.Name != "feature-gates" && a.Name != "cloud-provider" && !slices.Contains(pluginFlags, a.Name) {
		return false
	}

	for item := range strings.SplitSeq(withoutTemplates(a.Value), ",") {
		if name, _, _ := strings.Cut(item, "="); strings.Contains(name, unresolved) {
			return true
		}
	}
	return false
}

// ReplaceExpressions replaces each expression by a placeholder, so that the text can be parsed.
// keepsStructure is false if an expression fills a whole line, and may thus add or remove lines.
func ReplaceExpressions(text string) (_ string, keepsStructure bool) {
	text = withoutTemplates(text)
	for line := range strings.Lines(text) {
		if strings.TrimSpace(line) == unresolved {
			return "", false
		}
	}
	return text, true
}

// IsFilledInLater reports whether a text has a variable, a template or a stand-in for a hidden value.
func IsFilledInLater(text string) bool { return withoutTemplates(text) != text }
