package feed

import (
	"time"

	"github.com/spf13/pflag"
)

// Interval is the pause between polls.
type Interval struct {
	time.Duration
	flag *pflag.Flag
}

// AddFlag adds --interval.
func (i *Interval) AddFlag(fs *pflag.FlagSet, defaultValue time.Duration, usage string) {
	fs.DurationVar(&i.Duration, "interval", defaultValue, usage+"\nWithout this flag, the interval grows if polls are slow.")
	i.flag = fs.Lookup("interval")
}

// After returns the pause after a poll that began at pollStart. Unless --interval is given, a fleet
// that takes long to read is read less often.
func (i *Interval) After(pollStart time.Time) time.Duration {
	const pauseToPollRatio = 4
	if i.flag.Changed {
		return i.Duration
	}
	return max(i.Duration, pauseToPollRatio*time.Since(pollStart))
}
