package said

import (
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/mask"
)

const (
	// leastWords is the length from which advice is replaced. Anything shorter is quicker to read than to look up.
	leastWords = 8
	// leastQuotedWords is how many words a reference quotes, unless several passages begin with them.
	leastQuotedWords = 3
)

type advice struct {
	text   string
	source Source
}

// passage is printed advice, from the start of a clause to the end.
type passage struct {
	words  words
	source Source
	// isWhole is true if at most an introduction, which ends in a colon, comes before it.
	isWhole bool
	// hasTwin is true if an earlier passage begins with the same words.
	hasTwin bool
}

// Advice records advice, and returns what to print for it. Repeated advice becomes a reference, so that it stays
// clear that it applies here too. If only a part is repeated, whole clauses are replaced:
//
//	as for rollout/not-known above, or pipe the decrypted manifests to `check -f -`
//	see "To avoid replacing..." above
//
// Advice stays whole if each possible reference could also mean other advice.
func (r *Record) Advice(text string, source Source) string {
	if text == "" {
		return ""
	}
	printed, isRepeated := r.referenceToWhole(text, source)
	if !isRepeated {
		printed = r.give(text, source)
	}
	r.addReferents(text, source)
	r.previous = advice{text: text, source: source}
	return printed
}

// Mention records a text that contains advice, and that the report prints whole in any case.
func (r *Record) Mention(text string, source Source) {
	r.addReferents(text, source)
	r.addPassages(split(mask.Text(text)), source)
}

// MayPrint records advice that only some formats print, such as that of a suppressed finding. No reference may
// lead to it, neither on purpose nor by mistake.
func (r *Record) MayPrint(text string, source Source) {
	r.addReferents(text, source)
	r.previous = advice{}
}

// HasAdvised reports whether the fix of an earlier finding has this step. The step may begin with an introduction,
// as in "fix pin/downgrade: pin the pool to a newer version".
func (r *Record) HasAdvised(step string) bool {
	_, rest, _ := strings.Cut(step, ": ")
	return r.remedies[step] || r.remedies[rest]
}

func (r *Record) referenceToWhole(text string, source Source) (string, bool) {
	covering, isCovered := r.covered[text]
	earlier, isGiven := r.given[text]
	switch {
	case !isCovered && !isGiven:
		return "", false
	case r.previous.text == text && r.previous.source.reference == source.reference:
		return "as above", true
	case isCovered:
		return covering, true
	}
	return r.referenceToPassage(earlier, len(earlier.words))
}

// give returns new advice without the clauses that earlier advice has, and records the others.
func (r *Record) give(text string, source Source) string {
	if strings.Count(text, " ") < leastWords-1 {
		return text
	}

	all := split(mask.Text(text)) // A secret would not be recognized in a part of its sentence.
	printed := make(words, 0, len(all))
	for i := 0; i < len(all); {
		next, length := r.wordOrReference(all, i)
		printed = append(printed, next)
		i += length
	}
	r.given[text] = passage{words: printed, source: source, isWhole: true}
	r.addPassages(printed, source)

	if len(printed) == len(all) {
		return text
	}
	return printed.String()
}

// wordOrReference returns what to print at word i, and for how many words that stands.
func (r *Record) wordOrReference(all words, i int) (word, int) {
	rest := all[i:]
	if len(rest) < leastWords || !all.beginsClause(i) {
		return all[i], 1
	}
	earlier := r.passages[rest.key(leastWords)]
	length := sharedClauses(rest, earlier.words)
	if length < leastWords {
		return all[i], 1
	}
	reference, found := r.referenceToPassage(earlier, length)
	endsLikePrevious := length == len(rest) && strings.HasSuffix(r.previous.text, rest.String())
	if endsLikePrevious && i > 0 && all[i-1].text == "and" {
		reference, found = "continue as above", true
	}
	if !found {
		return all[i], 1
	}

	if beginsSentence := i > 0 && all[i-1].punctuation == "."; beginsSentence {
		reference = strings.ToUpper(reference[:1]) + reference[1:]
	}
	return word{text: reference, punctuation: rest[length-1].punctuation, isReference: true}, length
}

// referenceToPassage names the source if all of its advice is meant, and otherwise quotes the first words.
func (r *Record) referenceToPassage(p passage, length int) (string, bool) {
	if reference, found := r.referenceTo(p.source); found && p.isWhole && length == len(p.words) {
		return reference, true
	}
	for n := leastQuotedWords; n < leastWords && n <= p.words.countBeforeReference(); n++ {
		if printed, found := r.passages[p.words.key(n)]; found && !printed.hasTwin {
			return `see "` + p.words.opening(n) + `..." above`, true
		}
	}
	return "", false
}

func (r *Record) addPassages(printed words, source Source) {
	isWhole := true
	for i := range printed {
		if i > 0 && printed.endsClause(i-1) {
			isWhole = false
		}
		followsPunctuation := i > 0 && printed[i-1].punctuation != ""
		if !printed.beginsClause(i) && !followsPunctuation {
			continue
		}
		rest := printed[i:]
		followsIntroduction := i == 0 || printed[i-1].punctuation == ":"
		for n := leastQuotedWords; n <= min(leastWords, len(rest)); n++ {
			key := rest.key(n)
			_, hasTwin := r.passages[key]
			r.passages[key] = passage{words: rest, source: source, isWhole: isWhole && followsIntroduction, hasTwin: hasTwin}
		}
	}
}

// Fix is Advice for the fix of a finding. A command at its end stays separate, so that it can be copied.
func (r *Record) Fix(fix *model.Fix, source Source) *model.Fix {
	if fix == nil {
		return nil
	}
	r.remedies[fix.Description] = fix.Description != ""
	for _, remedy := range fix.Remedies {
		r.remedies[remedy.Text] = remedy.Text != ""
	}

	printed := r.Advice(fix.Description, source)
	if printed == fix.Description {
		return fix
	}
	if _, command := model.CutCommand(fix); command != "" {
		last := fix.Remedies[len(fix.Remedies)-1]
		if prose, keepsCommand := strings.CutSuffix(printed, ": "+split(mask.Text(last.Text)).String()); keepsCommand {
			return model.NewFix(model.Remedy{Text: prose}, last)
		}
	}
	return &model.Fix{Description: printed}
}
