package payload

import (
	"encoding/base64"
	"encoding/json"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// Short is the length of a value that is not worth reducing with Gist.
const Short = 128

// Gist returns a shorter replacement for the base64 value of a key in a pool's Secret, to save memory.
// The replacement keeps all that this package reads: user-data loses its certificates, and keys that
// are never read become empty. ok is false if the value must be kept as it is.
func Gist(secret *model.Object, key string) (text string, ok bool) {
	switch key {
	case "token", "old_token", "config", "release", "release-version", "reason", "message", "pull-secret-hash", "additional-trust-bundle-hash":
		return "", false
	case "value":
		if strings.HasPrefix(secret.Name, "user-data") {
			return reducedUserData(secret)
		}
	}
	return "", true
}

func reducedUserData(secret *model.Object) (text string, ok bool) {
	config, state := readIgnition(secret)
	switch state {
	case Readable:
		data, err := json.Marshal(config)
		return base64.StdEncoding.EncodeToString(data), err == nil
	case Malformed:
		return "-", true // invalid base64, so it still reads as Malformed
	}
	return "", false
}
