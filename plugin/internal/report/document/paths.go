package document

import (
	"net/url"
	"path"
	"runtime"
	"strings"
)

// pathStyle handles Windows or Unix file names. Unlike package filepath, it lets tests cover both on
// any system.
type pathStyle struct{ windows bool }

// slashed writes a name with slashes between its parts.
func (p pathStyle) slashed(name string) string {
	if p.windows {
		return strings.ReplaceAll(name, `\`, "/")
	}
	return name
}

// absolute reports whether a name with slashes begins at a root or drive.
func (p pathStyle) absolute(name string) bool {
	return strings.HasPrefix(name, "/") || p.windows && len(name) > 2 && name[1:3] == ":/"
}

// relative names a file below a directory relative to it, with slashes; others keep their names.
func (p pathStyle) relative(dir, file string) string {
	file = p.slashed(file)
	if dir == "" || !p.absolute(file) {
		return file
	}
	dirPrefix, name := strings.TrimSuffix(path.Clean(p.slashed(dir)), "/")+"/", path.Clean(file)
	if len(name) > len(dirPrefix) && (name[:len(dirPrefix)] == dirPrefix || p.windows && strings.EqualFold(name[:len(dirPrefix)], dirPrefix)) {
		return name[len(dirPrefix):]
	}
	return file
}

func nativePathStyle() pathStyle { return pathStyle{windows: runtime.GOOS == "windows"} }

// Relative names a file below the working directory relative to it, with
// slashes; other files stay as they are.
func Relative(c Context, file string) string { return nativePathStyle().relative(c.Dir, file) }

// URI returns a relative reference for a file below the working directory, and a file URI for other
// absolute paths.
func URI(c Context, file string) string {
	name := Relative(c, file)
	if nativePathStyle().absolute(name) {
		return (&url.URL{Scheme: "file", Path: "/" + strings.TrimPrefix(name, "/")}).String()
	}
	return (&url.URL{Path: name}).String()
}
