package mask

import (
	"regexp"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kubeflags/flagtable"
	providerdata "github.com/rollout-pin/kubectl-rollout-pin/internal/model/provider/data"
)

// Private reports whether a value must be left out of a file that we write for the user to share.
//
// A diff hides whatever might be secret (see Hidden). Such a file must keep more, because rules run on it
// later and need ordinary text such as `format: ignition`. So a value that a diff hides gets a second look.
func (f Field) Private() bool {
	if ContainsSecret(f.Text) || Report(f.Text) != f.Text { // It has a recognized secret.
		return true
	}
	return f.Hidden() && !f.isSafeToStore()
}

func (f Field) isSafeToStore() bool {
	path := strings.Join(f.Path, ".")
	switch {
	case f.describesVariable(), f.isPathOfFile():
		return true // These only describe a value, even if that value is secret.
	case f.secretByName(), providerdata.Sensitive(f.Group, f.Kind, path):
		return false
	case IsEncrypted(f.Text):
		return true // Git has the ciphertext too.
	case f.Kind == "ClusterClass" && !IsBootstrapPath(path):
		return !hasGeneratedWord(f.Text) // A patch cannot be evaluated without its template.
	case f.isUnknownArgument():
		return neverSecret.MatchString(f.Text) // such as a boolean or a version
	}
	return isOrdinaryText(placeholder.ReplaceAllString(f.Text, ""))
}

// IsEncrypted reports whether the text is SOPS ciphertext, or the placeholder for what a chart computes from it.
func IsEncrypted(text string) bool { return strings.HasPrefix(text, "ENC[") }

// describesVariable reports whether the field is part of a variable's schema, and not an example value.
func (f Field) describesVariable() bool {
	isValue := func(key string) bool { return key == "default" || key == "example" || key == "enum" }
	return slices.Contains(f.Path, "openAPIV3Schema") && !slices.ContainsFunc(f.Path, isValue)
}

func (f Field) isPathOfFile() bool {
	return len(f.Path) > 1 && slices.Equal(f.Path[len(f.Path)-2:], []string{"files", "path"})
}

// argumentFields hold the flags or the environment of a program.
var argumentFields = regexp.MustCompile(`(?i)(args?|envs?|flags)$`)

// isUnknownArgument reports whether the field is the value of an environment variable, or of a flag
// that Kubernetes does not have. Such a value could be a password.
func (f Field) isUnknownArgument() bool {
	keys := strings.Split(strings.Join(f.Path, "/"), "/") // one may be the JSON pointer of a patch
	at := slices.IndexFunc(keys, argumentFields.MatchString)
	if at < 0 || len(f.Text) < minSecretLength {
		return false
	}

	subPath := slices.DeleteFunc(keys[at+1:], isListIndex)
	// The variable's name, or a reference to its value, is not the value.
	if len(subPath) > 0 && (subPath[len(subPath)-1] == "name" || slices.Contains(subPath, "valueFrom")) {
		return false
	}

	// A key may name the flag, as in kubeletExtraArgs.max-pods.
	names := slices.DeleteFunc(subPath, isValueKey)
	if len(names) > 0 {
		return !flagtable.IsFlag(names[0])
	}

	// The text itself may be a flag, such as --name=value.
	name, _, hasValue := strings.Cut(strings.TrimLeft(f.Text, "-"), "=")
	return hasValue && !flagtable.IsFlag(strings.TrimRight(name, "+-"))
}

var (
	// lettersWithDigits is a word such as hunter2. Shorter ones are terms such as ext4.
	lettersWithDigits = regexp.MustCompile(`[A-Za-z0-9]*(?:[A-Za-z]\d|\d[A-Za-z])[A-Za-z0-9]*`)
	// placeholder is a variable without a default.
	placeholder = regexp.MustCompile(`\$\{\w+\}`)
	// quantity matches a resource quantity, a duration or an instance size.
	quantity = regexp.MustCompile(`^(?:\d+(?:[KMGT]i?|ms|[hms]|xlarge))+$`)
)

// isOrdinaryText reports whether a text has only words, numbers and versions, and is one line.
func isOrdinaryText(text string) bool {
	if strings.Contains(strings.TrimSpace(text), "\n") || hasGeneratedWord(text) {
		return false
	}
	for _, word := range lettersWithDigits.FindAllString(termWithDigit.ReplaceAllString(text, ""), -1) {
		if len(word) >= minCredentialLength && !quantity.MatchString(word) {
			return false
		}
	}
	return true
}
