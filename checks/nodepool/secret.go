package nodepool

import (
	"strings"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool/payload"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// SecretRole distinguishes the two Secrets of an ignition payload.
type SecretRole string

// The roles.
const (
	TokenSecret    SecretRole = "token"
	UserDataSecret SecretRole = "userData"
)

func (r SecretRole) prefix() string {
	if r == TokenSecret {
		return "token-"
	}
	return "user-data-"
}

// SecretName returns the name of a pool's Secret. The operator never truncates it.
func SecretName(role SecretRole, pool, hash string) string { return role.prefix() + pool + "-" + hash }

// referenceHash returns the payload hash in the name of a bootstrap Secret. Like the operator, it takes
// the last of at least four dash-separated segments without validating it, and returns "" for shorter
// names.
func referenceHash(name string) string {
	parts := strings.Split(name, "-")
	if len(parts) < 4 {
		return ""
	}
	return parts[len(parts)-1]
}

// Secret is a token or user-data secret that carries the pool's annotation.
type Secret struct {
	Object *model.Object
	Name   string
	Role   SecretRole
	// Hash is the payload hash in the name. It is empty unless the name is the pool's prefix followed
	// by 8 lower-case hexadecimal digits.
	Hash string
	// Created is the creation time, zero when unknown.
	Created time.Time
	// Rotated is when the token was last generated, or zero.
	Rotated time.Time
	// HasExpiry is true if the token has an expiry annotation. Expires is its time; it is zero if the
	// annotation is unreadable, which counts as expired.
	HasExpiry bool
	Expires   time.Time
}

// newSecret reads a token or user-data Secret. It returns false for other Secrets, such as the copies
// that infrastructure providers make.
func newSecret(o *model.Object, pool string) (*Secret, bool) {
	s := &Secret{Object: o, Name: o.Name, Created: o.Find("metadata", "creationTimestamp").Time()}
	switch {
	case strings.HasPrefix(o.Name, "token"):
		s.Role = TokenSecret
	case strings.HasPrefix(o.Name, "user-data") && !strings.HasSuffix(o.Name, "-userdata"):
		s.Role = UserDataSecret
	default:
		return nil, false
	}

	if rest, ok := strings.CutPrefix(o.Name, SecretName(s.Role, pool, "")); ok && hashPattern.MatchString(rest) {
		s.Hash = rest
	}
	s.Rotated = o.Get("metadata", "annotations", AnnotationRotated).Time()
	if v := o.Get("metadata", "annotations", AnnotationExpiry); v.Exists() && s.Role == TokenSecret {
		s.HasExpiry = true
		s.Expires = v.Time()
	}
	return s, true
}

func (s *Secret) isToken() bool { return s.Role == TokenSecret && s.Hash != "" }

func (s *Secret) isUnexpiringToken() bool { return s.isToken() && !s.HasExpiry }

// Expired reports whether the token's expiry time has been reached.
func (s *Secret) Expired(now time.Time) bool { return s.HasExpiry && !now.Before(s.Expires) }

// Data returns the decoded value of a key and whether it is readable: not
// absent, not elided by a dump tool and valid base64. The value may be secret:
// it must never reach a message, a report or a log.
func (s *Secret) Data(key string) (value []byte, readable bool) {
	value, state := payload.Field(s.Object, key)
	return value, state == payload.Readable
}
