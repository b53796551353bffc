package engine

import (
	"errors"
	"strconv"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/mask"
)

// minSecretLength is the length from which a word can reveal part of a secret.
const minSecretLength = 4

// redactSecrets removes secrets from a message, whether they are quoted or not.
func redactSecrets(message string, secrets []string) string {
	for _, text := range secrets {
		message = strings.ReplaceAll(message, ": "+strconv.Quote(text), "")
		message = strings.ReplaceAll(message, strconv.Quote(text), mask.NotShown)
	}
	return mask.Replace(message, secrets, mask.NotShown)
}

// containsPartOf reports whether a message contains a word of a secret, or partLength consecutive
// characters of one, in any case.
func containsPartOf(message string, secrets []string) bool {
	const partLength = 6
	message = strings.ToLower(message)
	for _, text := range secrets {
		for _, word := range strings.FieldsFunc(strings.ToLower(text), func(r rune) bool { return strings.ContainsRune(" .\t\r\n", r) }) {
			for i := 0; len(word) >= minSecretLength && i+min(partLength, len(word)) <= len(word); i++ {
				if strings.Contains(message, word[i:i+min(partLength, len(word))]) {
					return true
				}
			}
		}
	}
	return false
}

// redactError removes the objects' free-form values from an error, as they may be secret.
func redactError(err error, objects ...Object) error {
	if err == nil {
		return nil
	}
	if text := redactSecrets(err.Error(), mask.FreeFormTexts(objects...)); text != err.Error() {
		return errors.New(text)
	}
	return err
}
