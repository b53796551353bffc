package approve

import (
	"cmp"
	"errors"
	"fmt"
	"regexp"
	"strconv"
	"time"
)

// parseWindow sets the maintenance window from --not-before and --until. A date includes its whole day.
func (o *approveOptions) parseWindow() (err error) {
	now := o.flags.Input.Clock
	if o.windowStart, err = parseWindowTime("--not-before", o.notBefore, now, 0); err != nil {
		return err
	}
	if o.windowEnd, err = parseWindowTime("--until", o.until, cmp.Or(o.windowStart, now), 24*time.Hour); err != nil {
		return err
	}
	switch {
	case o.until != "" && !o.windowEnd.After(o.windowStart):
		return errors.New("--until must be later than --not-before")
	case o.until != "" && !o.windowEnd.After(now):
		return fmt.Errorf("--until %s is in the past", o.until)
	}
	return nil
}

// parseWindowTime parses a time, a duration after from, or a date. A date means midnight UTC plus
// dateOffset. Empty text gives the zero time.
func parseWindowTime(flag, text string, from time.Time, dateOffset time.Duration) (time.Time, error) {
	if t, err := time.Parse(time.RFC3339, text); err == nil || text == "" {
		return t.UTC(), nil
	}
	if day, err := time.Parse(time.DateOnly, text); err == nil {
		return day.Add(dateOffset), nil
	}
	if d, err := parseDuration(text); err == nil {
		return from.Add(d).Truncate(time.Second), nil
	}
	return time.Time{}, fmt.Errorf("%s %q: use a time such as 2030-03-02T22:00:00Z, a date such as 2030-03-02, or a duration such as 4h or 7d", flag, text)
}

var leadingDays = regexp.MustCompile(`^(\d{1,4})d(\d.*)?$`)

// parseDuration is time.ParseDuration with days of 24 hours, as in 7d or 1d12h.
func parseDuration(text string) (time.Duration, error) {
	m := leadingDays.FindStringSubmatch(text)
	if m == nil {
		return time.ParseDuration(text)
	}
	days, _ := strconv.Atoi(m[1]) // The pattern matches only digits.
	return time.ParseDuration(strconv.Itoa(24*days) + "h" + m[2])
}
