package plugin

import (
	"slices"
	"strings"
)

// keptSingleQuotes reports whether the shell has passed quotes on, as cmd on Windows does. A command that
// was printed with --reason 'new image' then arrives with the arguments "'new" and "image'".
func keptSingleQuotes(args []string) bool {
	opening := slices.IndexFunc(args, func(arg string) bool { return strings.HasPrefix(arg, "'") })
	return opening >= 0 && slices.ContainsFunc(args[opening:], func(arg string) bool { return strings.HasSuffix(arg, "'") })
}
