package mask

import (
	"regexp"
	"slices"
	"strings"

	providerdata "github.com/rollout-pin/kubectl-rollout-pin/internal/model/provider/data"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/memo"
)

// Rules call IsPrintable, IsBootstrapPath and IsSensitiveField before they print a changed value, as in
// "spec.version v1.31.4 -> v1.32.1". Users' baselines store a hash of that text, so these three must keep
// their answers. New secret names go into IsCredentialPath, which is applied to the report afterwards.

var (
	// oneWord is what names, versions, instance types, images and resource ids look like.
	oneWord         = regexp.MustCompile(`^[\w.:/%+~-]{0,160}(@sha256:[0-9a-f]{64})?$`)
	scriptOrKeyName = regexp.MustCompile(`(?i)script|user_?data|custom_?data|cloud_?(init|config)|ignition|commands?$|keys?$`)
	bootstrap       = regexp.MustCompile(`kubeadmConfigSpec|(?i)commands|files|users|userData|ignition|cloudInit`)
	// freeFormField matches the fields that may contain bootstrap data or variables.
	freeFormField = regexp.MustCompile(`(?i)\b(files|users|\w*commands|bootstrapTokens|discovery|extraArgs|extraEnvs|kubeletExtraArgs|additionalConfig|variables|patches)\b`)
)

// IsPrintable reports whether the text of a field can be shown: it is one word, and no name on the
// dotted path hints at a script or a secret.
func IsPrintable(path, text string) bool {
	if !oneWord.MatchString(text) || ContainsSecret(text) {
		return false
	}
	return recentPaths.Get(path, isPrintablePath)
}

var recentPaths memo.Cache[bool]

func isPrintablePath(path string) bool {
	keys := strings.FieldsFunc(path, func(r rune) bool { return strings.ContainsRune(`.[]"`, r) })
	return !slices.ContainsFunc(keys, hintsAtScriptOrSecret)
}

func hintsAtScriptOrSecret(key string) bool {
	return scriptOrKeyName.MatchString(key) || IsSecretKey(strings.Split(key, "/")...)
}

// IsBootstrapPath reports whether a dotted path leads into a machine's bootstrap data.
func IsBootstrapPath(path string) bool { return bootstrap.MatchString(path) }

// IsSensitiveField reports whether a field may hold a secret: it belongs to a bootstrap provider, or
// the provider's description lists it as sensitive.
func IsSensitiveField(group, kind, path string) bool {
	return strings.HasPrefix(group, "bootstrap.") || providerdata.Sensitive(group, kind, path)
}

// IsFreeFormPath reports whether a field holds scripts, arguments or variables, so that a message about
// it must not quote its value.
func IsFreeFormPath(path string) bool { return freeFormField.MatchString(path) }

// IsCredentialPath reports whether a path of keys, outermost first, leads to a credential. It knows
// more names than IsSecretKey.
func IsCredentialPath(path ...string) bool {
	return roleByName(strings.Join(path, "/")).holdsCredential() || IsSecretKey(path...)
}

// roleByName returns what a field's name alone says about its value.
func roleByName(name string) fieldRole { return fieldRole{}.withName(name) }

// CredentialNumber reports whether a number under a name, in the map named parent, is a credential. Any number
// can be a password. Under other names it must be long, so that a port or a number of seconds stays visible.
func CredentialNumber(parent, name, number string) bool {
	role := roleByName(name)
	if role.class == passwordName {
		return true
	}
	onlyPointsAtSecret := role.isReference // as secretName and tokenFile do
	amongCredentials := namesMapOfCredentials(parent) && !onlyPointsAtSecret
	return isLongNumber(number, minCredentialLength) && (amongCredentials || IsCredentialPath(name))
}

// namesMapOfCredentials is true for a name such as tokens, whose singular means a credential at least as surely
// as "secret" does.
func namesMapOfCredentials(name string) bool {
	return classOf(strings.TrimSuffix(name, "s")) >= secretName
}
