package cli

import (
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"unicode"

	"github.com/spf13/pflag"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/mask"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/fetch"
)

// CI hides a job's secrets in its log, but not in a comment. This file decides which arguments of flags a
// comment must not repeat.

// MayBeSecret reports whether the argument of a flag may hold a secret. That is a known kind of credential, the
// login of a URL, or a generated word such as Zq7vK2pX9mT4wL8n. For --source, give only the URL.
func MayBeSecret(flag, argument string) bool {
	if flag == "set" {
		name, value, _ := strings.Cut(argument, "=")
		return value != "" && (mask.IsCredentialPath(name) || mask.ContainsSecret(value) || mask.Report(argument) != argument || hasLoginOrToken(value) && !ordinaryName.MatchString(value))
	}

	files, _ := filepath.Glob(argument) // An invalid pattern matches nothing.
	switch {
	case mask.Text(argument) != argument:
		return true
	case flag == "base-ref", flag == "namespace", flag == "feature-gates", len(files) > 0: // Reports name these anyway.
		return false
	case flag == "fetch-allow" && !strings.ContainsAny(argument, "/@"): // The name of a host may look generated.
		return false
	}
	return hasLoginOrToken(argument)
}

// ordinaryName matches the values that only look generated: the id of an AWS resource, and a name of short parts
// such as k8s-use1a-p1x.
var ordinaryName = regexp.MustCompile(`^((ami|subnet|sg|vpc|lt|snap)-[0-9a-f]{8,17}|[a-z][a-z0-9]{0,5}(-[a-z0-9]{1,6}){1,3})$`)

func hasLoginOrToken(text string) bool {
	if strings.Contains(text, "://") {
		return fetch.WithoutLogin(text) != text || fetch.HasTokenInPath(text)
	}
	return fetch.HasTokenInPath("/" + strings.ReplaceAll(text, ":", "/"))
}

// argumentsOf returns each value that a flag was given.
func argumentsOf(flag *pflag.Flag) []string {
	if list, ok := flag.Value.(pflag.SliceValue); ok {
		return list.GetSlice()
	}
	return []string{flag.Value.String()}
}

// shortestHiddenValue keeps a value such as that of --set USE_TOKEN=true from hiding an ordinary word.
const shortestHiddenValue = 8

// secretValuesPattern matches the secret values of --set in Markdown, or is nil if there are none. A cause
// quotes such a value if the change edits a field that has its variable.
func (o *OutputOptions) secretValuesPattern() *regexp.Regexp {
	if o.Flags == nil || o.Flags.Lookup("set") == nil {
		return nil
	}
	var patterns []string
	for _, argument := range argumentsOf(o.Flags.Lookup("set")) {
		if _, value, _ := strings.Cut(argument, "="); len(value) >= shortestHiddenValue && MayBeSecret("set", argument) {
			patterns = append(patterns, plainOrEscaped(value))
		}
	}
	if len(patterns) == 0 {
		return nil
	}
	slices.SortFunc(patterns, func(a, b string) int { return len(b) - len(a) }) // One value may begin with another.
	return regexp.MustCompile(strings.Join(patterns, "|"))
}

// SecretMasker returns a function that hides, in a line of plain text, the values of variables that a comment hides.
func (o *OutputOptions) SecretMasker() func(string) string {
	secretsOfFlags := o.secretValuesPattern()
	return func(line string) string {
		line = o.Variables.Mask(line)
		if secretsOfFlags == nil {
			return line
		}
		return secretsOfFlags.ReplaceAllLiteralString(line, mask.Redacted)
	}
}

// plainOrEscaped returns a pattern for a text whose punctuation may have a backslash, or be an HTML entity.
func plainOrEscaped(text string) string {
	var pattern strings.Builder
	for _, r := range text {
		if unicode.IsLetter(r) || unicode.IsDigit(r) {
			pattern.WriteRune(r)
		} else {
			pattern.WriteString(`(?:&#?\w+;|\\?` + regexp.QuoteMeta(string(r)) + `)`)
		}
	}
	return pattern.String()
}

// withoutSecretValues hides the matches in a comment. An approve command has placeholders for the secrets
// already, and must keep a commit that is also the value of a variable.
func withoutSecretValues(comment string, secrets *regexp.Regexp) string {
	var out strings.Builder
	for line := range strings.Lines(comment) {
		if !strings.HasPrefix(line, "kubectl rollout-pin approve ") {
			line = secrets.ReplaceAllLiteralString(line, mask.Redacted)
		}
		out.WriteString(line)
	}
	return out.String()
}
