package mask

import (
	"regexp"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"
)

// No list of programs and options is ever complete, so a word in a command or a script is also hidden
// if it looks like a password: randomly generated, or chosen by a person.

// commandSigns show that a text quotes a command. None of them names a program.
var commandSigns = regexp.MustCompile(strings.Join([]string{
	// Words about running a command.
	`(?i:\b(?:commands?|commandToExecute|cmd|cmdline|argv|exec|execut(?:e|es|ed|ing|ion)|scripts?|shell|sudo)\b)`,
	`(?i:\b(?:run|ran|running)\b:?\s*\\*["'\[]|\b(?:to|not|cannot|error|failed|while|when) (?:run|running)\b)`,
	`(?i:\bexit(?:ed)?(?: with)?(?: a)?(?: non-?zero)? ?(?:code|status)\b|\bexited with\b|\bstd(?:err|out)\b)`,
	// An option, or a variable of the environment.
	`\S(?:\s+\\*["']?|["'],\s*\\*["'])--?[A-Za-z]`,
	`\b[A-Z][A-Z0-9_]{2,}=`,
	// The syntax of a shell, and the path of a program.
	"`", `\s(?:\||\|\||&&)\s`, `(?:^|\n)[$+] `, `/s?bin/`, `\.(?:sh|ps1|py|exe)\b`,
}, "|"))

// shellWord is a word without the punctuation that joins a value to a name, a user or a host.
var shellWord = regexp.MustCompile("[^\\s\"'`\\\\=:@,;&|()<>{}\\[\\]]+")

// redactGenerated hides the words that look like passwords, from the first line that quotes a command
// on. Nothing shows where a command ends, and its output may repeat it.
func redactGenerated(text string) string {
	words := append(generatedWords(text), humanPasswordWords(text)...)
	if len(words) == 0 {
		return text
	}
	commandSign := commandSigns.FindStringIndex(text)
	if commandSign == nil {
		return text
	}
	lineStart := strings.LastIndexByte(text[:commandSign[0]], '\n') + 1

	return redactSpans(text, slices.DeleteFunc(words, func(word span) bool {
		found := text[word.start:word.end]
		isObjectName := objectName.MatchString(found) && strings.ContainsAny(found, "./-")
		return word.start < lineStart || isObjectName && word.end <= commandSign[0] // names the object whose command failed
	}))
}

// humanPasswordSymbols occur in passwords that people choose, but not in versions, URLs or patterns.
const humanPasswordSymbols = "!#^"

// humanPasswordWords finds the words that somebody may have chosen as a password, such as Harbour_2026!.
func humanPasswordWords(text string) []span {
	if !strings.ContainsAny(text, humanPasswordSymbols) {
		return nil
	}

	var found []span
	for _, at := range shellWord.FindAllStringIndex(text, -1) {
		if at[1]-at[0] < minCredentialLength {
			continue
		}
		for _, part := range splitWord(text, span{at[0], at[1]}) {
			word := text[part.start:part.end]
			if strings.ContainsAny(word, humanPasswordSymbols) && word != strings.ToLower(word) && looksLikeHumanPassword(word) {
				found = append(found, part)
			}
		}
	}
	return found
}

func hasGeneratedWord(text string) bool { return len(generatedWords(text)) > 0 }

type span struct{ start, end int }

// digestLabel precedes a checksum, such as that of an image.
var digestLabel = regexp.MustCompile(`(?i)\bsha(?:1|256|384|512)[:=]$`)

// generatedWords finds the words that may be a password or a key, in order.
func generatedWords(text string) []span {
	if !mayHaveGeneratedWord(text) {
		return nil
	}

	var found []span
	for _, at := range shellWord.FindAllStringIndex(text, -1) {
		word := span{at[0], at[1]}
		if word.end-word.start < minGeneratedLength {
			continue
		}
		isDigest := digestLabel.MatchString(text[max(0, word.start-len(" sha256:")):word.start])
		if isDigest && hexadecimal.MatchString(text[word.start:word.end]) {
			continue
		}
		for _, part := range splitWord(text, word) {
			if isGeneratedWord(text[part.start:part.end]) {
				found = append(found, part)
			}
		}
	}
	return found
}

// mayHaveGeneratedWord is a cheap pre-check that avoids the regular expressions. It is true for every
// text in which isGeneratedWord accepts a word.
func mayHaveGeneratedWord(text string) bool {
	isSeparator := func(r rune) bool { return r < utf8.RuneSelf && !passwordAlphabet[r] }
	for run := range strings.FieldsFuncSeq(text, isSeparator) {
		if len(run) < minGeneratedLength {
			continue
		}
		isLong := len(run) >= minRandomCaseLength
		hasDigit := strings.ContainsFunc(run, unicode.IsDigit)
		if hasDigit && (isLong || strings.ContainsFunc(run, unicode.IsUpper)) {
			return true
		}
		if isLong && 2*caseChanges(run) >= minRandomCaseLength {
			return true
		}
	}
	return false
}

// splitWord drops a short option that is joined to its argument, and splits a path into its segments.
func splitWord(text string, word span) []span {
	wordText := text[word.start:word.end]
	if wordText[0] == '-' && wordText[1] != '-' {
		return []span{{word.start + len("-p"), word.end}}
	}
	if wordText[0] != '/' {
		return []span{word}
	}

	var parts []span
	start := word.start
	for segment := range strings.SplitSeq(wordText, "/") {
		parts = append(parts, span{start, start + len(segment)})
		start += len(segment) + len("/")
	}
	return parts
}

// The lengths of the shortest words that looksGenerated and hasRandomCase accept.
const (
	minGeneratedLength  = 8
	minRandomCaseLength = 16
)

// passwordSymbols occur in passwords, but not in names.
const passwordSymbols = "!#$%^*+~?"

var passwordAlphabet = alphanumericAnd(passwordSymbols)

var (
	hexadecimal = regexp.MustCompile(`^[0-9a-f]+\.?$`)
	// resourceID is the id of an instance, an image or another resource of AWS.
	resourceID = regexp.MustCompile(`\b(?:i|ami|vol|snap|subnet|sg|vpc|eni|lt|nat|igw|rtb|cr|eipalloc)-[0-9a-f]{17}\b`)
	// termWithDigit is a part of names such as Metal3Machine and InvalidIpv6Address.
	termWithDigit = regexp.MustCompile(`(?i:metal3|route53|base64|sha(?:256|512)|x509|oauth2|ipv[46]|v\d(?:alpha|beta)\d)|RKE2|EC2|^(?:Ec2|S3|K[038]s)([A-Z][a-z]{3})`)
)

// isGeneratedWord reports whether a word looks random, ignoring resource ids and known terms with digits.
func isGeneratedWord(word string) bool {
	word = resourceID.ReplaceAllString(word, "")
	word = termWithDigit.ReplaceAllString(word, "${1}")
	return looksGenerated(strings.Map(dropSymbol, word)) || hasRandomCase(word)
}

func dropSymbol(r rune) rune {
	if strings.ContainsRune(passwordSymbols, r) {
		return -1
	}
	return r
}

// hasRandomCase reports whether a long run of letters changes its case more often than any name does.
func hasRandomCase(word string) bool {
	for _, run := range letterRun.FindAllString(word, -1) {
		if len(run) >= minRandomCaseLength && 2*caseChanges(run) >= len(run) {
			return true
		}
	}
	return false
}

func caseChanges(run string) int {
	changes := 0
	for i := 1; i < len(run); i++ {
		if unicode.IsUpper(rune(run[i])) != unicode.IsUpper(rune(run[i-1])) {
			changes++
		}
	}
	return changes
}
