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
func (i *Interval) AddFlag(fs *pflag.FlagSet, usual time.Duration, usage string) {
	fs.DurationVar(&i.Duration, "interval", usual, usage+"; unless given, it grows with the time that a poll takes")
	i.flag = fs.Lookup("interval")
}

// After is the pause after a poll that began at some time. By default, a fleet that takes
// long to read is read less often.
func (i *Interval) After(begun time.Time) time.Duration {
	const rest = 4
	if i.flag.Changed {
		return i.Duration
	}
	return max(i.Duration, rest*time.Since(begun))
}
