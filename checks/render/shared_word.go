package render

import (
	"regexp"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// A word that differs between renders is split only where syntax shows that a secret ends. It is never split at
// a character that tokens contain, such as a dot, a colon or a slash.
var (
	quote = regexp.MustCompile(`["']`)
	// valueName matches the names in K3S_TOKEN=abc, --token=abc and /join?role=worker&token=abc.
	valueName = regexp.MustCompile(`(^|[?&,;])([A-Za-z_.-]+|[A-Z][A-Z0-9_]*)=`)
	// shellPunctuation can surround encoded text, as in $(echo ENCODED|base64 -d).
	shellPunctuation = regexp.MustCompile(`[|;&<>(){}\[\],]`)
	// furtherField matches the second field of token=abc,server=api and of {"token":"abc","server":"api"}.
	furtherField = regexp.MustCompile(`[,;]["\\]*[\w.-]+["\\]*[=:]`)
	// phraseEnd matches what may end a secret, or be a part of a password, as in user:abc@host and abc\nSERVER=api.
	phraseEnd = regexp.MustCompile(shellPunctuation.String() + `|@|\\n`)

	urlSign = regexp.MustCompile(`://|\?[\w.-]+=`)
	// urlParts captures the scheme, the user, the password, the host, and the rest.
	urlParts      = regexp.MustCompile(`^(.*?://)(?:([^:@/]*:)?(.*@))?([^/?#]*)(.*)$`)
	hostWithPath  = regexp.MustCompile(`^[\w-]+(\.[\w-]+)+(:\d+)?/`)
	encodedSpaces = regexp.MustCompile(`%20|%0[Aa]`)
)

// mergeWord merges the copies of one word, or of the white space between two words.
func (m textMerger) mergeWord(copies []string) sharedText {
	if all(copies, func(word string) bool { return strings.TrimSpace(word) == "" }) {
		return sharedText{text: " "} // The padding depends on the length of a secret.
	}
	shared := mergeBetween(quote, copies, m.mergeUnquoted)
	shared.keepsPartsOfWord = shared.keepsPartsOfWord || all(copies, urlSign.MatchString) || furtherField.MatchString(shared.text)
	return shared
}

func (m textMerger) mergeUnquoted(copies []string) sharedText {
	if shared, isEncoded := m.mergeEncoded(copies); isEncoded {
		return shared
	}
	return mergeBetween(valueName, copies, m.mergeValue)
}

// mergeValue merges a part of a word that is a secret as a whole, unless it is a URL or has encoded text. If
// the copies have different secrets in place of TOKEN, and * stands for the differenceMark, the results are:
//
//	a URL                          https://git:TOKEN@host/a   https://git:*@host/a
//	encoded text                   BASE64 of "join TOKEN"     base64: and the digest of "join *"
//	encoded text and punctuation   (BASE64)                   the same, in parentheses
//	anything else                  user:TOKEN@host            *, and incomplete because all copies have "host"
func (m textMerger) mergeValue(copies []string) sharedText {
	if all(copies, urlParts.MatchString) {
		return mergeURL(copies)
	}
	if shared, isEncoded := m.mergeEncoded(copies); isEncoded {
		return shared
	}

	shared := mergeBetween(shellPunctuation, copies, func(parts []string) sharedText {
		if decoded, isEncoded := m.mergeEncoded(parts); isEncoded {
			return decoded
		}
		return onlySecret
	})
	if shared.keepsPartsOfWord {
		return shared
	}
	// The punctuation may be a part of a password.
	return sharedText{text: differenceMark, incomplete: shared.incomplete || all(copies, mayHideText) || haveCommonPhrase(copies)}
}

// haveCommonPhrase reports whether the copies of a word agree on a part between punctuation. Such a part is
// unlikely to belong to the secret, but that is not certain enough to store its digest.
func haveCommonPhrase(copies []string) bool {
	const minLength = 3 // Random passwords agree on shorter parts by accident.

	phrases := lists.Map(copies, func(word string) []string { return phraseEnd.Split(word, -1) })
	return slices.ContainsFunc(phrases[0], func(phrase string) bool {
		return len(phrase) >= minLength && all(phrases, func(other []string) bool { return slices.Contains(other, phrase) })
	})
}

// mayHideText reports whether text has a URL or percent-encoded words, and so is more than a secret.
func mayHideText(text string) bool {
	return urlSign.MatchString(text) || hostWithPath.MatchString(text) || encodedSpaces.MatchString(text)
}

// mergeURL keeps the parts of a URL that are equal. A path that differs is left out whole, because a token may
// contain slashes.
func mergeURL(copies []string) sharedText {
	const host = 3 // the index among the parts

	parts := lists.Map(copies, func(url string) []string { return urlParts.FindStringSubmatch(url)[1:] })
	shared := mergeSequences(parts, func(differing []string) sharedText {
		segments := lists.Map(differing, strings.NewReplacer("/", " ", "?", " ", "#", " ").Replace)
		return sharedText{text: differenceMark, incomplete: lacksCommonWord("", segments)}
	})
	shared.incomplete = shared.incomplete || !allEqual(column(parts, host))
	return shared
}

// mergeBetween keeps the separators, and merges the parts between them. If the copies have different separators,
// those belong to a secret, and the copies are merged whole.
func mergeBetween(separator *regexp.Regexp, copies []string, merge mergeFunc) sharedText {
	separators := separator.FindAllString(copies[0], -1)
	if !all(copies, func(text string) bool { return slices.Equal(separator.FindAllString(text, -1), separators) }) {
		return merge(copies)
	}

	return mergeSequences(lists.Map(copies, func(text string) []string {
		var parts []string
		start := 0
		for _, at := range separator.FindAllStringIndex(text, -1) {
			parts = append(parts, text[start:at[0]], text[at[0]:at[1]])
			start = at[1]
		}
		return append(parts, text[start:])
	}), merge)
}
