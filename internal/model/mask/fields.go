package mask

import (
	"regexp"
	"slices"
	"strings"
	"sync"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kubeflags"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/provider"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/memo"
)

// Rules call IsPrintable, IsBootstrapPath and IsSensitiveField before they print a changed value.
// Stored baselines include that text, so these three must keep their answers. New secret names go into
// IsCredentialPath, which a later pass applies.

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
	return !slices.ContainsFunc(keys, func(key string) bool { return scriptOrKeyName.MatchString(key) || IsSecretValue(key, "") })
}

// IsBootstrapPath reports whether a dotted path leads into a machine's bootstrap data.
func IsBootstrapPath(path string) bool { return bootstrap.MatchString(path) }

// IsSensitiveField reports whether a field may hold a secret: it belongs to a bootstrap provider, or
// the provider's description lists it as sensitive.
func IsSensitiveField(group, kind, path string) bool {
	return strings.HasPrefix(group, "bootstrap.") || provider.Sensitive(group, kind, path)
}

// IsFreeFormPath reports whether a field holds scripts, arguments or variables, so that a message about
// it must not quote its value.
func IsFreeFormPath(path string) bool { return freeFormField.MatchString(path) }

// fieldRole is what the names of a field and its ancestors say about its value.
type fieldRole struct {
	// underSecretName applies to everything below the field, namesCredential only to its own text or
	// list.
	underSecretName, namesCredential bool
	inScript                         bool
	// schemaless applies below a field that no schema describes, such as the value of a variable.
	schemaless bool
	// isReference is true if the field names a secret instead of holding it.
	isReference bool
	// class says how surely the field's own name means a credential; a greater class is surer.
	class nameClass
}

var (
	// credentialEnding matches the last word of a name, such as registryAuth or DB_PASS.
	credentialEnding = regexpWithSuffixes(`((^|[^A-Za-z])(?i:auth|pwd|pass|pw|creds?|sas|pat|jwt|otp)|[a-z0-9](Auth|Pwd|Pass|Pw|Creds?|SAS|PAT|JWT|OTP)|(?i:[a-z0-9][_-]?keys?|connection_?string))$`,
		"auth", "pwd", "pass", "pw", "cred", "creds", "sas", "pat", "jwt", "otp", "key", "keys", "string")
	// selectorKey ends like a credential, but names a label or an entry of a map.
	selectorKey = regexpWithSuffixes(`(?i)(topology|label|taint|tag|values|secret|configmap)[_-]?keys?$`, "key", "keys")
	scriptName  = regexpWithHints(`(?i)(^|[^e]|[^d]e)scripts?($|[^i])|user[_-]?data|custom[_-]?data|cloud[_-]?config|commands?($|to)|^(contents?|inline|additionalConfig|runcmd|bootcmd)$`,
		"script", "data", "config", "command", "content", "inline", "cmd")

	// roles caches roleOf, since a fleet repeats the same few names.
	roles sync.Map
)

func roleOf(name string) fieldRole {
	if cached, found := roles.Load(name); found {
		return cached.(fieldRole)
	}
	plain := normalize(name)
	classOfName := classOf(name)
	r := fieldRole{
		class:           classOfName,
		underSecretName: strings.Contains(plain, "protectedsettings") || slices.ContainsFunc(secretWords, func(word string) bool { return strings.Contains(plain, word) }),
		namesCredential: classOfName >= credentialIfAssigned || IsSecretKey(name) || credentialEnding.matches(name) && !selectorKey.matches(name),
		schemaless:      name == "default" || name == "valuesObject",
		inScript:        scriptName.matches(name),
		isReference:     slices.ContainsFunc(referenceSuffixes, func(suffix string) bool { return strings.HasSuffix(plain, suffix) }),
	}
	roles.Store(name, r)
	return r
}

// child returns the role of a field within one that has the role r.
func (r fieldRole) child(name string) fieldRole {
	childRole := roleOf(name)
	childRole.underSecretName = childRole.underSecretName || r.underSecretName
	childRole.inScript = childRole.inScript || r.inScript
	childRole.schemaless = childRole.schemaless || r.schemaless
	return childRole
}

// withName returns the role of a value whose name is in a sibling field, as in {key: password, value:
// x}. The name may be the JSON pointer of a patch.
func (r fieldRole) withName(name string) fieldRole {
	for part := range strings.SplitSeq(name, "/") {
		if part != "" && part != "-" && !isDigits(part) {
			r = r.child(part)
		}
	}
	return r
}

// asValue returns the role of a field named "value", which inherits that of its parent.
func (r fieldRole) asValue() fieldRole {
	return fieldRole{underSecretName: r.underSecretName, namesCredential: r.namesCredential, inScript: r.inScript, class: r.class, schemaless: true}
}

func (r fieldRole) holdsCredential() bool {
	return (r.underSecretName || r.namesCredential) && !r.isReference
}

func (r fieldRole) holdsLogin(text string) bool {
	if r.class != userName || !userBeforeColon.MatchString(text) {
		return false
	}
	return passwordAfterUser(text) != span{}
}

// pairNames are the fields that name the value beside them.
var pairNames = []string{"name", "key", "path"}

func isPairValue(key string) bool { return key == "value" || key == "values" }

// IsCredentialPath reports whether a path of keys, outermost first, leads to a credential. It knows
// more names than IsSecretKey.
func IsCredentialPath(path ...string) bool {
	return fieldRole{}.withName(strings.Join(path, "/")).holdsCredential() || IsSecretKey(path...)
}

// CredentialNumber reports whether a number under a name, in the map named parent, is a
// credential, and not a port or a number of seconds.
func CredentialNumber(parent, name, number string) bool {
	numberRole := fieldRole{}.withName(name)
	if numberRole.class == passwordName {
		return true
	}
	amongCredentials := classOf(strings.TrimSuffix(parent, "s")) >= secretName && !numberRole.isReference
	return isLongNumber(number, minCredentialLength) && (amongCredentials || IsCredentialPath(name))
}

// Field is one scalar of a document.
type Field struct {
	// Group and Kind are those of the document, if it is a Kubernetes object.
	Group, Kind string
	// Path holds the keys and list indexes, outermost first.
	Path []string
	// Names come from sibling fields, such as DB_PASSWORD in {name: DB_PASSWORD, value: x}.
	Names []string
	// Text is empty unless the value is a string.
	Text string
}

// Hidden reports whether a diff of documents must not show the value. In the spec of a Cluster API or
// HyperShift object, it also hides what the cause of a rollout hides.
func (f Field) Hidden() bool {
	if f.secretByName() || f.isFileOfConfigMap() || ContainsSecret(f.Text) {
		return true
	}
	if !f.inMachineRelatedSpec() {
		return false
	}
	path := strings.Join(f.Path, ".")
	return IsSensitiveField(f.Group, f.Kind, path) || IsBootstrapPath(path) || !IsPrintable(path, f.Text)
}

// Private reports whether a stored copy of a document must not contain the value. It is like Hidden,
// but keeps the ordinary text that rules need, such as enumerations, flags and ClusterClass templates.
func (f Field) Private() bool {
	path := strings.Join(f.Path, ".")
	switch {
	case ContainsSecret(f.Text), Report(f.Text) != f.Text:
		return true
	case !f.Hidden(), f.describesVariable(), f.isPathOfFile():
		return false
	case f.secretByName(), provider.Sensitive(f.Group, f.Kind, path):
		return true
	case poolspec.Encrypted(f.Text): // git has the ciphertext too
		return false
	case f.Kind == "ClusterClass" && !IsBootstrapPath(path): // a patch cannot be evaluated without its template
		return hasGeneratedWord(f.Text)
	case f.isUnknownArgument():
		return !neverSecret.MatchString(f.Text)
	}
	return !isOrdinaryText(placeholder.ReplaceAllString(f.Text, ""))
}

func (f Field) secretByName() bool {
	r := fieldRole{}
	for _, key := range f.Path {
		if isPairValue(key) {
			r = r.asValue()
		} else {
			r = r.withName(key)
		}
	}
	for _, name := range f.Names {
		r = r.withName(name)
	}
	return r.holdsCredential() || r.holdsLogin(f.Text) || r.inScript && !r.isReference || IsSecretKey(f.Path...)
}

func (f Field) inMachineRelatedSpec() bool {
	ofMachines := strings.HasSuffix(f.Group, wellknown.ClusterAPIGroup) || f.Group == wellknown.HyperShiftGroup
	return ofMachines && len(f.Path) > 0 && f.Path[0] == "spec"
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

	subPath := slices.DeleteFunc(keys[at+1:], func(key string) bool { return key == "-" || isDigits(key) })
	// The variable's name, or a reference to its value, is not the value.
	if len(subPath) > 0 && (subPath[len(subPath)-1] == "name" || slices.Contains(subPath, "valueFrom")) {
		return false
	}
	names := slices.DeleteFunc(subPath, isPairValue)
	if len(names) > 0 {
		return !kubeflags.IsFlag(names[0])
	}

	// The text itself may be a flag, such as --name=value.
	name, _, hasValue := strings.Cut(strings.TrimLeft(f.Text, "-"), "=")
	return hasValue && !kubeflags.IsFlag(strings.TrimRight(name, "+-"))
}

// describesVariable reports whether the field is part of a variable's schema, and not an example value.
func (f Field) describesVariable() bool {
	isValue := func(key string) bool { return key == "default" || key == "example" || key == "enum" }
	return slices.Contains(f.Path, "openAPIV3Schema") && !slices.ContainsFunc(f.Path, isValue)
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
