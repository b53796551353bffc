package mask

import (
	"regexp"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/memo"
)

// nameClass is how strongly a name suggests that its value is a credential. Higher is more certain.
type nameClass int

const (
	ordinaryName nameClass = iota
	// userName, such as --user, has a credential only in the form user:password.
	userName
	// keyName, such as topologyKey, usually precedes the key of a label or a map.
	keyName
	// secretName, such as pullSecret, usually precedes the name of a Secret.
	secretName
	// credentialIfAssigned, such as pass, is a credential in pass=x, but only a word in a sentence.
	credentialIfAssigned
	// tokenName, such as apiToken, is a credential unless its value is a setting, such as false or a path.
	tokenName
	// passwordName, such as bindpw, is a credential whatever is assigned to it.
	passwordName
)

// classOf classifies the name of a field, a flag, a header or a variable, in any case style.
func classOf(name string) nameClass { return recentClasses.Get(name, classify) }

var recentClasses memo.Cache[nameClass]

func classify(name string) nameClass {
	if !mayNameCredential(name) {
		return ordinaryName
	}

	words := snakeCase(name)
	if neutralSuffix.mayMatch(words) {
		words = neutralSuffix.pattern.ReplaceAllString(words, "")
	}

	class := classByEnding(words)
	if class < credentialIfAssigned && isKeyOrSecretOfEnvironment(name, words) {
		return credentialIfAssigned
	}
	if class == ordinaryName && hasInnerCredential(name) {
		return credentialIfAssigned
	}
	return class
}

func classByEnding(snakeCaseName string) nameClass {
	for _, ending := range classesByEnding {
		if ending.names.matches(snakeCaseName) {
			return ending.class
		}
	}
	return ordinaryName
}

// isKeyOrSecretOfEnvironment recognizes LUKS_KEY and WEBHOOK_SECRET. Unlike a field with such a name, an
// environment variable seldom holds the key of a label or the name of an object.
func isKeyOrSecretOfEnvironment(name, snakeCaseName string) bool {
	isKeyOrSecret := strings.HasSuffix(snakeCaseName, "_key") || strings.HasSuffix(snakeCaseName, "secret")
	return isEnvironmentName(name) && isKeyOrSecret && !notCredential.MatchString(snakeCaseName)
}

// hasInnerCredential recognizes names such as DB_PASSWORD_PROD and passwordHash.
func hasInnerCredential(name string) bool {
	words := snakeCase(name[strings.LastIndexByte(name, '.')+1:])
	hasWord := innerPassword.matches(words) || isEnvironmentName(name) && innerToken.matches(words)
	return hasWord && !aboutCredential.MatchString(words)
}

// The expressions below match names in snake case. The strings after each are a cheap pre-check: every
// match contains one of them, or ends with one.
var (
	// classesByEnding is ordered from the most certain class to the least, and the first match counts.
	classesByEnding = []struct {
		class nameClass
		names hintedRegexp
	}{
		{passwordName, regexpWithHints(`(passw(or)?d|pass_?(phrase|code)|pwd|psk|_pass|_pw|(admin|bind|key|require|root|ssh|store|user)(pass|pw))$`, "pass", "pw", "psk")},
		{tokenName, regexpWithHints(`(token|signature|authorization|cookie|^auth|bearer|^basic|secret_?id)$`, "token", "signature", "auth", "cookie", "bearer", "basic", "secret")},
		{tokenName, qualifiedCredential},
		{credentialIfAssigned, regexpWithHints(`(^|_)(pass(in|out)?|pw|auth|jwt|otp|pat|sas|snmp_community|(access|activation|auth|enrollment|reg|registration)_?code)$`,
			"pass", "pw", "auth", "jwt", "otp", "pat", "sas", "community", "code")},
		{secretName, regexpWithHints(`(secret|credentials?|creds?)$`, "secret", "cred")},
		{keyName, regexpWithSuffixes(`(^|_)(key|license)$`, "key", "license")},
		{userName, regexpWithHints(`(user(_?(name|info))?|login)$`, "user", "login")},
	}

	// qualifiedCredential is a key or secret whose prefix shows that it is a credential, such as api_key.
	qualifiedCredential = regexpWithSuffixes(`(access|account|activation|api|(^|_)app|application|auth|certificate|client|consumer|encryption|enrollment|hmac|`+
		`license|master|private|registration|secret|setup|shared|signing|subscription|unseal)_?key$|`+
		`((^|_)api|(^|_)app|application|client|consumer|application_credential|encryption|hmac|jwt|shared|signing)_?secret$`, "key", "secret")

	// neutralSuffix ends a name without changing its meaning, as in client-key-data and password2.
	neutralSuffix = regexpWithSuffixes(`(_(value|data|text|plain|plaintext|string|hex|b64|base64)|_?\d+)+$`,
		"value", "data", "text", "plain", "string", "hex", "0", "1", "2", "3", "4", "5", "6", "7", "8", "9")
	// notCredential matches environment variables that only look like credentials, such as PULL_SECRET.
	notCredential = regexp.MustCompile(`(^|_)(pull|tls|data|public|kms|topology|label|taint|tag)_(secret|key)$`)
	// aboutCredential ends a name that describes a credential, such as TOKEN_TTL.
	aboutCredential = regexp.MustCompile(`(name|names|namespace|ref|reference|path|file|dir|url|uri|endpoint|type|kind|mode|method|policy|authentication|` +
		`stdin|env|source|_id|version|length|ttl|seconds|timeout|expiry|expiration|_at|enabled|required)$`)
	// innerPassword and innerToken match a credential's word before the end of a name.
	innerPassword = regexpWithHints(`passw(or)?d_|passphrase_`, "pass")
	innerToken    = regexpWithHints(`(^|_)(token|pass|api_?key)_`, "token_", "pass_", "key_")
)

// nameHints has a substring of every name that is not an ordinaryName. Reports of large fleets have too
// many words to try the regular expressions on all.
var nameHints = []string{
	"pass", "pw", "psk", "token", "secret", "key", "cred", "signature", "auth", "bearer", "basic", "cookie",
	"jwt", "otp", "pat", "sas", "community", "code", "license", "user", "login",
}

func mayNameCredential(name string) bool { return recentlyHinted.Get(name, hasNameHint) }

var recentlyHinted memo.Cache[bool]

func hasNameHint(name string) bool {
	return hasHint(strings.ToLower(name), nameHints, strings.Contains)
}

func isEnvironmentName(name string) bool { return name == strings.ToUpper(name) }

var wordOfName = regexp.MustCompile(`[A-Z]?[a-z0-9]+|[A-Z][A-Z0-9]*[a-z0-9]*`)

// snakeCase makes x_api_key of --x-api-key, xApiKey and X_API_KEY.
func snakeCase(name string) string {
	return strings.ToLower(strings.Join(wordOfName.FindAllString(name, -1), "_"))
}

// booleanFlagPrefix begins a flag that takes no value, such as --with-token.
var booleanFlagPrefix = regexp.MustCompile(`^--?(no|with|without|ask|skip|use|enable|disabled?|show|generate|allow)-`)

var flagWithoutValue = regexp.MustCompile(`^--?[A-Za-z][\w.-]*$`)
