package mask

import (
	"regexp"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/memo"
)

// class is what a name says about its value. The classes are ordered by their certainty.
type class int

const (
	ordinaryName class = iota
	// userName has a credential only in the form user:password.
	userName
	// keyName is mostly that of a label or an entry of a map.
	keyName
	// secretName is mostly followed by the name of an object.
	secretName
	// settingName is a credential where it is assigned. In a sentence it is just a word, like "pass".
	settingName
	tokenName
	passwordName
)

// The expressions below match names in snake case.
var (
	endings = []struct {
		class class
		names hinted
	}{
		{passwordName, containing(`(passw(or)?d|pass_?(phrase|code)|pwd|psk|_pass|_pw|(admin|bind|key|require|root|ssh|store|user)(pass|pw))$`, "pass", "pw", "psk")},
		{tokenName, containing(`(token|signature|authorization|cookie|^auth|bearer|^basic|secret_?id)$`, "token", "signature", "auth", "cookie", "bearer", "basic", "secret")},
		{tokenName, qualified},
		{settingName, containing(`(^|_)(pass(in|out)?|pw|auth|jwt|otp|pat|sas|snmp_community|(access|activation|auth|enrollment|reg|registration)_?code)$`,
			"pass", "pw", "auth", "jwt", "otp", "pat", "sas", "community", "code")},
		{secretName, containing(`(secret|credentials?|creds?)$`, "secret", "cred")},
		{keyName, endingIn(`(^|_)(key|license)$`, "key", "license")},
		{userName, containing(`(user(_?(name|info))?|login)$`, "user", "login")},
	}

	// qualified is a key or a secret whose purpose shows that it is no label and no object.
	qualified = endingIn(`(access|account|activation|api|(^|_)app|application|auth|certificate|client|consumer|encryption|enrollment|hmac|`+
		`license|master|private|registration|secret|setup|shared|signing|subscription|unseal)_?key$|`+
		`((^|_)api|(^|_)app|application|client|consumer|application_credential|encryption|hmac|jwt|shared|signing)_?secret$`, "key", "secret")

	// encoding ends a name without changing its meaning, as in client-key-data and password2.
	encoding = endingIn(`(_(value|data|text|plain|plaintext|string|hex|b64|base64)|_?\d+)+$`,
		"value", "data", "text", "plain", "string", "hex", "0", "1", "2", "3", "4", "5", "6", "7", "8", "9")
	// notCredential is a variable of the environment that only looks like one.
	notCredential = regexp.MustCompile(`(^|_)(pull|tls|data|public|kms|topology|label|taint|tag)_(secret|key)$`)
	// aboutCredential ends a name that describes a credential, such as TOKEN_TTL.
	aboutCredential = regexp.MustCompile(`(name|names|namespace|ref|reference|path|file|dir|url|uri|endpoint|type|kind|mode|method|policy|authentication|` +
		`stdin|env|source|_id|version|length|ttl|seconds|timeout|expiry|expiration|_at|enabled|required)$`)
	innerPassword = containing(`passw(or)?d_|passphrase_`, "pass")
	innerToken    = containing(`(^|_)(token|pass|api_?key)_`, "token_", "pass_", "key_")
)

// nameHints has a part of every name that has a class. Reports of large fleets have too many
// words to try the expressions on all.
var nameHints = []string{
	"pass", "pw", "psk", "token", "secret", "key", "cred", "signature", "auth", "bearer", "basic", "cookie",
	"jwt", "otp", "pat", "sas", "community", "code", "license", "user", "login",
}

func mayHaveClass(name string) bool { return recentlyHinted.Get(name, hasNameHint) }

var recentlyHinted memo.Cache[bool]

func hasNameHint(name string) bool {
	return hasHint(strings.ToLower(name), nameHints, strings.Contains)
}

// classOf takes the name of a field, a flag, a header or a variable, in any style.
func classOf(name string) class { return recentClasses.Get(name, classify) }

var recentClasses memo.Cache[class]

func classify(name string) class {
	if !mayHaveClass(name) {
		return ordinaryName
	}

	words := snakeCase(name)
	if encoding.mayMatch(words) {
		words = encoding.pattern.ReplaceAllString(words, "")
	}

	found := ordinaryName
	for _, ending := range endings {
		if ending.names.matches(words) {
			found = ending.class
			break
		}
	}
	if found >= settingName {
		return found
	}

	// The environment has no labels, and seldom names an object.
	isKeyOrSecret := strings.HasSuffix(words, "_key") || strings.HasSuffix(words, "secret")
	if isEnvironmentName(name) && isKeyOrSecret && !notCredential.MatchString(words) {
		return settingName
	}
	if found == ordinaryName && hasInnerCredential(name) {
		return settingName
	}
	return found
}

// hasInnerCredential recognizes names such as DB_PASSWORD_PROD and passwordHash.
func hasInnerCredential(name string) bool {
	words := snakeCase(name[strings.LastIndexByte(name, '.')+1:])
	hasWord := innerPassword.matches(words) || isEnvironmentName(name) && innerToken.matches(words)
	return hasWord && !aboutCredential.MatchString(words)
}

func isEnvironmentName(name string) bool { return name == strings.ToUpper(name) }

var wordOfName = regexp.MustCompile(`[A-Z]?[a-z0-9]+|[A-Z][A-Z0-9]*[a-z0-9]*`)

// snakeCase makes x_api_key of --x-api-key, xApiKey and X_API_KEY.
func snakeCase(name string) string {
	return strings.ToLower(strings.Join(wordOfName.FindAllString(name, -1), "_"))
}

// switchPrefix begins a flag that takes no value, such as --with-token.
var switchPrefix = regexp.MustCompile(`^--?(no|with|without|ask|skip|use|enable|disabled?|show|generate|allow)-`)

var flagWithoutValue = regexp.MustCompile(`^--?[A-Za-z][\w.-]*$`)
