package wait

import (
	"context"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/checkrun"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/waitrun/arrival"
)

const announceSearchAfter = 5 * time.Second

// historySearch renders commits near the change that `wait` waits for. If a live field has neither its
// old nor its new value, the commit with that value shows whether the cluster is behind or ahead.
//
// Most polls need no search. So the first render of a poll opens it, and the poll closes it afterwards.
type historySearch struct {
	// series compares the manifests of the change with any other commit.
	series checkrun.Series
	// deadline is the end of --timeout, or zero.
	deadline time.Time
	// announce is called before each commit once the search is slow.
	announce func()

	// These fields are set while the search is open, so that the commits of one poll share work.
	compare  func(commit string) (*pipeline.Change, error)
	stop     context.CancelFunc
	openedAt time.Time
}

// render returns the difference between a commit and the change. It fails once the deadline has passed.
func (s *historySearch) render(ctx context.Context, commit string) (*pipeline.Change, error) {
	if s.isPastDeadline() {
		return nil, arrival.ErrOutOfTime
	}

	var change *pipeline.Change
	err := s.open(ctx)
	if err == nil {
		if time.Since(s.openedAt) >= announceSearchAfter {
			s.announce()
		}
		change, err = s.compare(commit)
	}

	// Discard a render that the deadline may have cut short.
	if s.isPastDeadline() {
		return nil, arrival.ErrOutOfTime
	}
	return change, err
}

func (s *historySearch) isPastDeadline() bool {
	return !s.deadline.IsZero() && !time.Now().Before(s.deadline)
}

func (s *historySearch) open(ctx context.Context) error {
	if s.compare != nil {
		return nil
	}
	if s.deadline.IsZero() {
		ctx, s.stop = context.WithCancel(ctx)
	} else {
		ctx, s.stop = context.WithDeadline(ctx, s.deadline)
	}
	s.openedAt = time.Now()

	var err error
	if s.compare, err = s.series.Open(ctx); err != nil {
		s.close()
	}
	return err
}

// close ends the git processes, and frees what was rendered. The next commit opens the search again.
func (s *historySearch) close() {
	if s.stop != nil {
		s.stop()
	}
	s.stop = nil
	s.compare = nil
}
