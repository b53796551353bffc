package mask

import (
	"regexp"
	"slices"
	"strings"
	"sync"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kubeflags"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/provider"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/memo"
)

// Rules ask Printable, Bootstrap and Described before they put a value into a cause. The
// fingerprints of baselines include the wording of causes, so these three must keep their
// answers. What is recognized later goes into Credential, which Secrets applies afterwards.

var (
	// oneWord is what names, versions, instance types, images and resource ids look like.
	oneWord = regexp.MustCompile(`^[\w.:/%+~-]{0,160}(@sha256:[0-9a-f]{64})?$`)
	// telling are names of fields that hold scripts or keys.
	telling   = regexp.MustCompile(`(?i)script|user_?data|custom_?data|cloud_?(init|config)|ignition|commands?$|keys?$`)
	bootstrap = regexp.MustCompile(`kubeadmConfigSpec|(?i)commands|files|users|userData|ignition|cloudInit`)
	// quotedByAdmission are fields in which bootstrap data or variables may stand.
	quotedByAdmission = regexp.MustCompile(`(?i)\b(files|users|\w*commands|bootstrapTokens|discovery|extraArgs|extraEnvs|kubeletExtraArgs|additionalConfig|variables|patches)\b`)
)

// Printable reports whether the text of a field can be shown: it is one word, and no name
// on the dotted path hints at a script or a secret.
func Printable(path, text string) bool {
	if !oneWord.MatchString(text) || Content(text) {
		return false
	}
	return recentPaths.Get(path, isPrintablePath)
}

var recentPaths memo.Cache[bool]

func isPrintablePath(path string) bool {
	keys := strings.FieldsFunc(path, func(r rune) bool { return strings.ContainsRune(`.[]"`, r) })
	return !slices.ContainsFunc(keys, func(key string) bool { return telling.MatchString(key) || Value(key, "") })
}

// Bootstrap reports whether a dotted path leads into the content of a machine's first boot.
func Bootstrap(path string) bool { return bootstrap.MatchString(path) }

// Described reports whether a field may hold a secret by its kind: any of a bootstrap
// provider, and those that the description of a provider lists.
func Described(group, kind, path string) bool {
	return strings.HasPrefix(group, "bootstrap.") || provider.Sensitive(group, kind, path)
}

// FreeForm reports whether a field holds scripts, arguments or variables, so that a message
// about it must not quote its value.
func FreeForm(path string) bool { return quotedByAdmission.MatchString(path) }

// role is what the name of a field says about its value.
type role struct {
	// secret holds for everything below the field, credential for its own text or list.
	secret, credential bool
	// script holds for everything below the field.
	script bool
	// freeForm holds for everything below a field that no schema describes, such as the value of a variable.
	freeForm bool
	// reference is true if the field names a secret instead of holding it.
	reference bool
	// class is that of the field's own name.
	class class
}

var (
	// credentialEnding matches the last word of a name, such as registryAuth or DB_PASS.
	credentialEnding = endingIn(`((^|[^A-Za-z])(?i:auth|pwd|pass|pw|creds?|sas|pat|jwt|otp)|[a-z0-9](Auth|Pwd|Pass|Pw|Creds?|SAS|PAT|JWT|OTP)|(?i:[a-z0-9][_-]?keys?|connection_?string))$`,
		"auth", "pwd", "pass", "pw", "cred", "creds", "sas", "pat", "jwt", "otp", "key", "keys", "string")
	// selectorKey ends like a credential, but names a label or an entry of a map.
	selectorKey = endingIn(`(?i)(topology|label|taint|tag|values|secret|configmap)[_-]?keys?$`, "key", "keys")
	scriptName  = containing(`(?i)(^|[^e]|[^d]e)scripts?($|[^i])|user[_-]?data|custom[_-]?data|cloud[_-]?config|commands?($|to)|^(contents?|inline|additionalConfig|runcmd|bootcmd)$`,
		"script", "data", "config", "command", "content", "inline", "cmd")

	// roles caches roleOf, since a fleet repeats the same few names.
	roles sync.Map
)

func roleOf(name string) role {
	if cached, found := roles.Load(name); found {
		return cached.(role)
	}
	plain := normalize(name)
	class := classOf(name)
	r := role{
		class:      class,
		secret:     strings.Contains(plain, "protectedsettings") || slices.ContainsFunc(secretWords, func(word string) bool { return strings.Contains(plain, word) }),
		credential: class >= settingName || Key(name) || credentialEnding.matches(name) && !selectorKey.matches(name),
		freeForm:   name == "default" || name == "valuesObject",
		script:     scriptName.matches(name),
		reference:  slices.ContainsFunc(referenceSuffixes, func(suffix string) bool { return strings.HasSuffix(plain, suffix) }),
	}
	roles.Store(name, r)
	return r
}

// below gives the role of a field within one that has the role r.
func (r role) below(name string) role {
	own := roleOf(name)
	own.secret, own.script = own.secret || r.secret, own.script || r.script
	own.freeForm = own.freeForm || r.freeForm
	return own
}

// named gives the role of a value whose name stands beside it, as in {key: password, value: x}.
// The name may be the JSON pointer of a patch.
func (r role) named(name string) role {
	for part := range strings.SplitSeq(name, "/") {
		if part != "" && part != "-" && !isIndex(part) {
			r = r.below(part)
		}
	}
	return r
}

// asValue gives the role of a field named "value", which stands for the field around it.
func (r role) asValue() role {
	return role{secret: r.secret, credential: r.credential, script: r.script, class: r.class, freeForm: true}
}

func (r role) holdsCredential() bool { return (r.secret || r.credential) && !r.reference }

// holdsLogin reports whether the field is a user whose text has the password too.
func (r role) holdsLogin(text string) bool {
	if r.class != userName || !userBeforeColon.MatchString(text) {
		return false
	}
	return passwordAfterUser(text) != span{}
}

// pairNames are the fields that name the value beside them.
var pairNames = []string{"name", "key", "path"}

func isPairValue(key string) bool { return key == "value" || key == "values" }

// Credential reports whether a path of keys, outermost first, leads to a credential. It
// knows more names than Key.
func Credential(path ...string) bool {
	return role{}.named(strings.Join(path, "/")).holdsCredential() || Key(path...)
}

// CredentialNumber reports whether a number under a name, in the map named parent, is a
// credential, and not a port or a number of seconds.
func CredentialNumber(parent, name, number string) bool {
	own := role{}.named(name)
	if own.class == passwordName {
		return true
	}
	amongCredentials := classOf(strings.TrimSuffix(parent, "s")) >= secretName && !own.reference
	return isLongNumber(number, minNamed) && (amongCredentials || Credential(name))
}

// Field is one scalar of a document.
type Field struct {
	// Group and Kind are those of the document, if it is a Kubernetes object.
	Group, Kind string
	// Path holds the keys and list indexes, outermost first.
	Path []string
	// Names stand beside the value, as in {name: DB_PASSWORD, value: x}.
	Names []string
	// Text is empty unless the value is a string.
	Text string
}

// Hidden reports whether a comparison of documents must not show the value. In the spec of
// an object of Cluster API or HyperShift, it also hides what a cause of a rollout hides.
func (f Field) Hidden() bool {
	if f.secretByName() || f.isFileOfConfigMap() || Content(f.Text) {
		return true
	}
	if !f.inSpecOfMachines() {
		return false
	}
	path := strings.Join(f.Path, ".")
	return Described(f.Group, f.Kind, path) || Bootstrap(path) || !Printable(path, f.Text)
}

// Private reports whether a stored copy of a document must not hold the value. That is what
// Hidden says, except for the ordinary text that rules need in order to judge the copy, such as
// enumerations, flags and the templates of a ClusterClass.
func (f Field) Private() bool {
	path := strings.Join(f.Path, ".")
	switch {
	case Content(f.Text), Report(f.Text) != f.Text:
		return true
	case !f.Hidden(), f.describesVariable(), f.isPathOfFile():
		return false
	case f.secretByName(), provider.Sensitive(f.Group, f.Kind, path):
		return true
	case poolspec.Encrypted(f.Text): // git has the ciphertext too
		return false
	case f.Kind == "ClusterClass" && !Bootstrap(path): // a patch cannot be evaluated without its template
		return hasGeneratedWord(f.Text)
	case f.isUnknownArgument():
		return !neverSecret.MatchString(f.Text)
	}
	return !isOrdinary(placeholder.ReplaceAllString(f.Text, ""))
}

func (f Field) secretByName() bool {
	r := role{}
	for _, key := range f.Path {
		if isPairValue(key) {
			r = r.asValue()
		} else {
			r = r.named(key)
		}
	}
	for _, name := range f.Names {
		r = r.named(name)
	}
	return r.holdsCredential() || r.holdsLogin(f.Text) || r.script && !r.reference || Key(f.Path...)
}

func (f Field) inSpecOfMachines() bool {
	ofMachines := strings.HasSuffix(f.Group, "cluster.x-k8s.io") || f.Group == "hypershift.openshift.io"
	return ofMachines && len(f.Path) > 0 && f.Path[0] == "spec"
}

// isPathOfFile reports whether the field names a file of a bootstrap configuration, as causes do.
func (f Field) isPathOfFile() bool {
	return len(f.Path) > 1 && slices.Equal(f.Path[len(f.Path)-2:], []string{"files", "path"})
}

// argumentFields hold the flags or the environment of a program.
var argumentFields = regexp.MustCompile(`(?i)(args?|envs?|flags)$`)

// isUnknownArgument reports whether the field is the value of a variable of the environment, or
// of a flag that Kubernetes does not have. Nothing says that such a value is no password.
func (f Field) isUnknownArgument() bool {
	keys := strings.Split(strings.Join(f.Path, "/"), "/") // one may be the JSON pointer of a patch
	at := slices.IndexFunc(keys, argumentFields.MatchString)
	if at < 0 || len(f.Text) < minValue {
		return false
	}

	below := slices.DeleteFunc(keys[at+1:], func(key string) bool { return key == "-" || isIndex(key) })
	if len(below) > 0 && (below[len(below)-1] == "name" || slices.Contains(below, "valueFrom")) {
		return false
	}
	names := slices.DeleteFunc(below, isPairValue)
	if len(names) > 0 {
		return !kubeflags.IsFlag(names[0])
	}

	name, _, hasValue := strings.Cut(strings.TrimLeft(f.Text, "-"), "=")
	return hasValue && !kubeflags.IsFlag(strings.TrimRight(name, "+-"))
}

// describesVariable reports whether the field is in the schema of a variable, and is no value of it.
func (f Field) describesVariable() bool {
	isValue := func(key string) bool { return key == "default" || key == "example" || key == "enum" }
	return slices.Contains(f.Path, "openAPIV3Schema") && !slices.ContainsFunc(f.Path, isValue)
}

var (
	// lettersWithDigits is a word such as hunter2. Shorter ones are terms such as ext4.
	lettersWithDigits = regexp.MustCompile(`[A-Za-z0-9]*(?:[A-Za-z]\d|\d[A-Za-z])[A-Za-z0-9]*`)
	// placeholder is a variable without a default.
	placeholder = regexp.MustCompile(`\$\{\w+\}`)
	// measure is a quantity, a duration or the size of an instance.
	measure = regexp.MustCompile(`^(?:\d+(?:[KMGT]i?|ms|[hms]|xlarge))+$`)
)

// isOrdinary reports whether a text has only words, numbers and versions, and is one line.
func isOrdinary(text string) bool {
	if strings.Contains(strings.TrimSpace(text), "\n") || hasGeneratedWord(text) {
		return false
	}
	for _, word := range lettersWithDigits.FindAllString(termWithDigit.ReplaceAllString(text, ""), -1) {
		if len(word) >= minNamed && !measure.MatchString(word) {
			return false
		}
	}
	return true
}
