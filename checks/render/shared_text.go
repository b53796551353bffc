package render

import (
	"crypto/sha256"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"unicode"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/unicode17"
)

// This file finds the text that the copies of a string share, where each copy comes from a render with other
// secrets. Pins store a digest of the result, so the result for given copies must not change.
//
// The result must also be the same for any secrets. A word that differs is therefore left out whole, even if its
// copies begin alike, and neither the length nor the quoting of a secret leaves a trace.

// sharedText is a text with a differenceMark in place of each secret.
type sharedText struct {
	text string
	// incomplete is true if more than the secrets may have been left out.
	incomplete bool
	// keepsPartsOfWord is true if a word that differs is a URL, or has encoded text or several fields. A value of
	// one word then keeps the parts that its copies share. Otherwise, such a value is a secret as a whole.
	keepsPartsOfWord bool
	// isDocument is true if the whole text is a YAML or JSON document.
	isDocument bool
}

var (
	onlySecret   = sharedText{text: differenceMark}
	incomparable = sharedText{text: differenceMark, incomplete: true}
)

func (t sharedText) hasText() bool {
	return strings.ContainsFunc(t.text, unicode17.IsLetterOrDigit)
}

func (t sharedText) digest() string {
	if !t.hasText() {
		return ""
	}
	return digestOfText(t.text)
}

func digestOfText(text string) string { return fmt.Sprintf("%x", sha256.Sum256([]byte(text))) }

func concatShared(parts []sharedText) sharedText {
	return sharedText{
		text:             strings.Join(lists.Map(parts, func(t sharedText) string { return t.text }), ""),
		incomplete:       slices.ContainsFunc(parts, func(t sharedText) bool { return t.incomplete }),
		keepsPartsOfWord: slices.ContainsFunc(parts, func(t sharedText) bool { return t.keepsPartsOfWord }),
	}
}

// textMerger merges the copies of a string, and those of the strings that are encoded or embedded in it.
type textMerger struct {
	// depth counts the strings that enclose the current one.
	depth int
}

// maxTextDepth allows each embedded document to be encoded as well.
const maxTextDepth = 2 * maxEmbeddingDepth

// mergeFunc merges copies that are not all equal.
type mergeFunc func(copies []string) sharedText

// mergeString merges a whole value, or the result of decoding one.
func (m textMerger) mergeString(copies []string) sharedText {
	if m.depth > maxTextDepth {
		return incomparable
	}
	if shared, isEncoded := m.mergeEncoded(copies); isEncoded {
		return shared
	}
	documents := lists.Map(copies, func(text string) Render { return parseEmbedded([]byte(text)) })
	if all(documents, func(docs Render) bool { return docs != nil && !readsAsCommands(docs) }) {
		return m.mergeDocuments(documents)
	}
	return m.mergeScript(copies)
}

// mergeDocuments compares field by field, because a serializer folds and escapes a string according to the
// secret in it.
func (m textMerger) mergeDocuments(renders []Render) sharedText {
	leftOut := sharedText{text: differenceMark, incomplete: true, isDocument: true}
	if !haveEqualLength(renders) {
		return leftOut
	}

	var text strings.Builder
	incomplete := false
	for i := range renders[0] {
		copies := lists.Map(renders, func(docs Render) Content { return Content{Entries: flatten(docs[i], Options{})} })
		doc := textMerger{m.depth + 1}.mergeCopies(copies)
		if doc.hasVaryingEntry() {
			return leftOut // A key may be a secret.
		}
		doc.writeCanonical(&text)
		incomplete = incomplete || slices.ContainsFunc(doc.Entries, Entry.isIncompleteScript)
	}
	return sharedText{text: text.String(), incomplete: incomplete, isDocument: true}
}

const (
	// fullBase64Lines matches several long lines, or one with the width that MIME and the command base64 use.
	fullBase64Lines = `(([A-Za-z0-9+/]{60,}\n[ \t]*)+[A-Za-z0-9+/]{60,}={0,2}|\b[A-Za-z0-9+/]{76}(\b|$))`
	lastBase64Line  = `\n[ \t]*([A-Za-z0-9+/=]{4})+($|["'])`
)

var (
	pemBlock = regexp.MustCompile(`-----BEGIN [\w .]+-----[\w\s+/=\\:,.()-]*?-----END [\w .]+-----`)
	// bareKey matches a public key for SSH, and a key in lines of base64 without a PEM header.
	bareKey       = regexp.MustCompile(`^((ssh|ecdsa|sk)-\S+ AAAA.*|[A-Za-z0-9+/]{40,}(\n[A-Za-z0-9+/=]+)+)$`)
	wrappedBase64 = regexp.MustCompile(`(?m)` + fullBase64Lines + `(` + lastBase64Line + `)?`)
	wordOrSpace   = regexp.MustCompile(`\S+|\s+`)
	// secretsInARow matches adjacent marks with their quotes.
	secretsInARow = regexp.MustCompile(`["']*\x00([\s"']*\x00)*["']*`)
)

// mergeScript merges plain text. Here and below, * stands for the differenceMark:
//
//	first copy    join api:6443 --token=aaaaaa.1111
//	second copy   join api:6443 --token=aaaaaa.2222
//	result        join api:6443 --token=*
func (m textMerger) mergeScript(copies []string) sharedText {
	if all(copies, isKeyOrCertificate) {
		return onlySecret
	}
	return m.mergeLines(copies)
}

// mergeLines merges text line by line, and the lines that differ word by word.
func (m textMerger) mergeLines(copies []string) sharedText {
	copies = lists.Map(copies, withBlocksAsWords)
	lines := lists.Map(copies, func(text string) []string { return slices.Collect(strings.Lines(text)) })
	shared := mergeSequences(lines, m.mergeLine)

	isOneWord := all(copies, func(text string) bool { return len(strings.Fields(text)) <= 1 })
	if isOneWord && !shared.keepsPartsOfWord {
		// The value is a token or a password, in which even a quote or an equals sign is secret.
		return sharedText{text: differenceMark, incomplete: shared.incomplete}
	}
	shared.incomplete = shared.incomplete || lacksCommonWord(shared.text, copies)
	shared.text = secretsInARow.ReplaceAllString(shared.text, differenceMark)
	return shared
}

func isKeyOrCertificate(text string) bool {
	rest := strings.TrimSpace(pemBlock.ReplaceAllString(text, ""))
	return rest == "" || bareKey.MatchString(rest)
}

// withBlocksAsWords turns each PEM block and each block of base64 into one word. Two keys may have some lines in
// common, and may differ in their number of lines.
func withBlocksAsWords(text string) string {
	text = strings.ReplaceAll(text, "\r\n", "\n")
	text = pemBlock.ReplaceAllStringFunc(text, func(block string) string { return "pem:" + digestOfText(block) })
	return wrappedBase64.ReplaceAllStringFunc(text, func(block string) string { return strings.Join(strings.Fields(block), "") })
}

func (m textMerger) mergeLine(copies []string) sharedText {
	return mergeSequences(lists.Map(copies, func(line string) []string { return wordOrSpace.FindAllString(line, -1) }), m.mergeWord)
}

// mergeSequences merges lists of lines or words item by item. Of lists that differ in length, it keeps the
// common beginning and end.
func mergeSequences(copies [][]string, merge mergeFunc) sharedText {
	if !haveEqualLength(copies) {
		return mergeEnds(copies)
	}
	parts := make([]sharedText, len(copies[0]))
	for i := range parts {
		parts[i] = sharedText{text: copies[0][i]}
		if items := column(copies, i); !allEqual(items) {
			parts[i] = merge(items)
		}
	}
	return concatShared(parts)
}

// mergeEnds keeps the items with which all copies begin and end, since those between cannot be paired:
//
//	first copy    login red fox --quiet
//	second copy   login one blue owl --quiet
//	result        login * --quiet
func mergeEnds(copies [][]string) sharedText {
	byLength := func(a, b []string) int { return len(a) - len(b) }
	longest, shortest := slices.MaxFunc(copies, byLength), len(slices.MinFunc(copies, byLength))
	fromEnd := func(n int) []string {
		return lists.Map(copies, func(items []string) string { return items[len(items)-1-n] })
	}

	prefix, suffix := 0, 0
	for prefix < shortest && allEqual(column(copies, prefix)) {
		prefix++
	}
	for prefix+suffix < shortest && allEqual(fromEnd(suffix)) {
		suffix++
	}

	// The white space that ends the differing part stays, as it does if the lengths are equal.
	middle := strings.Join(longest[prefix:len(longest)-suffix], "")
	space := middle[len(strings.TrimRightFunc(middle, unicode.IsSpace)):]
	isStructured := all(copies, func(items []string) bool { return slices.ContainsFunc(items[prefix:len(items)-suffix], mayHideText) })
	return sharedText{
		text:       strings.Join(longest[:prefix], "") + differenceMark + space + strings.Join(longest[len(longest)-suffix:], ""),
		incomplete: isStructured,
	}
}

// lacksCommonWord reports whether merged has lost a word that all copies have, as happens to the lines between
// two secrets of varying length.
func lacksCommonWord(merged string, copies []string) bool {
	kept, counts := countWords(merged), lists.Map(copies, countWords)
	for word := range counts[0] {
		if all(counts, func(count map[string]int) bool { return count[word] > kept[word] }) {
			return true
		}
	}
	return false
}

func countWords(text string) map[string]int {
	count := map[string]int{}
	for word := range strings.FieldsSeq(text) {
		count[word]++
	}
	return count
}

func column(rows [][]string, i int) []string {
	return lists.Map(rows, func(row []string) string { return row[i] })
}

func all[T any](items []T, matches func(T) bool) bool {
	return !slices.ContainsFunc(items, func(item T) bool { return !matches(item) })
}

func allEqual(texts []string) bool {
	return all(texts, func(text string) bool { return text == texts[0] })
}

func haveEqualLength[S ~[]E, E any](rows []S) bool {
	return all(rows, func(row S) bool { return len(row) == len(rows[0]) })
}
