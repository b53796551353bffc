package hazards

import (
	"cmp"
	"strings"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool/payload"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// newFinding returns a finding about the pool, positioned at a value in one of its objects. It names
// the field only if that object is the NodePool.
func newFinding(p *nodepool.Pool, o *model.Object, at model.Value, message string) model.Finding {
	return p.FindingAt(o, at, "", message)
}

func secretFinding(p *nodepool.Pool, s *nodepool.Secret, at model.Value, message string) model.Finding {
	f := newFinding(p, s.Object, at, message)
	f.Subject = s.Name
	return f
}

// markAssumed marks a finding as assumed if the user gave values for the pool with --assume.
func markAssumed(p *nodepool.Pool, f model.Finding) model.Finding {
	for _, key := range nodepool.Keys() {
		if _, ok := p.Params.Assumed(p.Namespace, p.Name, key); ok {
			f.Assumed = true
			f.Message += " (provided that your --assume values are right)"
			break
		}
	}
	return f
}

func relatedAt(o *model.Object, at model.Value, subject, message string) model.Related {
	return model.Related{Subject: subject, Position: o.At(at), Message: message}
}

func expiryAnnotation(s *nodepool.Secret) model.Value {
	return s.Object.Get("metadata", "annotations", nodepool.AnnotationExpiry)
}

// isMaintainedByOperator reports whether a Secret belongs to the payload that the operator maintains.
func isMaintainedByOperator(p *nodepool.Pool, s *nodepool.Secret) bool {
	return p.EffectiveHash != "" && s.Hash == p.EffectiveHash
}

// formatDuration rounds to minutes and omits trailing zero units, as in "2h".
func formatDuration(d time.Duration) string {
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
