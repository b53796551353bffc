package wait

import (
	"context"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/checkrun"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/arrival"
)

// quietTime is how long a search may take before the user is told of it.
const quietTime = 5 * time.Second

// search renders commits of the history, each as the base of the change.
type search struct {
	series checkrun.Series
	// deadline is that of --timeout, zero without one.
	deadline time.Time
	// announce is called before each commit once the search is slow.
	announce func()

	// The rest is kept for the commits of one reading, which share most of their work.
	compare func(commit string) (*pipeline.Change, error)
	stop    context.CancelFunc
	begun   time.Time
}

func (s *search) render(ctx context.Context, commit string) (*pipeline.Change, error) {
	if s.isLate() {
		return nil, arrival.ErrOutOfTime
	}

	var change *pipeline.Change
	err := s.open(ctx)
	if err == nil {
		if time.Since(s.begun) >= quietTime {
			s.announce()
		}
		change, err = s.compare(commit)
	}

	// A render that was cut off says nothing about the commit, whatever it returned.
	if s.isLate() {
		return nil, arrival.ErrOutOfTime
	}
	return change, err
}

func (s *search) isLate() bool { return !s.deadline.IsZero() && !time.Now().Before(s.deadline) }

func (s *search) open(ctx context.Context) error {
	if s.compare != nil {
		return nil
	}
	if s.deadline.IsZero() {
		ctx, s.stop = context.WithCancel(ctx)
	} else {
		ctx, s.stop = context.WithDeadline(ctx, s.deadline)
	}
	s.begun = time.Now()

	var err error
	if s.compare, err = s.series.Open(ctx); err != nil {
		s.close()
	}
	return err
}

// close ends the git processes, and frees what was rendered. The next commit opens the search again.
func (s *search) close() {
	if s.stop != nil {
		s.stop()
	}
	s.stop = nil
	s.compare = nil
}
