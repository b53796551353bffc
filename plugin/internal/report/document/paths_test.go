package document

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestPathsOfEachSystem(t *testing.T) {
	unix, windows := pathStyle{}, pathStyle{windows: true}
	for _, c := range []struct {
		pathStyle
		dir, file, want string
	}{
		{unix, "/repo", "clusters/a.yaml", "clusters/a.yaml"},
		{unix, "/repo", "/repo/clusters/a.yaml", "clusters/a.yaml"},
		{unix, "/repo", "/repository/a.yaml", "/repository/a.yaml"},
		{unix, "/repo", "/repo/../etc/a.yaml", "/repo/../etc/a.yaml"},
		{unix, "/", "/a.yaml", "a.yaml"},
		{unix, "/repo", `odd\name.yaml`, `odd\name.yaml`},
		{windows, `C:\repo`, `clusters\a.yaml`, "clusters/a.yaml"},
		{windows, `C:\repo`, `c:\Repo\clusters\a.yaml`, "clusters/a.yaml"},
		{windows, `C:\repo`, `D:\repo\a.yaml`, "D:/repo/a.yaml"},
		{windows, `C:\`, `C:\a.yaml`, "a.yaml"},
		{windows, `\\server\share`, `\\server\share\a.yaml`, "a.yaml"},
	} {
		assert.Equal(t, c.want, c.relative(c.dir, c.file), "%+v", c)
	}
	assert.True(t, windows.absolute("D:/repo/a.yaml"))
	assert.False(t, unix.absolute("D:/repo/a.yaml"))
}

func TestURI(t *testing.T) {
	c := Context{Dir: "/repo"}
	for file, want := range map[string]string{
		"a/b c.yaml":   "a/b%20c.yaml",
		"/repo/a.yaml": "a.yaml",
		"/other/a":     "file:///other/a",
		"../a.yaml":    "../a.yaml",
		"a:b.yaml":     "./a:b.yaml",
		"100%.yaml":    "100%25.yaml",
		"<stdin>":      "%3Cstdin%3E",
	} {
		assert.Equal(t, want, URI(c, file))
	}
}
