package hazards

import (
	"cmp"
	"strings"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool/payload"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// finding makes a finding about the pool that points at a value of one of its
// objects. The field is given only where it is the NodePool's own.
func finding(p *nodepool.Pool, o *model.Object, at model.Value, message string) model.Finding {
	f := model.Finding{Object: p.Object.Ref(), Message: message, Position: o.At(at)}
	if o == p.Object {
		f.Field = at.Path()
	}
	return f
}

// about makes a finding about a secret of the pool.
func about(p *nodepool.Pool, s *nodepool.Secret, at model.Value, message string) model.Finding {
	f := finding(p, s.Object, at, message)
	f.Subject = s.Name
	return f
}

// resting marks a finding that follows from the decision as assumed where the
// decision rests on values that the user gave.
func resting(p *nodepool.Pool, f model.Finding) model.Finding {
	var keys []string
	for _, key := range nodepool.Keys() {
		if _, ok := p.Params.Assumed(p.Namespace, p.Name, key); ok {
			keys = append(keys, string(key))
		}
	}

	if len(keys) > 0 {
		f.Assumed = true
		f.Message += " (assuming the given " + strings.Join(keys, ", ") + ")"
	}
	return f
}

// related points at an object from a finding.
func related(o *model.Object, at model.Value, subject, message string) model.Related {
	return model.Related{Subject: subject, Position: o.At(at), Message: message}
}

// expiryOf is the place of the mark on a token secret.
func expiryOf(s *nodepool.Secret) model.Value {
	return s.Object.Get("metadata", "annotations", nodepool.AnnotationExpiry)
}

// effective reports whether a secret is one of the effective payload.
func effective(p *nodepool.Pool, s *nodepool.Secret) bool {
	return p.EffectiveHash != "" && s.Hash == p.EffectiveHash
}

// span writes a duration to the minute, without empty units.
func span(d time.Duration) string {
	text := strings.TrimSuffix(d.Round(time.Minute).String(), "0s")
	if strings.HasSuffix(text, "h0m") {
		text = strings.TrimSuffix(text, "0m")
	}
	return cmp.Or(text, "0m")
}

// isHash reports whether a text has the form of a payload's hash.
func isHash(text string) bool {
	_, ok := payload.ParseHash(text)
	return ok
}
