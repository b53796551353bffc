package payload

import (
	"encoding/base64"
	"encoding/json"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// Short values are not worth a Gist.
const Short = 128

// Gist makes a text that answers every question of this package as the data of a key
// do, without the rest: of a user-data secret most is the certificates that machines
// trust. It concerns secrets that the operator made for a pool; ok is false where the
// data is wanted as it is. Other keys than those of the operator are never read.
func Gist(secret *model.Object, key string) (text string, ok bool) {
	switch key {
	case "token", "old_token", "config", "release", "release-version", "reason", "message", "pull-secret-hash", "additional-trust-bundle-hash":
		return "", false
	case "value":
		if strings.HasPrefix(secret.Name, "user-data") {
			return userDataGist(secret)
		}
	}
	return "", true
}

func userDataGist(secret *model.Object) (text string, ok bool) {
	config, state := readIgnition(secret)
	switch state {
	case Readable:
		data, err := json.Marshal(config)
		return base64.StdEncoding.EncodeToString(data), err == nil
	case Malformed:
		return "-", true // no base64 either
	}
	return "", false
}
