package arrival

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
)

func TestBehindOrAhead(t *testing.T) {
	// The change, committed at 12:00, is from "a: 1, b: 1" to "a: 2, b: 2". The base is a minute
	// older, or a day after a calm. Any later commit is of 12:30.
	const (
		fluxBefore  = `manager: flux, operation: Apply, time: "2026-09-20T11:00:00Z"`
		fluxAfter   = `manager: flux, operation: Apply, time: "2026-09-20T12:10:00Z"`
		fluxLast    = `manager: flux, operation: Apply, time: "2026-09-20T12:40:00Z"`
		fluxAtOnce  = `manager: flux, operation: Apply, time: "2026-09-20T12:00:20Z"`
		fluxAtLater = `manager: flux, operation: Apply, time: "2026-09-20T12:30:20Z"`
		scaled      = `manager: kubectl, operation: Update, subresource: scale, time: "2026-09-20T12:10:00Z"`
		kubectl     = `manager: kubectl, operation: Apply, time: "2026-09-20T11:00:00Z"`
		patched     = `manager: kubectl-patch, operation: Update, time: "2026-09-20T12:10:00Z"`
	)
	noon := time.Date(2026, 9, 20, 12, 0, 0, 0, time.UTC)
	for name, c := range map[string]struct {
		// first is what the first reading had, if that is not the same. Writer wrote the field a.
		first, live, writer              string
		earlier, later                   string
		shallow, ahead                   bool
		truncated, unreadable, afterBase bool
		calm                             bool
		// tool is the manager of the field b, if that is not Flux. Head is what a dirty work tree differs from.
		tool, head string
	}{
		"a third value from before the commit":     {live: "a: 7, b: 1", writer: fluxBefore},
		"one that was applied after it":            {live: "a: 7, b: 1", writer: fluxAfter, ahead: true},
		"one that an earlier commit has":           {live: "a: 7, b: 1", writer: fluxAfter, earlier: "a: 7, b: 1"},
		"one that was patched by hand":             {live: "a: 7, b: 1", writer: patched},
		"one that a later commit has":              {live: "a: 7, b: 2", writer: fluxBefore, later: "a: 7, b: 2", ahead: true},
		"a later commit that has a part of it":     {live: "a: 7, b: 1", writer: fluxBefore, later: "a: 7, b: 2"},
		"a revert to an earlier commit, unapplied": {live: "a: 7, b: 1", writer: fluxAfter, earlier: "a: 7, b: 1", later: "a: 7, b: 1"},
		"the same, applied":                        {live: "a: 7, b: 1", writer: fluxLast, earlier: "a: 7, b: 1", later: "a: 7, b: 1", ahead: true},
		"the same at once, after a calm":           {live: "a: 7, b: 1", writer: fluxAtLater, earlier: "a: 7, b: 1", later: "a: 7, b: 1", calm: true, ahead: true},
		"the same at once, after the base":         {first: "a: 1, b: 1", live: "a: 7, b: 1", writer: fluxAtLater, earlier: "a: 7, b: 1", later: "a: 7, b: 1", ahead: true},
		"a third value while waiting":              {first: "a: 1, b: 1", live: "a: 7, b: 1", writer: fluxAtOnce, ahead: true},
		"a patch of what kubectl delivers":         {first: "a: 1, b: 1", live: "a: 7, b: 1", writer: patched, tool: kubectl, ahead: true},
		"a patch of what Flux delivers":            {first: "a: 1, b: 1", live: "a: 7, b: 1", writer: patched},
		"scaling by hand while waiting":            {first: "a: 1, b: 1", live: "a: 7, b: 1", writer: scaled},
		"an earlier commit while waiting":          {first: "a: 0, b: 1", live: "a: 7, b: 1", writer: fluxAfter, earlier: "a: 7, b: 1"},
		"a part that was taken back":               {live: "a: 2, b: 1", writer: fluxAfter, ahead: true},
		"a part that was there before":             {live: "a: 2, b: 1", writer: fluxBefore},
		"a part that was done by hand":             {live: "a: 2, b: 1", writer: scaled},
		"the first commit of the push":             {first: "a: 1, b: 1", live: "a: 2, b: 1", writer: fluxAfter, earlier: "a: 2, b: 1"},
		"a shallow clone":                          {live: "a: 7, b: 1", writer: fluxAfter, shallow: true},
		"a shallow clone that has seen the base":   {first: "a: 1, b: 1", live: "a: 7, b: 1", writer: fluxAfter, shallow: true, ahead: true},

		"an unreadable commit":                    {live: "a: 7, b: 1", writer: fluxAfter, unreadable: true},
		"one before a base that was seen":         {first: "a: 1, b: 1", live: "a: 7, b: 1", writer: fluxAfter, unreadable: true, ahead: true},
		"one after a base that was seen":          {first: "a: 1, b: 1", live: "a: 7, b: 1", writer: fluxAfter, unreadable: true, afterBase: true},
		"a long history":                          {live: "a: 7, b: 1", writer: fluxAfter, truncated: true},
		"a long history, and the base was seen":   {first: "a: 1, b: 1", live: "a: 7, b: 1", writer: fluxAfter, truncated: true, ahead: true},
		"a long history, and a later one applied": {live: "a: 7, b: 1", writer: fluxLast, later: "a: 7, b: 1", truncated: true, ahead: true},
		"a shallow clone with a later commit":     {live: "a: 7, b: 1", writer: fluxBefore, later: "a: 7, b: 1", shallow: true},
		"a write within the clock skew":           {live: "a: 7, b: 1", writer: fluxAtOnce},
		"a revert within the clock skew":          {live: "a: 7, b: 1", writer: fluxAtLater, earlier: "a: 7, b: 1", later: "a: 7, b: 1"},
		"a part that was taken back at once":      {live: "a: 2, b: 1", writer: fluxAtOnce, ahead: true},

		"a long history after a calm":             {live: "a: 7, b: 1", writer: fluxAfter, truncated: true, calm: true, ahead: true},
		"a shallow clone after a calm":            {live: "a: 7, b: 1", writer: fluxAfter, shallow: true, calm: true, ahead: true},
		"an unreadable commit before a calm":      {live: "a: 7, b: 1", writer: fluxAfter, unreadable: true, calm: true, ahead: true},
		"an earlier commit before a calm":         {live: "a: 7, b: 1", writer: fluxAfter, earlier: "a: 7, b: 1", calm: true},
		"a later commit that was applied at once": {live: "a: 7, b: 1", writer: fluxAtLater, later: "a: 7, b: 1", truncated: true, ahead: true},
		"a long history, and a known commit seen": {first: "a: 0, b: 1", live: "a: 7, b: 1", writer: fluxAfter, earlier: "a: 0, b: 1", truncated: true, ahead: true},
		"a work tree that is dirty elsewhere":     {live: "a: 7, b: 1", writer: fluxAfter, head: "a: 2, b: 2, c: 1", ahead: true},
		"a change that is not committed":          {live: "a: 7, b: 1", writer: fluxLast, later: "a: 7, b: 1", head: "a: 2, b: 1"},
	} {
		e := &edit{fields: changedFields(object(t, "spec: {a: 1, b: 1}"), object(t, "spec: {a: 2, b: 2}"))}
		sight := func(spec string) observation {
			return e.observe(object(t, fmt.Sprintf(`{apiVersion: v1, spec: {%s}, metadata: {managedFields: [
{%s, apiVersion: v1, fieldsV1: {"f:spec": {"f:a": {}}}}, {%s, apiVersion: v1, fieldsV1: {"f:spec": {"f:b": {}}}}]}}`, spec, c.writer, cmp.Or(c.tool, fluxBefore))))
		}
		now := sight(c.live)
		first := now
		if c.first != "" {
			first = sight(c.first)
		}

		base := Commit{ID: "base", Time: noon.Add(-time.Minute)}
		if c.calm {
			base.Time = noon.Add(-24 * time.Hour)
		}
		earlier := []Commit{base, {ID: "earlier", Time: base.Time}}
		if c.afterBase {
			earlier = []Commit{{ID: "earlier", Time: base.Time, IsPartOfChange: true}, base}
		}

		f := NewFollower(&Plan{Pools: []*Pool{{edits: []*edit{e}}}}, History{
			Head: Commit{ID: "head", Time: noon}, Dirty: c.head != "", Shallow: c.shallow, Truncated: c.truncated,
			Earlier: earlier, SameFiles: earlier, Later: []Commit{{ID: "later", Time: noon.Add(30 * time.Minute)}},
		})
		for id, spec := range map[string]string{"base": "a: 1, b: 1", "earlier": c.earlier, "head": c.head, "later": c.later} {
			f.manifestsByCommit[id] = commitObjects{e.ref: {objects: []*model.Object{object(t, "spec: {"+spec+"}")}}}
		}
		if c.unreadable {
			delete(f.manifestsByCommit, "earlier")
			f.history.Compare = func(context.Context, string) (*pipeline.Change, error) { return nil, errors.New("a blob is missing") }
		}

		got, err := f.locate(t.Context(), now, first)
		require.NoError(t, err)
		assert.Equal(t, c.ahead, got.direction == ahead, "%s: %s", name, got.why)
	}
}

// A commit that could not be rendered is passed over, but one whose render was cut off must not be.
func TestSearchEndsAtTheTimeoutOrASignal(t *testing.T) {
	e := &edit{fields: changedFields(object(t, "spec: {a: 1}"), object(t, "spec: {a: 2}"))}
	now := e.observe(object(t, "spec: {a: 7}"))
	for _, want := range []error{ErrOutOfTime, context.Canceled} {
		ctx, interrupt := context.WithCancel(t.Context())
		renders := 0
		compare := func(context.Context, string) (*pipeline.Change, error) {
			renders++
			if errors.Is(want, ErrOutOfTime) {
				return nil, ErrOutOfTime
			}
			interrupt()
			return nil, errors.New("git was killed")
		}

		f := NewFollower(&Plan{}, History{Later: []Commit{{ID: "first"}, {ID: "second"}}, Compare: compare})
		_, err := f.locate(ctx, now, now)
		interrupt()
		require.ErrorIs(t, err, want)
		assert.Equal(t, 1, renders)
		assert.Empty(t, f.manifestsByCommit)
	}
}
