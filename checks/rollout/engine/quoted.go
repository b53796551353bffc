package engine

import (
	"errors"
	"strconv"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/mask"
)

// shortest is the length from which on a text says something about a secret.
const shortest = 4

// withoutTexts takes texts out of a message, quoted or not.
func withoutTexts(message string, held []string) string {
	for _, text := range held {
		message = strings.ReplaceAll(message, ": "+strconv.Quote(text), "")
		message = strings.ReplaceAll(message, strconv.Quote(text), mask.NotShown)
	}
	return mask.Replace(message, held, mask.NotShown)
}

// repeats reports whether a message has a part of a text, in upper or lower case.
func repeats(message string, held []string) bool {
	const part = 6
	message = strings.ToLower(message)
	for _, text := range held {
		for _, word := range strings.FieldsFunc(strings.ToLower(text), func(r rune) bool { return strings.ContainsRune(" .\t\r\n", r) }) {
			for i := 0; len(word) >= shortest && i+min(part, len(word)) <= len(word); i++ {
				if strings.Contains(message, word[i:i+min(part, len(word))]) {
					return true
				}
			}
		}
	}
	return false
}

// unquoted is the error without what it quotes of the objects.
func unquoted(err error, objects ...Object) error {
	if err == nil {
		return nil
	}
	if text := withoutTexts(err.Error(), mask.FreeFormTexts(objects...)); text != err.Error() {
		return errors.New(text)
	}
	return err
}
