package explain

import (
	"fmt"
	"time"

	"github.com/spf13/pflag"
)

func (o *Options) addLimitFlags(fs *pflag.FlagSet) {
	fs.StringVar(&o.stuckAfter, "stuck-after", "", "give every step at least this long, for example 45m, before a pool is Stuck or Degraded")
}

// completeLimits takes --stuck-after from the flag, or else from the settings.
func (o *Options) completeLimits() error {
	text := o.stuckAfter
	if text == "" {
		settings, err := o.InputOptions.Settings()
		if err != nil || settings.StuckAfter == "" {
			return err
		}
		text = settings.StuckAfter
	}
	limit, err := time.ParseDuration(text)
	if err != nil || limit < 0 {
		return fmt.Errorf("--stuck-after %q: use a duration such as 45m or 2h", text)
	}
	o.params.Clock.StuckAfter = limit
	return nil
}
