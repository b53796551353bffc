package explainrun

import (
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/health"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// progressTracker notices progress that has no timestamp, such as fewer pods left to drain.
type progressTracker struct {
	fingerprints map[model.Reference]string
	// progressAt is when each object's fingerprint last changed.
	progressAt map[model.Reference]time.Time
}

// observe compares objects with their earlier versions, and reports whether one has made progress.
func (p *progressTracker) observe(objects []*model.Object, now time.Time) (progressed bool) {
	if p.fingerprints == nil {
		p.fingerprints = map[model.Reference]string{}
		p.progressAt = map[model.Reference]time.Time{}
	}
	for _, o := range objects {
		fingerprint := health.ProgressFingerprint(o)
		if old, known := p.fingerprints[o.Reference()]; known && old != fingerprint {
			p.progressAt[o.Reference()] = now
			progressed = true
		}
		p.fingerprints[o.Reference()] = fingerprint
	}
	return progressed
}

// keepOnly forgets the objects that are gone.
func (p *progressTracker) keepOnly(exists func(model.Reference) bool) {
	for ref := range p.fingerprints {
		if !exists(ref) {
			delete(p.fingerprints, ref)
			delete(p.progressAt, ref)
		}
	}
}
