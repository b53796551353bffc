package explain

import (
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/checks"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health"
)

// progressMarks notices progress that has no timestamp, such as fewer pods left to drain.
type progressMarks struct {
	marks    map[checks.Reference]progressMark
	advanced map[checks.Reference]time.Time
}

type progressMark struct {
	text string
	seen time.Time
}

// see compares objects with their earlier versions, and returns when each last advanced.
func (p *progressMarks) see(objects []*checks.Object, now time.Time) map[checks.Reference]time.Time {
	if p.marks == nil {
		p.marks, p.advanced = map[checks.Reference]progressMark{}, map[checks.Reference]time.Time{}
	}
	for _, o := range objects {
		text := health.ProgressMark(o)
		if text == "" {
			continue
		}
		if old, known := p.marks[o.Reference()]; known && old.text != text {
			p.advanced[o.Reference()] = now
		}
		p.marks[o.Reference()] = progressMark{text, now}
	}
	return p.advanced
}

// forgetBefore drops the objects that were not seen since some time.
func (p *progressMarks) forgetBefore(at time.Time) {
	for ref, mark := range p.marks {
		if mark.seen.Before(at) {
			delete(p.marks, ref)
			delete(p.advanced, ref)
		}
	}
}
