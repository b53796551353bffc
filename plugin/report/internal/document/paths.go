package document

import (
	"net/url"
	"path"
	"runtime"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// paths are the rules that a system has for names of files. Package filepath has only
// those of the system that it is built for, so that no test could reach the others.
type paths struct{ windows bool }

// slashed writes a name with slashes between its parts.
func (p paths) slashed(name string) string {
	if p.windows {
		return strings.ReplaceAll(name, `\`, "/")
	}
	return name
}

// absolute reports whether a name with slashes begins at a root or drive.
func (p paths) absolute(name string) bool {
	return strings.HasPrefix(name, "/") || p.windows && len(name) > 2 && name[1:3] == ":/"
}

// relative names a file below a directory relative to it, with slashes; others keep
// their names.
func (p paths) relative(dir, file string) string {
	file = p.slashed(file)
	if dir == "" || !p.absolute(file) {
		return file
	}
	above, name := strings.TrimSuffix(path.Clean(p.slashed(dir)), "/")+"/", path.Clean(file)
	if len(name) > len(above) && (name[:len(above)] == above || p.windows && strings.EqualFold(name[:len(above)], above)) {
		return name[len(above):]
	}
	return file
}

// RuleOf finds the description of a rule.
func RuleOf(c Context, id string) (model.Meta, bool) {
	i := slices.IndexFunc(c.Rules, func(m model.Meta) bool { return m.ID == id })
	if i < 0 {
		return model.Meta{}, false
	}
	return c.Rules[i], true
}

func here() paths { return paths{windows: runtime.GOOS == "windows"} }

// Relative names a file below the working directory relative to it, with
// slashes; other files stay as they are.
func Relative(c Context, file string) string { return here().relative(c.Dir, file) }

// URI is the relative reference of a file, or a file URI where that is
// impossible.
func URI(c Context, file string) string {
	name := Relative(c, file)
	if here().absolute(name) {
		return (&url.URL{Scheme: "file", Path: "/" + strings.TrimPrefix(name, "/")}).String()
	}
	return (&url.URL{Path: name}).String()
}
