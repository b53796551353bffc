package pool

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	_ "github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/isolate"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health"
)

func sample(name string) Status {
	return Status{
		ID: ID{Kind: "NodePool", Namespace: "clusters", Name: name}, Health: health.Stuck, State: "Steady", Available: new(1),
		Cause:   &Cause{Object: "Machine/a", Reason: "Quota", Message: "for 3m"},
		Rollout: Rollout{Secrets: map[string]string{"token": "kept"}},
	}
}

func TestDiffOfOnePool(t *testing.T) {
	for name, c := range map[string]struct {
		edit                func(*Status)
		changed, progressed bool
	}{
		"nothing":          {func(*Status) {}, false, false},
		"the message":      {func(s *Status) { s.Cause.Message = "for 4m" }, false, false},
		"the reason":       {func(s *Status) { s.Cause.Reason = "Denied" }, true, true},
		"the object":       {func(s *Status) { s.Cause.Object = "Machine/b" }, true, true},
		"no cause":         {func(s *Status) { s.Cause = nil }, true, true},
		"the health":       {func(s *Status) { s.Health = health.Healthy }, true, true},
		"a count":          {func(s *Status) { s.Available = new(2) }, true, true},
		"a count appears":  {func(s *Status) { s.Desired = new(0) }, true, true},
		"what it awaits":   {func(s *Status) { s.WaitingFor = "a Node" }, true, true},
		"the state":        {func(s *Status) { s.State = "NewRollout" }, true, false},
		"the payload":      {func(s *Status) { s.Rollout.Payload = "0a" }, true, false},
		"fate of a Secret": {func(s *Status) { s.Rollout.Secrets["token"] = "deleted" }, true, false},
	} {
		now := sample("a")
		c.edit(&now)
		got := Diff([]Status{sample("a")}, []Status{now})
		assert.Equal(t, c.changed, len(got) == 1, name)
		assert.Equal(t, c.progressed, len(got) == 1 && got[0].Progressed(), name)
	}
}

func TestPoolsComeAndGo(t *testing.T) {
	got := Diff([]Status{sample("old"), sample("same")}, []Status{sample("same"), sample("new")})
	require.Len(t, got, 2)
	assert.Nil(t, got[0].Before)
	assert.Equal(t, "new", got[0].Latest().Name)
	assert.Nil(t, got[1].Now)
	assert.Equal(t, "old", got[1].Latest().Name)
}

func TestRedactedLeavesTheOriginal(t *testing.T) {
	s := sample("a")
	s.Chain = []Cause{{Line: "so"}}
	got := s.Redacted(strings.ToUpper)
	assert.Equal(t, []string{"FOR 3M", "SO"}, []string{got.Cause.Message, got.Chain[0].Line})
	assert.Equal(t, []string{"for 3m", "so"}, []string{s.Cause.Message, s.Chain[0].Line})
}

func TestDetailsOfTheLiveViewAreRedactedAndNoChange(t *testing.T) {
	s := sample("a")
	s.Obstacle, s.Live = &health.Obstacle{Sentence: "long", Brief: "short"}, &Live{Waiting: "a drain"}
	got := s.Redacted(strings.ToUpper)
	assert.Equal(t, []string{"LONG", "SHORT", "A DRAIN"}, []string{got.Obstacle.Sentence, got.Obstacle.Brief, got.Live.Waiting})
	assert.Equal(t, []string{"long", "a drain"}, []string{s.Obstacle.Sentence, s.Live.Waiting})
	assert.Empty(t, Diff([]Status{sample("a")}, []Status{s}))
}

func TestHasNewTarget(t *testing.T) {
	for name, test := range map[string]struct {
		before, now Target
		want        bool
	}{
		"the first edit":                   {now: Target{Text: "a -> b", Key: "b"}, want: true},
		"a second edit":                    {before: Target{Text: "a -> b", Key: "b"}, now: Target{Text: "a -> c", Key: "c"}, want: true},
		"a second edit of a configuration": {before: Target{Text: "new", Payload: "1"}, now: Target{Text: "new", Payload: "2"}, want: true},
		"the operator acts on the edit":    {before: Target{Text: "new"}, now: Target{Text: "new", Payload: "1"}},
		"only older machines are left":     {before: Target{Text: "b -> c", Key: "c"}, now: Target{Text: "a -> c", Key: "c"}},
		"the rollout ends":                 {before: Target{Text: "a -> b", Key: "b"}},
	} {
		t.Run(name, func(t *testing.T) {
			change := Change{Before: &Status{Rollout: Rollout{Target: test.before}}, Now: &Status{Rollout: Rollout{Target: test.now}}}
			assert.Equal(t, test.want, change.HasNewTarget())
		})
	}
}
