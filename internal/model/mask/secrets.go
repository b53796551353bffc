package mask

import (
	"encoding/base64"
	"index/suffixarray"
	"regexp"
	"slices"
	"strings"
)

// Secrets is a set of secret values. It hides them wherever a report has them, also under a
// harmless name. The zero value is empty. It is not safe for concurrent use.
//
// A distinctive secret, such as Zq41fa09Xk7, is hidden everywhere. But a password may also be an ordinary
// word, or the name of a cluster. If it is "required", then "a name is REDACTED" would give it away. So
// such a secret is hidden only where a report shows it as a value, as in "set to required".
type Secrets struct {
	values map[string]bool
	// lengths maps the first bytes of the values to their lengths, longest first, for a fast search.
	lengths map[[minSecretLength]byte][]int
	// objectNames are the names of objects, which every report shows.
	objectNames []string
	// objectNameIndex finds substrings of objectNames. It is built on first use.
	objectNameIndex *suffixarray.Index
}

// maxSecretLength is more than any one-word value that a report shows.
const maxSecretLength = 512

// neverSecret matches booleans, versions, quantities, placeholders and timestamps, such as
// the expiry of a token.
var neverSecret = regexp.MustCompile(`^((?i:true|false|null|none)|v?\d+\.\d+(\.\d+)?([+-][\w.+-]+)?|\d{1,5}[A-Za-z]{0,2}|\$\{\w+\}|\d{4}-\d\d-\d\dT[\d:.]+(Z|[+-]\d\d:\d\d))$`)

// Add adds values, also in the forms in which a template may copy them: other case and base64.
func (s *Secrets) Add(values ...string) {
	for _, value := range values {
		value = strings.TrimSpace(value)
		if len(value) < minSecretLength || len(value) > maxSecretLength || s.values[value] || neverSecret.MatchString(value) {
			continue
		}
		s.insert(value)
		if !isPlainWord(value) {
			s.insert(strings.ToLower(value))
			s.insert(strings.ToUpper(value))
		}
		s.insert(base64.RawStdEncoding.EncodeToString([]byte(value)))
	}
}

// addEvenIfNumber is like Add, but also accepts a number such as 4821, which Add takes for a quantity.
// It is for a value whose context leaves no doubt that it is a credential.
func (s *Secrets) addEvenIfNumber(value string) {
	s.Add(value)
	if isDigits(value) && len(value) <= maxSecretLength {
		s.insert(value)
	}
}

// AddGenerated adds the words of a hidden text that look generated. The others may be names and
// versions, which a report needs.
func (s *Secrets) AddGenerated(text string) {
	for _, word := range longWord.FindAllString(text, -1) {
		if hasRandomAlphanumerics(word) {
			s.Add(word)
		}
	}
}

var longWord = regexp.MustCompile(`[\w+/-]{8,}`)

func (s *Secrets) insert(value string) {
	if len(value) < minSecretLength { // changing the case can shorten a text
		return
	}
	if s.values == nil {
		s.values = map[string]bool{}
		s.lengths = map[[minSecretLength]byte][]int{}
	}
	s.values[value] = true
	start := [minSecretLength]byte([]byte(value[:minSecretLength]))
	if lengths := s.lengths[start]; !slices.Contains(lengths, len(value)) {
		lengths = append(lengths, len(value))
		slices.SortFunc(lengths, func(a, b int) int { return b - a })
		s.lengths[start] = lengths
	}
}

func (s *Secrets) addObjectNames(names ...string) {
	s.objectNames = append(s.objectNames, names...)
	s.objectNameIndex = nil
}

// Empty reports whether there is nothing to hide.
func (s *Secrets) Empty() bool { return len(s.values) == 0 }

// Hides reports whether a report must hide the value of a field, because it is a secret or has one in it.
func (s *Secrets) Hides(value string) bool {
	return s.occursIn(value, func(secret string) bool { return secret == value || s.isUnlikelySubstring(secret) })
}

// isUnlikelySubstring reports whether a longer value would hardly contain the secret by chance, as it may
// contain a short word or the name of an object.
func (s *Secrets) isUnlikelySubstring(secret string) bool {
	const minPlainWordLength = 8
	return !s.isPartOfObjectName(secret) && (len(secret) >= minPlainWordLength || s.isDistinctive(secret))
}

// Contains reports whether a value has a distinctive secret in it. It is for a file that is parsed again,
// in which names and ordinary words must stay.
func (s *Secrets) Contains(value string) bool { return s.occursIn(value, s.isDistinctive) }

// IsOneOf reports whether the whole value is a secret, even a plain word, and not part of an object's name.
func IsOneOf(s *Secrets, value string) bool { return s.values[value] && !s.isPartOfObjectName(value) }

// shownValues matches the ways in which a message shows values: OLD -> NEW, set to VALUE, and "VALUE".
var shownValues = regexp.MustCompile(`([^\s"(]+) -> ([^\s",;)]+)|set to ([^\s",;)]+)|"([^"\s]+)"`)

// Redact replaces the secrets in a message.
func (s *Secrets) Redact(text string) string {
	if anySecret := func(string) bool { return true }; !s.occursIn(text, anySecret) {
		return text
	}
	return s.redactDistinctive(shownValues.ReplaceAllStringFunc(text, s.redactShownValue))
}

// redactShownValue hides the secret in a match of shownValues, even if it is a plain word.
func (s *Secrets) redactShownValue(match string) string {
	groups := shownValues.FindStringSubmatch(match)
	oldValue, newValue, setTo, quoted := groups[1], groups[2], groups[3], groups[4]
	switch {
	case s.Hides(oldValue) || s.Hides(newValue): // if one is a password, the other may be too
		return Redacted + " -> " + Redacted
	case s.Hides(setTo):
		return "set to " + Redacted
	case s.Hides(quoted) && !s.isPartOfObjectName(quoted):
		return `"` + Redacted + `"`
	}
	return match
}

// redactDistinctive hides the distinctive secrets, wherever they are.
func (s *Secrets) redactDistinctive(text string) string {
	var out strings.Builder
	for {
		start, length := s.find(text, s.isDistinctive)
		if length == 0 {
			return out.String() + text
		}
		out.WriteString(text[:start] + Redacted)
		text = text[start+length:]
	}
}

// find returns the first accepted secret in a text, with length 0 if there is none.
func (s *Secrets) find(text string, accept func(secret string) bool) (start, length int) {
	for start = 0; start+minSecretLength <= len(text); start++ {
		var first [minSecretLength]byte
		copy(first[:], text[start:])
		for _, length := range s.lengths[first] {
			if end := start + length; end <= len(text) && s.values[text[start:end]] && accept(text[start:end]) {
				return start, length
			}
		}
	}
	return 0, 0
}

func (s *Secrets) occursIn(text string, accept func(secret string) bool) bool {
	_, length := s.find(text, accept)
	return length > 0
}

// isDistinctive reports whether a secret cannot also be an ordinary word or name.
func (s *Secrets) isDistinctive(secret string) bool {
	return len(secret) >= minCredentialLength && !isPlainWord(secret) && !s.isPartOfObjectName(secret)
}

func (s *Secrets) isPartOfObjectName(secret string) bool {
	if s.objectNameIndex == nil {
		s.objectNameIndex = suffixarray.New([]byte(strings.Join(s.objectNames, "\x00")))
	}
	return len(s.objectNameIndex.Lookup([]byte(secret), 1)) > 0
}

// plainWord is a word, a name of a kind or field, or a path, without digits.
var plainWord = regexp.MustCompile(`^(([A-Z]*[a-z]{2,})+|[A-Z]+|[a-z]|[ ./_-])+$`)

func isPlainWord(text string) bool { return plainWord.MatchString(text) }
