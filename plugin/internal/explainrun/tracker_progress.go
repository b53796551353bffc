package explainrun

import (
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health"
)

// progressMarks notices progress that has no timestamp, such as fewer pods left to drain.
type progressMarks struct {
	marks map[model.Reference]string
	// advanced is when each mark last changed.
	advanced map[model.Reference]time.Time
}

// see compares objects with their earlier versions, and reports whether one has advanced.
func (p *progressMarks) see(objects []*model.Object, now time.Time) (advanced bool) {
	if p.marks == nil {
		p.marks, p.advanced = map[model.Reference]string{}, map[model.Reference]time.Time{}
	}
	for _, o := range objects {
		mark := health.ProgressMark(o)
		if old, known := p.marks[o.Reference()]; known && old != mark {
			p.advanced[o.Reference()], advanced = now, true
		}
		p.marks[o.Reference()] = mark
	}
	return advanced
}

// keepOnly forgets the objects that are gone.
func (p *progressMarks) keepOnly(exists func(model.Reference) bool) {
	for ref := range p.marks {
		if !exists(ref) {
			delete(p.marks, ref)
			delete(p.advanced, ref)
		}
	}
}
