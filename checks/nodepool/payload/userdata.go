package payload

import (
	"crypto/subtle"
	"encoding/base64"
	"encoding/json"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// Bearer says which token new machines would send.
type Bearer string

// The outcomes of comparing the bearer token with the token secret.
const (
	// BearerCurrent is the token that the server accepts until after its next
	// rotation.
	BearerCurrent Bearer = "current"
	// BearerPrevious is one rotation behind: still accepted.
	BearerPrevious Bearer = "previous"
	// BearerStale is neither; the server answers 511.
	BearerStale Bearer = "stale"
	// BearerUnknown could not be compared.
	BearerUnknown Bearer = "unknown"
)

// UserData describes the ignition request of a machine that boots with a user-data Secret. It has no
// secret value.
type UserData struct {
	// Bearer compares the authorization header with the token secret.
	Bearer Bearer
	// TargetHash is the header TargetConfigVersionHash, which names a payload;
	// empty when it is absent or no hash.
	TargetHash string
	// Pool reports whether the NodePool header is the one expected; false as
	// well when it is absent.
	Pool bool
	// Proxy reports whether the ignition config has an HTTP or HTTPS proxy.
	Proxy bool
}

type ignitionConfig struct {
	Ignition struct {
		Config struct {
			Merge []struct {
				HTTPHeaders []struct{ Name, Value string } `json:"httpHeaders,omitempty"`
			} `json:"merge"`
		} `json:"config"`
		Proxy struct {
			HTTPProxy  string `json:"httpProxy"`
			HTTPSProxy string `json:"httpsProxy"`
		} `json:"proxy"`
	} `json:"ignition"`
}

// InspectUserData compares a user-data secret with the token secret of the same
// hash (nil when there is none) and the pool's "namespace/name".
func InspectUserData(userData, token *model.Object, pool string) (UserData, State) {
	config, state := readIgnition(userData)
	if state != Readable {
		return UserData{}, state
	}

	headers := map[string]string{}
	for _, h := range config.Ignition.Config.Merge[0].HTTPHeaders {
		headers[strings.ToLower(h.Name)] = h.Value
	}

	out := UserData{
		Bearer: compareBearer(headers["authorization"], token),
		Pool:   headers["nodepool"] == pool,
		Proxy:  config.Ignition.Proxy.HTTPProxy != "" || config.Ignition.Proxy.HTTPSProxy != "",
	}
	if h := headers["targetconfigversionhash"]; hashPattern.MatchString(h) {
		out.TargetHash = h
	}
	return out, Readable
}

func readIgnition(userData *model.Object) (config ignitionConfig, state State) {
	raw, state := Field(userData, "value")
	if state != Readable {
		return config, state
	}
	if err := json.Unmarshal(raw, &config); err != nil || len(config.Ignition.Config.Merge) == 0 {
		return config, Malformed
	}
	return config, Readable
}

func compareBearer(header string, token *model.Object) Bearer {
	if token == nil {
		return BearerUnknown
	}

	current, state := Field(token, "token")
	if state != Readable {
		return BearerUnknown
	}

	sent, hasBearer := strings.CutPrefix(header, "Bearer ")
	if hasBearer && matchesToken(sent, current) {
		return BearerCurrent
	}

	previous, previousState := Field(token, "old_token")
	hasPrevious := previousState != Absent && token.Get("data", "old_token").Text() != ""
	switch {
	case hasPrevious && previousState != Readable:
		return BearerUnknown
	case hasBearer && previousState == Readable && matchesToken(sent, previous):
		return BearerPrevious
	}
	return BearerStale
}

func matchesToken(sent string, token []byte) bool {
	want := base64.StdEncoding.EncodeToString(token)
	return subtle.ConstantTimeCompare([]byte(sent), []byte(want)) == 1
}
