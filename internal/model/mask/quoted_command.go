package mask

import (
	"regexp"
	"slices"
	"strings"
)

// redactGenerated hides the words that look like passwords in a message that quotes a command. No list of
// programs and options is ever complete, so this goes by appearance alone:
//
//	failed to run enroll Zq41fa09Xk7be2c6d3a       hidden
//	the request Zq41fa09Xk7be2c6d3a was throttled  shown, because there is no sign of a command
//
// It covers everything from the line of the first sign on, since nothing shows where a command ends, and
// its output may repeat it.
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
		// As in "Machine ocm-27hv0f1l6r6pmk3n5fd1-workers: command failed".
		namesFailedObject := isObjectName && word.end <= commandSign[0]
		return word.start < lineStart || namesFailedObject
	}))
}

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
			if strings.ContainsAny(word, humanPasswordSymbols) && hasUpperCase(word) && looksLikeHumanPassword(word) {
				found = append(found, part)
			}
		}
	}
	return found
}

func hasUpperCase(word string) bool { return word != strings.ToLower(word) }
