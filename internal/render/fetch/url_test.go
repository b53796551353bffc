package fetch

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestHost(t *testing.T) {
	for url, want := range map[string]string{
		"https://user:secret@A.example:443/x": "a.example",
		"oci://a.example:5000/x":              "a.example:5000",
		"a.example:5000/x":                    "a.example:5000",
		"a.example/x":                         "a.example",
		"git@a.example:1org/x.git":            "a.example",
		"a.example:org/x.git":                 "a.example",
		"http://[::1]:8080":                   "[::1]:8080",
		`https://a.example\@b.example/`:       "",
		"ssh://a.example#@b.example/x":        "",
		"ssh://b.example%2f@a.example/x":      "",
		"ssh://a.example/x@[b.example]/y":     "",
		"ssh://-option/x":                     "",
		"ext::command":                        "",
		"file:///srv/x":                       "",
		"../x":                                "",
		"":                                    "",
	} {
		assert.Equal(t, want, Host(url), url)
	}
}

func TestNormalizeURL(t *testing.T) {
	for _, url := range []string{"https://token@a.example/Org/x.git/", "git@a.example:org/x.git", "ssh://git@a.example:22/org/x", "a.example/org/x"} {
		assert.Equal(t, "a.example/org/x", NormalizeURL(url))
	}
}

func TestPrintable(t *testing.T) {
	assert.Equal(t, `Get "https://a.example/x": a [2J b`, printable("Get \"https://u:p@a.example/x?signature=s\": a\x1b[2J\nb"))
}
