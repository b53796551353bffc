package firstline

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestOf(t *testing.T) {
	for text, want := range map[string]string{
		"a: b\n":                                "",
		"# a comment\n#cloud-config\n":          "",
		"# cloud-config\n":                      "",
		"#includes the defaults\n":              "",
		"#! a comment of ytt\n":                 "",
		"\xEF\xBB\xBF\n#cloud-config \r\n---\n": "<byte order mark>#cloud-config",
		"\xEF\xBB\xBF# a comment\n":             "",
		"\n#cloud-config \r\n---\n":             "#cloud-config",
		"---\n#cloud-config\n":                  "---\n#cloud-config",
		"#cloud-config-archive\n":               "#cloud-config-archive",
		"## template: jinja\n#cloud-config\n":   "## template: jinja\n#cloud-config",
		"## template: jinja\na: b\n":            "## template: jinja",
		"#cloud-config\n## template: jinja\n":   "#cloud-config",
		"\n## template: jinja\n":                "\n## template: jinja",
		"  ## template: jinja\n":                "\n## template: jinja",
		"#!/bin/sh -e\n":                        "#!/bin/sh",
		"#include https://user:hunter2@host\n":  "#include",
	} {
		assert.Equal(t, want, Of([]byte(text)), text)
	}
}
