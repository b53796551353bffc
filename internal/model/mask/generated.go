package mask

import (
	"regexp"
	"strings"
	"unicode"
	"unicode/utf8"
)

// generatedWords finds the words of a command that look like the output of a password generator:
//
//	Zq41fa09Xk7be2c6d3a, 3f9a1c07be5d42e8a6  digits between letters
//	qWxZrTbNmKpLvHgF                         letters in random case
//
// It leaves out what only resembles them: image digests, ids such as ami-0123456789abcdef0, and terms such
// as Metal3Machine.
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
		textBefore := text[max(0, word.start-len(" sha256:")):word.start]
		isDigest := digestLabel.MatchString(textBefore)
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

func hasGeneratedWord(text string) bool { return len(generatedWords(text)) > 0 }

// shellWord is a word without the punctuation that joins a value to a name, a user or a host.
var shellWord = regexp.MustCompile("[^\\s\"'`\\\\=:@,;&|()<>{}\\[\\]]+")

// digestLabel precedes a checksum, such as that of an image.
var digestLabel = regexp.MustCompile(`(?i)\bsha(?:1|256|384|512)[:=]$`)

// mayHaveGeneratedWord is a cheap pre-check that avoids the regular expressions. It is true for every
// text in which isGeneratedWord accepts a word.
func mayHaveGeneratedWord(text string) bool {
	isSeparator := func(r rune) bool { return r < utf8.RuneSelf && !passwordAlphabet[r] }
	for run := range strings.FieldsFuncSeq(text, isSeparator) {
		if len(run) < minGeneratedLength {
			continue
		}
		hasDigit := strings.ContainsFunc(run, unicode.IsDigit)
		if hasDigit && (len(run) >= minSingleCaseLength || strings.ContainsFunc(run, unicode.IsUpper)) {
			return true // hasRandomAlphanumerics may accept it.
		}
		if len(run) >= minRandomCaseLength && caseChanges(run) >= minRandomCaseLength/2 {
			return true // hasRandomCase may accept it.
		}
	}
	return false
}

// splitWord returns the parts of a word that could each be a password: VALUE in -pVALUE, or each segment of
// an absolute path. The word has at least two bytes.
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

// The lengths of the shortest words that hasRandomAlphanumerics and hasRandomCase accept.
const (
	minGeneratedLength  = 8
	minSingleCaseLength = 16
	minRandomCaseLength = 16
)

// passwordSymbols occur in passwords, but not in names.
const passwordSymbols = "!#$%^*+~?"

var passwordAlphabet = alphanumericAnd(passwordSymbols)

var (
	hexadecimal = regexp.MustCompile(`^[0-9a-f]+\.?$`)
	// resourceID is the id of an instance, an image or another resource of AWS.
	resourceID = regexp.MustCompile(`\b(?:i|ami|vol|snap|subnet|sg|vpc|eni|lt|nat|igw|rtb|cr|eipalloc)-[0-9a-f]{17}\b`)
	// termWithDigit is a part of names such as Metal3Machine and InvalidIpv6Address. Short terms such as S3
	// count only before a word, as in S3Bucket. The group captures the start of that word, so that it can stay.
	termWithDigit = regexp.MustCompile(`(?i:metal3|route53|base64|sha(?:256|512)|x509|oauth2|ipv[46]|v\d(?:alpha|beta)\d)|RKE2|EC2|^(?:Ec2|S3|K[038]s)([A-Z][a-z]{3})`)
)

// isGeneratedWord reports whether a word looks random, ignoring resource ids and known terms with digits.
func isGeneratedWord(word string) bool {
	word = resourceID.ReplaceAllString(word, "")
	word = termWithDigit.ReplaceAllString(word, "${1}")
	return hasRandomAlphanumerics(strings.Map(dropSymbol, word)) || hasRandomCase(word)
}

func dropSymbol(r rune) rune {
	if strings.ContainsRune(passwordSymbols, r) {
		return -1
	}
	return r
}

// hasRandomCase reports whether a long run of letters changes its case at every second letter or more,
// which no name in camel case does.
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

// hasRandomAlphanumerics reports whether a text has a run of letters and digits that no name has: one with a
// digit between letters, and at least 16 characters, or 8 in mixed case.
func hasRandomAlphanumerics(text string) bool {
	for _, run := range letterRun.FindAllString(text, -1) {
		hasInnerDigit := strings.ContainsFunc(strings.TrimFunc(run, unicode.IsDigit), unicode.IsDigit)
		minLength := minSingleCaseLength
		if strings.ContainsFunc(run, unicode.IsUpper) && strings.ContainsFunc(run, unicode.IsLower) {
			minLength = minGeneratedLength
		}
		if hasInnerDigit && len(run) >= minLength {
			return true
		}
	}
	return false
}
