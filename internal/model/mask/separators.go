package mask

import (
	"regexp"
	"strings"
)

// These expressions match what stands between the name of a credential and its value in free text. A
// message may have been quoted several times, so they allow backslashes before a quote.

var (
	// assignmentSeparator follows the name in the syntax of a program.
	assignmentSeparator = regexp.MustCompile(`^(?:` + strings.Join([]string{
		// os.environ["VAULT_TOKEN"] = "x"
		`\\*["']\]?\s*=>?\s*`,
		// password=x
		`[ \t]*:?=>?[ \t]*`,
		// password: |, with x on the next line
		`: [|>][-+]?(?:\s|\\+n)+`,
		// {"name":"DB_PASSWORD","value":"x"}
		`\\*["']?,?(?:\s|\\+n)*\\*["']?[vV]alue\\*["']?[:=] ?`,
		// spec.adminPassword: Invalid value: "x"
		fieldError,
	}, "|") + `)`)
	fieldErrorSeparator = regexp.MustCompile(`^` + fieldError)
	colonSeparator      = regexp.MustCompile(`^(?:\\*["'] ?)?:[ \t]*`)
	flagSeparator       = regexp.MustCompile(`^(?:\\*["'],\s*|(?:[ \t]|\\\n)+)`)
	sentenceSeparator   = regexp.MustCompile(`^[ \t]+(?:(?:is|was) |(?:provided|given|supplied|for \S+): )?`)
	// scheme begins the value of the header Authorization.
	scheme = regexp.MustCompile(`^(?i:bearer|basic|token|digest|negotiate|ntlm|oauth|ssws|splunk|(?:api-?|shared)?key)\s+`)

	// configCommand precedes a name that acts like a flag: aws configure set aws_secret_access_key x.
	configCommand = regexp.MustCompile(`\bconfig(?:ure)? set (?:\S*[:/])?$`)
)

// fieldError stands between a name and the value that the API server refuses.
const fieldError = restOfFieldPath + `: (?:Invalid|Unsupported|Duplicate) value: `

// restOfFieldPath follows a name that is a key in a field path, as in variables[password].value or
// data[token]. The path may go on into the value, as in variables[tokens].value[0].
const restOfFieldPath = `\]?(?:\.[\w-]{1,64}|\[[^\]\s]{0,64}\]){0,8}`

// mayBeginWithSeparator is a cheap pre-check for names that no value follows, as in a path.
func mayBeginWithSeparator(rest string) bool {
	return rest != "" && strings.ContainsAny(rest[:1], "\\\"',:=[] \t\n\r\fvV")
}
