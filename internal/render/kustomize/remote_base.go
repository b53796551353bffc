package kustomize

import (
	"cmp"
	"net/url"
	"path"
	"regexp"
	"slices"
	"strings"
)

// RemoteBase is a folder of another git repository.
type RemoteBase struct{ URL, Dir, Ref string }

// gitURL splits the forms that kustomize accepts into host, path and query.
var gitURL = regexp.MustCompile(`^(?:git::)?((?:https?|ssh)://[^/]+/|\w[\w-]*@[^:/]+[:/]|github\.com[:/])([^?]+)(?:\?(.*))?$`)

// parseRemoteBase returns nil for a URL that names a single file. Otherwise it finds where the repository
// ends and the folder, here d, begins:
//
//	github.com/o/r/d?ref=v1
//	https://git.example.com/a/b/c//d?version=v2
//	git@git.example.com:a/b/c.git/d
//	https://git.example.com/org/project/_git/r/d
func parseRemoteBase(text string) *RemoteBase {
	m := gitURL.FindStringSubmatch(text)
	if m == nil || slices.Contains([]string{".yaml", ".yml", ".json"}, path.Ext(m[2])) {
		return nil
	}
	host := m[1]
	if strings.HasPrefix(host, "github.com") {
		host = "https://github.com/"
	}
	repository, dir, found := strings.Cut(m[2], "//")
	if !found {
		parts := strings.Split(m[2], "/")
		end := 2 // owner and name
		if i := slices.Index(parts, "_git"); i >= 0 {
			end = i + 2
		} else if i = slices.IndexFunc(parts, func(part string) bool { return strings.HasSuffix(part, ".git") }); i >= 0 {
			end = i + 1
		}
		end = min(end, len(parts))
		repository, dir = path.Join(parts[:end]...), path.Join(parts[end:]...)
	}
	query, _ := url.ParseQuery(m[3]) // kustomize ignores a bad query too
	return &RemoteBase{URL: host + repository, Dir: dir, Ref: cmp.Or(query.Get("ref"), query.Get("version"))}
}
