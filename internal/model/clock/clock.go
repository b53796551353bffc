// Package clock gives rules the current time, and records the next moment at which their results can
// change. A watching command evaluates a pool again at that moment.
package clock

import (
	"sync"
	"time"
)

// Refresh is how long a result stays valid if it depends on the exact time, such as "for 3h".
const Refresh = 30 * time.Second

// Timer holds the time of one evaluation, and records when its result expires. Copies share that
// record. The zero value records nothing.
//
// For example, a rule asks at 10:00 whether a deadline of 10:20 is Reached. The answer is no, and Due
// then returns 10:20, because the answer changes at that time even if no object does.
type Timer struct {
	now        time.Time
	nextChange *earliestMoment
}

type earliestMoment struct {
	sync.Mutex
	at time.Time
}

// New returns the timer for an evaluation at the given time.
func New(now time.Time) Timer { return Timer{now, &earliestMoment{}} }

// At returns a timer with another current time that shares this timer's record.
func (t Timer) At(now time.Time) Timer { return Timer{now, t.nextChange} }

// Reached reports whether a moment is now or in the past. A future moment is recorded for Due.
func (t Timer) Reached(moment time.Time) bool {
	if !t.now.Before(moment) {
		return true
	}
	t.expireAt(moment)
	return false
}

// expireAt sets Due to the moment, unless it is earlier already.
func (t Timer) expireAt(moment time.Time) {
	if t.nextChange == nil {
		return
	}
	t.nextChange.Lock()
	defer t.nextChange.Unlock()
	if t.nextChange.at.IsZero() || moment.Before(t.nextChange.at) {
		t.nextChange.at = moment
	}
}

// Passed reports whether a moment is in the past.
func (t Timer) Passed(moment time.Time) bool { return t.Reached(moment.Add(time.Nanosecond)) }

// Expect records future moments at which the result can change.
func (t Timer) Expect(moments ...time.Time) {
	for _, moment := range moments {
		switch {
		case t.now.Before(moment):
			t.expireAt(moment)
		case t.now.Equal(moment):
			t.expireAt(moment.Add(time.Nanosecond)) // it is reached, but has yet to pass
		}
	}
}

// NowFor returns the current time to a caller that only compares it with the given moments.
func (t Timer) NowFor(moments ...time.Time) time.Time {
	t.Expect(moments...)
	return t.now
}

// Now returns the current time, and makes the result expire after Refresh.
func (t Timer) Now() time.Time {
	t.Expect(t.now.Add(Refresh))
	return t.now
}

// Age formats the time since a moment for the message of a finding. It records no expiry, because
// watching commands only count findings.
func (t Timer) Age(since time.Time, format func(time.Duration) string) string {
	return format(t.now.Sub(since))
}

// Due returns the first time at which the result can change, or the zero time if it cannot.
func (t Timer) Due() time.Time {
	if t.nextChange == nil {
		return time.Time{}
	}
	t.nextChange.Lock()
	defer t.nextChange.Unlock()
	return t.nextChange.at
}
