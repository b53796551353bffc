package mask

import (
	"regexp"
	"strings"
)

// Providers that provision over SSH or through a VM extension quote the command that failed, and others
// quote their requests. This file finds the credentials there that no name identifies.

// capturedArgument is one word of a command line. Its quotes may be escaped or cut off.
const capturedArgument = `(\\+"(?:[^"\\]|\\+[^"\\])*|"[^"\n]*|'[^'\n]*|(?:[;|&]*[^\s"'\\;|&])+)`

// skippedArgument is an argument to skip, with its closing quote.
const skippedArgument = `(?:"[^"\n]*"|'[^'\n]*'|[^\s;|&]+?)`

// wordGap separates two words. Python and JSON print a command as a list of quoted ones.
const wordGap = `(?:\\*["'],\s*\\*["']|\s+)`

// commandCharacter is a character of a command. A separator of the shell ends it, unless it is inside a word,
// is an escaped line end, or begins a parameter of a header such as "; charset=".
const commandCharacter = `(?:\\\n|; [\w-]+=|[^\n;|&]|[;|&][^\s;|&])`

// otherArguments is the text between a program and one of its options.
const otherArguments = wordGap + `(?:` + commandCharacter + `*?` + wordGap + `)?`

// readsCredential is a word of a command or a file that gets a credential as its input.
const readsCredential = `(?:passw|passphrase|token|secret|\blogin\b|\bkinit\b|\bcryptsetup\b|\brealm join\b|\bsudo -S\b)`

// opensslCipher is a command of openssl that takes a key: enc, or the name of a cipher.
const opensslCipher = `(?:enc|aes|aria|bf|camellia|cast|chacha|des|idea|rc[245]|seed|sm4)[\w-]*`

// credentialPattern describes one position at which a text has a credential.
type credentialPattern struct {
	// hints are a cheap pre-check: the result of textForHints contains one of them for every match.
	hints []string
	// pattern has one group, which holds the credential.
	pattern *regexp.Regexp
	// locateSecret finds the credential in the group. The span is empty if there is none.
	locateSecret func(group string) span
}

// optionPattern matches the argument of a short option, for the programs that begin with these names.
func optionPattern(letters string, programs ...string) credentialPattern {
	pattern := `\b(?i:` + strings.Join(programs, "|") + `)\w*` + otherArguments + `-[` + letters + `]` + wordGap + `?` + capturedArgument
	return newPattern(pattern, wholeArgument, programs...)
}

func newPattern(pattern string, secret func(string) span, hints ...string) credentialPattern {
	return credentialPattern{hints: hints, pattern: regexp.MustCompile(pattern), locateSecret: secret}
}

// passwordOptions are the hints of -p and -w, before a space or an escaped quote.
var passwordOptions = []string{" -p ", " -w ", ` -p\`, ` -w\`}

// webhookPaths precede the part of an address that lets anybody post to it.
var webhookPaths = []string{
	`hooks\.slack(?:-gov)?\.com/(?:services|workflows|triggers|commands|actions)/`,
	`discord(?:app)?\.com/api/(?:v\d+/)?webhooks/`,
	`\.office(?:365)?\.com/webhook(?:b2)?/`,
	`hooks\.zapier\.com/hooks/catch/`,
	`api\.telegram\.org/bot\d+:`,
}

// webhook allows for the escaped slashes of JSON.
var webhook = newPattern(`(?:`+strings.ReplaceAll(strings.Join(webhookPaths, "|"), "/", `\\*/`)+`)([\w@-]+(?:\\*/[\w@-]+)*)`, wholeGroup, "hook", "telegram")

// hostedWebhook is that of Mattermost or Rocket.Chat, on any host. Only its length distinguishes it.
var hostedWebhook = newPattern(`://[^\s/]+/hooks/([a-z0-9]{26}|[A-Za-z0-9]{17,24}/[A-Za-z0-9]{48})\b`, wholeGroup, "/hooks/")

var credentialPatterns = []credentialPattern{
	// For any program, -p or -w next to a user option is the password.
	newPattern(wordGap+`(?:-[uUD]|--user(?:name)?)(?:=|`+wordGap+`)`+skippedArgument+wordGap+`-[pPw]`+wordGap+capturedArgument, argumentUnlessPortOrPath, passwordOptions...),
	newPattern(wordGap+`-[pPw]`+wordGap+capturedArgument+`\\*["']?`+wordGap+`(?:-[uU]|--user(?:name)?)\b`, argumentUnlessPortOrPath, passwordOptions...),
	newPattern(`(?:^|`+wordGap+`)-[uU]`+wordGap+capturedArgument, passwordAfterUser, " -u ", ` -u\`),
	// A word that ends in a colon shows a sentence: "login failed: ssh -p 22".
	newPattern(`\blogin`+wordGap+`(?:[^\s;|&]*[^\s;|&:]`+wordGap+`)*?-p(?:=|`+wordGap+`)?`+capturedArgument, wholeArgument, "login"),

	// Standard input.
	newPattern(`\b(?:echo(?: -\w+)?|printf(?: ["']?%s(?:\\+n)?["']?)?) `+capturedArgument+`\\*["']? ?(?:\||>>?) ?`+commandCharacter+`*?`+readsCredential, wholeArgument, "echo", "printf"),
	newPattern(readsCredential+commandCharacter+`*?<<< ?`+capturedArgument, wholeArgument, "<<<"),

	// Programs with a syntax of their own.
	newPattern(`\b(?:curl|etcdctl)`+otherArguments+`(?:-[a-zA-Z]*[uU]`+wordGap+`?|--user(?:=|`+wordGap+`))`+capturedArgument, passwordOrToken, "curl", "etcdctl"),
	newPattern(`\bsshpass`+wordGap+`-p`+wordGap+`?`+capturedArgument, wholeArgument, "sshpass"),
	newPattern(`\brhc`+wordGap+`connect`+otherArguments+`-[ap]`+wordGap+capturedArgument, wholeArgument, "rhc"),
	newPattern(`\bmysql\w*`+otherArguments+`-p`+capturedArgument, wholeArgument, "mysql"),
	newPattern(`\b(?:net ads|smbclient)`+otherArguments+`-U`+wordGap+`?[^\s%]+%`+capturedArgument, wholeArgument, "net ads", "smbclient"),
	optionPattern("P", "ipmitool", "sqlcmd", "unzip"),
	optionPattern("p", "useradd", "usermod"),
	optionPattern("t", "k3s agent", "k3s server", "rke2 agent", "rke2 server"),
	optionPattern("a", "redis-cli"),
	optionPattern("w", "ldap", "ipa-client-install"),
	optionPattern("r", "suseconnect"),
	optionPattern("cAX", "snmpget", "snmpwalk"),
	newPattern(`\b(?:vault (?:login|operator unseal)|(?:pro|ua) attach)(?: -\S+)* `+capturedArgument, argumentUnlessPlainWord, "vault", "attach"),
	newPattern(`\b(?:htpasswd -[^\Wn]*b[^\Wn]* [^\s;|&-][^\s;|&]*|htpasswd -\w*b\w*(?: \S*/\S*)?|wpa_passphrase|user set password) `+skippedArgument+` `+capturedArgument, wholeArgument, "pass"),
	newPattern(`(?i)\b(?:identified by|ConvertTo-SecureString(?: -String)?) (\\*["'][^"'\\\n]*)`, wholeArgument, "identified by", "securestring"),
	newPattern(`\bopenssl`+wordGap+opensslCipher+otherArguments+`--?[kK](?:=|`+wordGap+`)`+capturedArgument, wholeArgument, "openssl"),
	newPattern(`\bopenssl`+otherArguments+`-(?:hmac|srppass)`+wordGap+capturedArgument, wholeArgument, "openssl"),
	newPattern(`-(?:mac|kdf|pkey)opt`+wordGap+`["']?(?:hex)?(?:key|pass|secret):`+capturedArgument, wholeArgument, "-macopt", "-kdfopt", "-pkeyopt"),
	newPattern(`\bopenssl`+wordGap+`passwd(?:`+wordGap+`(?:-salt`+wordGap+skippedArgument+`|-(?:[156]|apr1|aixmd5|crypt)))+`+wordGap+capturedArgument, argumentUnlessOption, "openssl"),

	// Files: .netrc, and the list of cloud-init's chpasswd.
	newPattern(`\bmachine \S+\s+login \S+\s+password `+capturedArgument, wholeArgument, "login"),
	newPattern(`\bchpasswd:(?:\s|\\+n|expire: \w+)+list: ?[|>]?-?((?:(?:\s|\\+n)+(?:- )?[\w.-]+:[^\s\\][^\n\\]*)+)`, afterColon, "chpasswd"),

	// user:password@host, without a scheme.
	newPattern(`(?:^|[\s"'=(\[,])([\w.%+-]+:[^\s"'\\/][^\s"'\\]*@[\w\[][\w.-]*:?)`, passwordBeforeHost, "@"),
	// The user of vSphere has a domain. Unlike in git@host:org/repo@ref, no path follows.
	newPattern(`\b[\w.+-]+@[\w.-]+\.[A-Za-z]+:([^\s"'\\/]+)@[\w.-]+`, wholeGroup, "@"),
	// Parameters that are credentials only in a URL.
	newPattern(`(?i)(?:[?&]|\\u0026|&amp;)(?:sig|key|code|hmac)=([\w%+/=.~!*$@-]+)`, wholeGroup, "sig=", "key=", "code=", "hmac="),
	webhook,
	hostedWebhook,
	// An element of XML, as in the SOAP requests of vSphere. JSON may have escaped it.
	newPattern(`(?i)(?:<|\\u003c|&lt;)(?:\w+:)?\w*(?:password|passwd|passphrase|secret|token|apikey)(?:\s[^<>]*)?(?:>|\\u003e|&gt;)`+
		`\s*((?:<!\[CDATA\[.*?\]\]>)|[^<\n]+?)\s*(?:</|\\u003c/|&lt;/)`, wholeGroup, "</", `\u003c/`, "&lt;/"),
	// One whose end is cut off. Without a space it is no placeholder in a sentence.
	newPattern(`(?i)<(?:\w+:)?\w*password>([^\s<>"'@:,.;)\]][^\s<]*)$`, wholeGroup, "password>"),
	// The tokens of GitHub, GitLab, Slack, OpenShift, Vault and Tailscale, and the keys of age.
	newPattern(`\b((?:gh[pousr]_|glpat-|xox[abprs]-|sha256~|hvs\.|tskey-|AGE-SECRET-KEY-1)[\w-]{20,})`, wholeGroup,
		"ghp_", "gho_", "ghu_", "ghs_", "ghr_", "glpat-", "xox", "sha256~", "hvs.", "tskey-", "age-secret-key-1"),
}

// textForHints writes a text in lower case, with spaces in the place of quotes and line ends, and one
// at the start. A hint can then tell the option -p from a name such as eu-prod.
func textForHints(text string) string {
	return " " + strings.Map(spaceForSeparator, strings.ToLower(text))
}

func spaceForSeparator(r rune) rune {
	switch r {
	case '"', '\'', '\t', '\n', '\r', '\f':
		return ' '
	}
	return r
}

// mayBeIn reports whether the pattern can match. words is the result of textForHints.
func (p credentialPattern) mayBeIn(words string) bool {
	return hasHint(words, p.hints, strings.Contains)
}

// An item of a list is one argument, also if it has spaces.
var (
	startOfItem = regexp.MustCompile(`-\w\\*["'],\s*\\*["']$`)
	restOfItem  = regexp.MustCompile(`^[^"'\\\n]*`)
)

// find returns the spans of the credentials that the pattern matches.
func (p credentialPattern) find(text string) []span {
	var spans []span
	for _, match := range p.pattern.FindAllStringSubmatchIndex(text, -1) {
		start, end := match[2], match[3]
		if startOfItem.MatchString(text[max(0, start-lookBehind):start]) {
			end += len(restOfItem.FindString(text[end:]))
		}
		found := p.locateSecret(text[start:end])
		spans = append(spans, span{start + found.start, start + found.end})
	}
	return spans
}

func wholeGroup(group string) span { return span{0, len(group)} }

func unquoted(word string) string { return strings.TrimLeft(word, `\"'`) }

// wholeArgument hides an argument without its opening quote, unless it is a variable or the next option.
func wholeArgument(word string) span {
	value := unquoted(word)
	if strings.HasPrefix(word, "--") || isVariable(value) {
		return span{}
	}
	return span{len(word) - len(value), len(word)}
}

var shellVariable = regexp.MustCompile(`^\$(?:[A-Z_]+$|[{(])`)

func isVariable(word string) bool { return shellVariable.MatchString(word) }

var ports = regexp.MustCompile(`^\d{1,5}(?::\d{1,5})?$`)

// argumentUnlessPortOrPath is for an option that has other meanings too.
func argumentUnlessPortOrPath(word string) span {
	value := unquoted(word)
	if len(value) < minSecretLength || ports.MatchString(value) || filePath.MatchString(value) || flagWithoutValue.MatchString(value) {
		return span{}
	}
	return wholeArgument(word)
}

// argumentUnlessOption is for an argument that a command may lack.
func argumentUnlessOption(word string) span {
	if strings.ContainsAny(word[:1], "-<>") {
		return span{}
	}
	return wholeArgument(word)
}

// argumentUnlessPlainWord is for a place at which a sentence may go on: "vault login failed".
func argumentUnlessPlainWord(word string) span {
	isSetting := strings.Contains(strings.TrimRight(word, "="), "=")
	if isSetting || strings.HasPrefix(word, "-") || isPlainWord(strings.TrimRight(word, ":,")) {
		return span{}
	}
	return wholeArgument(word)
}

func afterColon(word string) span {
	user, password, found := strings.Cut(word, ":")
	if !found || isVariable(password) {
		return span{}
	}
	return span{len(user) + len(":"), len(word)}
}

// passwordAfterUser is for a program that may also take user:group, or a URL.
func passwordAfterUser(word string) span {
	password := afterColon(word)
	if password.end-password.start < minSecretLength || userWithColons.MatchString(unquoted(word)) {
		return span{}
	}
	return password
}

// passwordOrToken hides the password of user:password or, if that is empty, the user, which is then a token.
func passwordOrToken(word string) span {
	if user, password, found := strings.Cut(word, ":"); found && password == "" {
		return wholeArgument(user)
	}
	return afterColon(word)
}

// notUserinfo is an image with a tag and a digest, such as pause:3.10@sha256:..., or a member of
// a policy of Google Cloud.
var notUserinfo = regexp.MustCompile(`@sha(?:1|256|384|512):$|^(?:mailto|serviceAccount|system|arn|urn):`)

func passwordBeforeHost(address string) span {
	if notUserinfo.MatchString(address) {
		return span{}
	}
	return afterColon(address[:strings.LastIndexByte(address, '@')])
}
