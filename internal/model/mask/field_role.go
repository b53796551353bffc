package mask

import (
	"strings"
	"sync"
)

// fieldRole is what the names of a field and its ancestors say about its value. A walk over a document
// starts with the zero value, and calls child for each key on its way down.
type fieldRole struct {
	// All descendants of a field inherit the first three.

	// underSecretName is true at and below a name such as credentials or protectedSettings.
	underSecretName bool
	// inScript is true at and below a name such as userData or preKubeadmCommands.
	inScript bool
	// schemaless is true where users choose the keys, as in the value of a topology variable.
	schemaless bool

	// The others depend only on the innermost name.

	// namesCredential is true for a name such as registryAuth. Its text is a credential, but
	// registryAuth.server is not.
	namesCredential bool
	// isReference is true for a name such as secretName or tokenFile, which only points at a secret.
	isReference bool
	// class says how surely the name means a credential; a greater class is surer.
	class nameClass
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
		if part != "" && !isListIndex(part) {
			r = r.child(part)
		}
	}
	return r
}

// isListIndex includes "-", with which a JSON pointer means the end of a list.
func isListIndex(segment string) bool { return segment == "-" || isDigits(segment) }

// asValue returns the role of a child named "value". That name says nothing, so password.value is as
// secret as password.
func (r fieldRole) asValue() fieldRole {
	r.schemaless = true
	r.isReference = false
	return r
}

func (r fieldRole) holdsCredential() bool {
	return (r.underSecretName || r.namesCredential) && !r.isReference
}

func (r fieldRole) holdsScript() bool { return r.inScript && !r.isReference }

// holdsUserAndPassword recognizes a field such as `proxyUser: robot:sunshine`.
func (r fieldRole) holdsUserAndPassword(text string) bool {
	if r.class != userName || !userBeforeColon.MatchString(text) {
		return false
	}
	return passwordAfterUser(text) != span{}
}

// nameKeys are the fields that name the value beside them.
var nameKeys = []string{"name", "key", "path"}

func isValueKey(key string) bool { return key == "value" || key == "values" }

// roleOf returns what one name implies, regardless of its ancestors.
func roleOf(name string) fieldRole {
	if cached, found := roles.Load(name); found {
		return cached.(fieldRole)
	}
	normalized := normalize(name)
	class := classOf(name)
	r := fieldRole{
		underSecretName: strings.Contains(normalized, "protectedsettings") || hasSecretWord(normalized),
		inScript:        scriptName.matches(name),
		schemaless:      name == "default" || name == "valuesObject", // of an OpenAPI schema, and of Argo CD
		namesCredential: class >= credentialIfAssigned || IsSecretKey(name) || endsLikeCredential(name),
		isReference:     hasReferenceSuffix(normalized),
		class:           class,
	}
	roles.Store(name, r)
	return r
}

func endsLikeCredential(name string) bool {
	return credentialEnding.matches(name) && !selectorKey.matches(name)
}

var (
	// credentialEnding matches the last word of a name, such as registryAuth or DB_PASS.
	credentialEnding = regexpWithSuffixes(`((^|[^A-Za-z])(?i:auth|pwd|pass|pw|creds?|sas|pat|jwt|otp)|[a-z0-9](Auth|Pwd|Pass|Pw|Creds?|SAS|PAT|JWT|OTP)|(?i:[a-z0-9][_-]?keys?|connection_?string))$`,
		"auth", "pwd", "pass", "pw", "cred", "creds", "sas", "pat", "jwt", "otp", "key", "keys", "string")
	// selectorKey ends like a credential, but names a label or an entry of a map.
	selectorKey = regexpWithSuffixes(`(?i)(topology|label|taint|tag|values|secret|configmap)[_-]?keys?$`, "key", "keys")
	// scriptName matches the fields of scripts and file contents, but not description or subscription.
	scriptName = regexpWithHints(`(?i)(^|[^e]|[^d]e)scripts?($|[^i])|user[_-]?data|custom[_-]?data|cloud[_-]?config|commands?($|to)|^(contents?|inline|additionalConfig|runcmd|bootcmd)$`,
		"script", "data", "config", "command", "content", "inline", "cmd")

	// roles caches roleOf, since a fleet repeats the same few names.
	roles sync.Map
)
