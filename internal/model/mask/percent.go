package mask

import (
	"encoding/hex"
	"strings"
)

// A URL that is a parameter of another, or the body of a form, is percent-encoded. That hides the
// syntax by which a credential is recognized: password%3Dx. This file decodes such words first.

// escapedWordDelimiters are the characters that no percent-encoded word has.
const escapedWordDelimiters = " \t\r\n\"'`<>\\&"

// percentEncodedCredentialSpans finds the credentials in the percent-encoded words of a text. A word may
// be encoded several times, as in password%253Dx, and depth limits how often it is decoded.
func percentEncodedCredentialSpans(text string, depth int) []span {
	if depth == 0 {
		return nil
	}

	var spans []span
	for word, found := nextEscaped(text, 0); found; word, found = nextEscaped(text, word.end) {
		plain, origins := unescape(text, word)
		if len(plain) == word.end-word.start {
			continue // Nothing was encoded, as in "25%".
		}

		inPlain := append(percentEncodedCredentialSpans(plain, depth-1), credentialsInDecoded(plain)...)
		if spaced := unescapeForm(text[word.start:word.end]); spaced != plain {
			inPlain = append(inPlain, credentialsInDecoded(spaced)...)
		}
		for _, value := range inPlain {
			spans = append(spans, span{origins[value.start], origins[value.end]})
		}
	}
	return spans
}

// nextEscaped finds the next word that has a percent sign.
func nextEscaped(text string, from int) (word span, found bool) {
	before, after, found := strings.Cut(text[from:], "%")
	if !found {
		return span{}, false
	}

	word = span{from + strings.LastIndexAny(before, escapedWordDelimiters) + 1, len(text)}
	if length := strings.IndexAny(after, escapedWordDelimiters); length >= 0 {
		word.end -= len(after) - length
	}
	return word, true
}

// unescape decodes a word. origins maps each decoded byte, and the end, to its offset in text. Unlike
// net/url, it accepts a stray percent sign, as in a truncated message.
func unescape(text string, word span) (plain string, origins []int) {
	const escapeLength = len("%3D")

	var out strings.Builder
	for at := word.start; at < word.end; {
		origins = append(origins, at)
		if text[at] == '%' && at+escapeLength <= word.end {
			if decoded, err := hex.DecodeString(text[at+1 : at+escapeLength]); err == nil {
				out.Write(decoded)
				at += escapeLength
				continue
			}
		}
		out.WriteByte(text[at])
		at++
	}
	return out.String(), append(origins, word.end)
}

// unescapeForm decodes a word in which a plus is a space. In a path it is a plus, so the caller
// searches both results. Their bytes have the same offsets.
func unescapeForm(word string) string {
	plain, _ := unescape(strings.ReplaceAll(word, "+", " "), span{0, len(word)})
	return plain
}

// credentialsInDecoded finds the credentials in a decoded word, by their context and by their format.
func credentialsInDecoded(plain string) []span {
	var spans []span
	for _, value := range credentialSpansWithoutDecoding(plain) {
		spans = append(spans, wholeParameter(plain, value))
	}

	// Text redacts known formats such as private keys, but returns no offsets. What it leaves before its
	// first replacement and after its last is unchanged, so hide everything in between.
	if redacted := Text(plain); redacted != plain {
		prefixLength := strings.Index(redacted, Redacted)
		suffixLength := len(redacted) - strings.LastIndex(redacted, Redacted) - len(Redacted)
		spans = append(spans, span{prefixLength, len(plain) - suffixLength})
	}
	return spans
}

// wholeParameter extends an assigned value over its spaces, which need no quotes once they are encoded. In
// "password=a fake one&zone=b", it extends "a" to "a fake one".
func wholeParameter(plain string, value span) span {
	rest := plain[value.end:min(len(plain), value.end+maxUnquotedLength)]
	if !strings.HasSuffix(plain[:value.start], "=") || !strings.HasPrefix(rest, " ") {
		return value
	}

	if length := strings.IndexAny(rest, "&\n"); length >= 0 {
		rest = rest[:length]
	}
	return span{value.start, value.end + len(rest)}
}
