package mask

import "strings"

// Providers that provision over SSH or through a VM extension quote the command that failed. The tables
// of this file find the credentials in such a command that no name identifies, as in `sshpass -p SECRET`.
//
// Each row has an expression with one group, the function that finds the credential in that group, and
// hints: substrings without which the expression need not run.

// capturedArgument is a group for one word of a command line. It leaves out the closing quote, which a
// truncated message may lack.
const capturedArgument = `(` +
	`\\+"(?:[^"\\]|\\+[^"\\])*` + // \"two words
	`|"[^"\n]*` + // "two words
	`|'[^'\n]*` + // 'two words
	`|(?:[;|&]*[^\s"'\\;|&])+` + // word
	`)`

// skippedArgument is an argument to skip, with its closing quote.
const skippedArgument = `(?:"[^"\n]*"|'[^'\n]*'|[^\s;|&]+?)`

// wordGap separates two words. Python and JSON print a command as a list of quoted ones.
const wordGap = `(?:\\*["'],\s*\\*["']|\s+)`

// commandCharacter matches one step through a command, and does not pass the shell separator that ends it.
const commandCharacter = `(?:` +
	`\\\n` + // an escaped line end
	`|; [\w-]+=` + // a parameter of an HTTP header, such as "; charset="
	`|[^\n;|&]` + // an ordinary character
	`|[;|&][^\s;|&]` + // a separator inside a word
	`)`

// closingQuote is what capturedArgument leaves out, if the argument is quoted.
const closingQuote = `\\*["']?`

// printCommand is echo with an optional flag, or printf with an optional format such as '%s\n'.
const printCommand = `(?:echo(?: -\w+)?|printf(?: ["']?%s(?:\\+n)?["']?)?)`

const pipeOrRedirect = ` ?(?:\||>>?) ?`

// takesNameAndPassword is a command whose next two arguments are a name and its password.
const takesNameAndPassword = `(?:` +
	`htpasswd -[^\Wn]*b[^\Wn]* [^\s;|&-][^\s;|&]*` + // htpasswd -b FILE, without -n
	`|htpasswd -\w*b\w*(?: \S*/\S*)?` + // htpasswd -nb, which needs no file
	`|wpa_passphrase|user set password` +
	`)`

// otherArguments is the text between a program and one of its options.
const otherArguments = wordGap + `(?:` + commandCharacter + `*?` + wordGap + `)?`

// readsCredential is a word of a command or a file that gets a credential as its input.
const readsCredential = `(?:passw|passphrase|token|secret|\blogin\b|\bkinit\b|\bcryptsetup\b|\brealm join\b|\bsudo -S\b)`

// opensslCipher is a command of openssl that takes a key: enc, or the name of a cipher.
const opensslCipher = `(?:enc|aes|aria|bf|camellia|cast|chacha|des|idea|rc[245]|seed|sm4)[\w-]*`

// optionPattern matches the argument of a short option, for the programs that begin with these names.
func optionPattern(letters string, programs ...string) credentialPattern {
	pattern := `\b(?i:` + strings.Join(programs, "|") + `)\w*` + otherArguments + `-[` + letters + `]` + wordGap + `?` + capturedArgument
	return newPattern(pattern, wholeArgument, programs...)
}

// passwordOptions are the hints of -p and -w, before a space or an escaped quote.
var passwordOptions = []string{" -p ", " -w ", ` -p\`, ` -w\`}

// anyProgramPatterns rely on conventions, such as that -p next to a user option is the password.
var anyProgramPatterns = []credentialPattern{
	// racadm -u root -p SECRET
	newPattern(wordGap+`(?:-[uUD]|--user(?:name)?)(?:=|`+wordGap+`)`+skippedArgument+wordGap+`-[pPw]`+wordGap+capturedArgument, argumentUnlessPortOrPath, passwordOptions...),
	// racadm -p SECRET -u root
	newPattern(wordGap+`-[pPw]`+wordGap+capturedArgument+closingQuote+wordGap+`(?:-[uU]|--user(?:name)?)\b`, argumentUnlessPortOrPath, passwordOptions...),
	// ctr images pull -u ci:SECRET
	newPattern(`(?:^|`+wordGap+`)-[uU]`+wordGap+capturedArgument, passwordAfterUser, " -u ", ` -u\`),
	// docker login -p SECRET. No word in between may end in a colon, so that "login failed: ssh -p 22" stays.
	newPattern(`\blogin`+wordGap+`(?:[^\s;|&]*[^\s;|&:]`+wordGap+`)*?-p(?:=|`+wordGap+`)?`+capturedArgument, wholeArgument, "login"),
	// echo 'SECRET' | docker login --password-stdin
	newPattern(`\b`+printCommand+` `+capturedArgument+closingQuote+pipeOrRedirect+commandCharacter+`*?`+readsCredential, wholeArgument, "echo", "printf"),
	// kinit robot <<< 'SECRET'
	newPattern(readsCredential+commandCharacter+`*?<<< ?`+capturedArgument, wholeArgument, "<<<"),
}

var knownProgramPatterns = []credentialPattern{
	// curl -sfu deploy:SECRET
	newPattern(`\b(?:curl|etcdctl)`+otherArguments+`(?:-[a-zA-Z]*[uU]`+wordGap+`?|--user(?:=|`+wordGap+`))`+capturedArgument, passwordOrToken, "curl", "etcdctl"),
	// sshpass -p SECRET
	newPattern(`\bsshpass`+wordGap+`-p`+wordGap+`?`+capturedArgument, wholeArgument, "sshpass"),
	// rhc connect -o 1 -a SECRET
	newPattern(`\brhc`+wordGap+`connect`+otherArguments+`-[ap]`+wordGap+capturedArgument, wholeArgument, "rhc"),
	// mysql -pSECRET
	newPattern(`\bmysql\w*`+otherArguments+`-p`+capturedArgument, wholeArgument, "mysql"),
	// net ads join -U admin%SECRET
	newPattern(`\b(?:net ads|smbclient)`+otherArguments+`-U`+wordGap+`?[^\s%]+%`+capturedArgument, wholeArgument, "net ads", "smbclient"),
	// ipmitool -P SECRET, and so on
	optionPattern("P", "ipmitool", "sqlcmd", "unzip"),
	optionPattern("p", "useradd", "usermod"),
	optionPattern("t", "k3s agent", "k3s server", "rke2 agent", "rke2 server"),
	optionPattern("a", "redis-cli"),
	optionPattern("w", "ldap", "ipa-client-install"),
	optionPattern("r", "suseconnect"),
	optionPattern("cAX", "snmpget", "snmpwalk"),
	// vault login SECRET, and pro attach SECRET, unless SECRET is a plain word
	newPattern(`\b(?:vault (?:login|operator unseal)|(?:pro|ua) attach)(?: -\S+)* `+capturedArgument, argumentUnlessPlainWord, "vault", "attach"),
	// htpasswd -b /etc/users robot SECRET, htpasswd -nb robot SECRET, and wpa_passphrase office SECRET
	newPattern(`\b`+takesNameAndPassword+` `+skippedArgument+` `+capturedArgument, wholeArgument, "pass"),
	// CREATE USER kine IDENTIFIED BY 'SECRET', and ConvertTo-SecureString "SECRET"
	newPattern(`(?i)\b(?:identified by|ConvertTo-SecureString(?: -String)?) (\\*["'][^"'\\\n]*)`, wholeArgument, "identified by", "securestring"),
	// openssl enc -d -k SECRET
	newPattern(`\bopenssl`+wordGap+opensslCipher+otherArguments+`--?[kK](?:=|`+wordGap+`)`+capturedArgument, wholeArgument, "openssl"),
	// openssl dgst -sha256 -hmac SECRET
	newPattern(`\bopenssl`+otherArguments+`-(?:hmac|srppass)`+wordGap+capturedArgument, wholeArgument, "openssl"),
	// openssl mac -macopt hexkey:SECRET
	newPattern(`-(?:mac|kdf|pkey)opt`+wordGap+`["']?(?:hex)?(?:key|pass|secret):`+capturedArgument, wholeArgument, "-macopt", "-kdfopt", "-pkeyopt"),
	// openssl passwd -6 -salt abc SECRET
	newPattern(`\bopenssl`+wordGap+`passwd(?:`+wordGap+`(?:-salt`+wordGap+skippedArgument+`|-(?:[156]|apr1|aixmd5|crypt)))+`+wordGap+capturedArgument, argumentUnlessOption, "openssl"),
}
