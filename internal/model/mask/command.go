package mask

import (
	"regexp"
	"strings"
)

// Providers that provision over SSH or through a VM extension quote the command that failed, and
// others quote their requests. This file has the places of credentials that no name gives away.

// argument is one word of a command line. Its quotes may be escaped or cut off.
const argument = `(\\+"(?:[^"\\]|\\+[^"\\])*|"[^"\n]*|'[^'\n]*|(?:[;|&]*[^\s"'\\;|&])+)`

// anyArgument is one that is passed over, with its closing quote.
const anyArgument = `(?:"[^"\n]*"|'[^'\n]*'|[^\s;|&]+?)`

// between separates two words. Python and JSON print a command as a list of quoted ones.
const between = `(?:\\*["'],\s*\\*["']|\s+)`

// inCommand is a character of a command. A separator of the shell ends it, unless it is inside a word,
// is an escaped line end, or begins a parameter of a header such as "; charset=".
const inCommand = `(?:\\\n|; [\w-]+=|[^\n;|&]|[;|&][^\s;|&])`

// sameCommand is the text between a program and one of its options.
const sameCommand = between + `(?:` + inCommand + `*?` + between + `)?`

// readsCredential is a word of a command or a file that gets a credential as its input.
const readsCredential = `(?:passw|passphrase|token|secret|\blogin\b|\bkinit\b|\bcryptsetup\b|\brealm join\b|\bsudo -S\b)`

// opensslCipher is a command of openssl that takes a key: enc, or the name of a cipher.
const opensslCipher = `(?:enc|aes|aria|bf|camellia|cast|chacha|des|idea|rc[245]|seed|sm4)[\w-]*`

// place is where a text has a credential.
type place struct {
	// hints are as plainWords writes them. Every match has one of them.
	hints []string
	// pattern has one group, which holds the credential.
	pattern *regexp.Regexp
	// secret finds the credential in the group. It is empty if there is none.
	secret func(group string) span
}

// option is the place of a short option's argument, for the programs that begin with these names.
func option(letters string, programs ...string) place {
	pattern := `\b(?i:` + strings.Join(programs, "|") + `)\w*` + sameCommand + `-[` + letters + `]` + between + `?` + argument
	return place{programs, regexp.MustCompile(pattern), wholeArgument}
}

func matching(pattern string, secret func(string) span, hints ...string) place {
	return place{hints, regexp.MustCompile(pattern), secret}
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
var webhook = matching(`(?:`+strings.ReplaceAll(strings.Join(webhookPaths, "|"), "/", `\\*/`)+`)([\w@-]+(?:\\*/[\w@-]+)*)`, all, "hook", "telegram")

// hostedWebhook is that of Mattermost or Rocket.Chat, on any host. Only its length tells it from a name.
var hostedWebhook = matching(`://[^\s/]+/hooks/([a-z0-9]{26}|[A-Za-z0-9]{17,24}/[A-Za-z0-9]{48})\b`, all, "/hooks/")

var places = []place{
	// What stands beside a user is the password, for any program.
	matching(between+`(?:-[uUD]|--user(?:name)?)(?:=|`+between+`)`+anyArgument+between+`-[pPw]`+between+argument, unlessPortOrPath, passwordOptions...),
	matching(between+`-[pPw]`+between+argument+`\\*["']?`+between+`(?:-[uU]|--user(?:name)?)\b`, unlessPortOrPath, passwordOptions...),
	matching(`(?:^|`+between+`)-[uU]`+between+argument, passwordAfterUser, " -u ", ` -u\`),
	// A word that ends in a colon shows a sentence: "login failed: ssh -p 22".
	matching(`\blogin`+between+`(?:[^\s;|&]*[^\s;|&:]`+between+`)*?-p(?:=|`+between+`)?`+argument, wholeArgument, "login"),

	// Standard input.
	matching(`\b(?:echo(?: -\w+)?|printf(?: ["']?%s(?:\\+n)?["']?)?) `+argument+`\\*["']? ?(?:\||>>?) ?`+inCommand+`*?`+readsCredential, wholeArgument, "echo", "printf"),
	matching(readsCredential+inCommand+`*?<<< ?`+argument, wholeArgument, "<<<"),

	// Programs with a syntax of their own.
	matching(`\b(?:curl|etcdctl)`+sameCommand+`(?:-[a-zA-Z]*[uU]`+between+`?|--user(?:=|`+between+`))`+argument, passwordOrToken, "curl", "etcdctl"),
	matching(`\bsshpass`+between+`-p`+between+`?`+argument, wholeArgument, "sshpass"),
	matching(`\brhc`+between+`connect`+sameCommand+`-[ap]`+between+argument, wholeArgument, "rhc"),
	matching(`\bmysql\w*`+sameCommand+`-p`+argument, wholeArgument, "mysql"),
	matching(`\b(?:net ads|smbclient)`+sameCommand+`-U`+between+`?[^\s%]+%`+argument, wholeArgument, "net ads", "smbclient"),
	option("P", "ipmitool", "sqlcmd", "unzip"),
	option("p", "useradd", "usermod"),
	option("t", "k3s agent", "k3s server", "rke2 agent", "rke2 server"),
	option("a", "redis-cli"),
	option("w", "ldap", "ipa-client-install"),
	option("r", "suseconnect"),
	option("cAX", "snmpget", "snmpwalk"),
	matching(`\b(?:vault (?:login|operator unseal)|(?:pro|ua) attach)(?: -\S+)* `+argument, unlessPlainWord, "vault", "attach"),
	matching(`\b(?:htpasswd -[^\Wn]*b[^\Wn]* [^\s;|&-][^\s;|&]*|htpasswd -\w*b\w*(?: \S*/\S*)?|wpa_passphrase|user set password) `+anyArgument+` `+argument, wholeArgument, "pass"),
	matching(`(?i)\b(?:identified by|ConvertTo-SecureString(?: -String)?) (\\*["'][^"'\\\n]*)`, wholeArgument, "identified by", "securestring"),
	matching(`\bopenssl`+between+opensslCipher+sameCommand+`--?[kK](?:=|`+between+`)`+argument, wholeArgument, "openssl"),
	matching(`\bopenssl`+sameCommand+`-(?:hmac|srppass)`+between+argument, wholeArgument, "openssl"),
	matching(`-(?:mac|kdf|pkey)opt`+between+`["']?(?:hex)?(?:key|pass|secret):`+argument, wholeArgument, "-macopt", "-kdfopt", "-pkeyopt"),
	matching(`\bopenssl`+between+`passwd(?:`+between+`(?:-salt`+between+anyArgument+`|-(?:[156]|apr1|aixmd5|crypt)))+`+between+argument, unlessOption, "openssl"),

	// Files: .netrc, and the list of cloud-init's chpasswd.
	matching(`\bmachine \S+\s+login \S+\s+password `+argument, wholeArgument, "login"),
	matching(`\bchpasswd:(?:\s|\\+n|expire: \w+)+list: ?[|>]?-?((?:(?:\s|\\+n)+(?:- )?[\w.-]+:[^\s\\][^\n\\]*)+)`, afterColon, "chpasswd"),

	// user:password@host, without a scheme.
	matching(`(?:^|[\s"'=(\[,])([\w.%+-]+:[^\s"'\\/][^\s"'\\]*@[\w\[][\w.-]*:?)`, passwordBeforeHost, "@"),
	// The user of vSphere has a domain. Unlike in git@host:org/repo@ref, no path follows.
	matching(`\b[\w.+-]+@[\w.-]+\.[A-Za-z]+:([^\s"'\\/]+)@[\w.-]+`, all, "@"),
	// Parameters that are credentials only in a URL.
	matching(`(?i)(?:[?&]|\\u0026|&amp;)(?:sig|key|code|hmac)=([\w%+/=.~!*$@-]+)`, all, "sig=", "key=", "code=", "hmac="),
	webhook,
	hostedWebhook,
	// An element of XML, as in the SOAP requests of vSphere. JSON may have escaped it.
	matching(`(?i)(?:<|\\u003c|&lt;)(?:\w+:)?\w*(?:password|passwd|passphrase|secret|token|apikey)(?:\s[^<>]*)?(?:>|\\u003e|&gt;)`+
		`\s*((?:<!\[CDATA\[.*?\]\]>)|[^<\n]+?)\s*(?:</|\\u003c/|&lt;/)`, all, "</", `\u003c/`, "&lt;/"),
	// One whose end is cut off. Without a space it is no placeholder in a sentence.
	matching(`(?i)<(?:\w+:)?\w*password>([^\s<>"'@:,.;)\]][^\s<]*)$`, all, "password>"),
	// The tokens of GitHub, GitLab, Slack, OpenShift, Vault and Tailscale, and the keys of age.
	matching(`\b((?:gh[pousr]_|glpat-|xox[abprs]-|sha256~|hvs\.|tskey-|AGE-SECRET-KEY-1)[\w-]{20,})`, all,
		"ghp_", "gho_", "ghu_", "ghs_", "ghr_", "glpat-", "xox", "sha256~", "hvs.", "tskey-", "age-secret-key-1"),
}

// plainWords writes a text in lower case, with spaces in the place of quotes and line ends, and one
// at the start. A hint can then tell the option -p from a name such as eu-prod.
func plainWords(text string) string {
	return " " + strings.Map(spaceForSeparator, strings.ToLower(text))
}

func spaceForSeparator(r rune) rune {
	switch r {
	case '"', '\'', '\t', '\n', '\r', '\f':
		return ' '
	}
	return r
}

// mayBeIn takes the result of plainWords.
func (p place) mayBeIn(words string) bool { return hasHint(words, p.hints, strings.Contains) }

// An item of a list is one argument, also if it has spaces.
var (
	startOfItem = regexp.MustCompile(`-\w\\*["'],\s*\\*["']$`)
	restOfItem  = regexp.MustCompile(`^[^"'\\\n]*`)
)

func (p place) find(text string) []span {
	var spans []span
	for _, match := range p.pattern.FindAllStringSubmatchIndex(text, -1) {
		start, end := match[2], match[3]
		if startOfItem.MatchString(text[max(0, start-lookBehind):start]) {
			end += len(restOfItem.FindString(text[end:]))
		}
		found := p.secret(text[start:end])
		spans = append(spans, span{start + found.start, start + found.end})
	}
	return spans
}

func all(group string) span { return span{0, len(group)} }

func unquoted(word string) string { return strings.TrimLeft(word, `\"'`) }

// wholeArgument keeps the opening quote, a variable, and the next option of a flag without a value.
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

// unlessPortOrPath is for an option that has other meanings too.
func unlessPortOrPath(word string) span {
	value := unquoted(word)
	if len(value) < minValue || ports.MatchString(value) || filePath.MatchString(value) || flagWithoutValue.MatchString(value) {
		return span{}
	}
	return wholeArgument(word)
}

// unlessOption is for an argument that a command may lack.
func unlessOption(word string) span {
	if strings.ContainsAny(word[:1], "-<>") {
		return span{}
	}
	return wholeArgument(word)
}

// unlessPlainWord is for a place at which a sentence may go on: "vault login failed".
func unlessPlainWord(word string) span {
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
	if password.end-password.start < minValue || userWithColons.MatchString(unquoted(word)) {
		return span{}
	}
	return password
}

// passwordOrToken takes the user for a token if the password is empty.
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
