package machinepool

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestMIMEVersion(t *testing.T) {
	const body = "locals {\n body = \"Content-Type: multipart/mixed; boundary=b\\n\\n--b\\n\\n${var.bootstrap_data}\\n--b--\"\n}\n"
	for userData, want := range map[string]string{
		`base64gzip(local.body)`:                                    "warning",
		`"MIME-Version: 1.0\n${local.body}"`:                        "",
		`join("\n", ["MIME-Version: 1.0", local.body])`:             "",
		`"${var.other ? "MIME-Version: 1.0\n" : ""}${local.body}"`:  "warning",
		`"${var.other}\n${local.body}"`:                             "not evaluated",
		`"\nMIME-Version: 1.0\n${local.body}"`:                      "warning",
		`trim("\nMIME-Version: 1.0\n${local.body}", "\n")`:          "",
		`provider::x::wrap(local.body)`:                             "not evaluated",
		`"Content-Type: multipart/mixed; boundary=c\n\n--c\n--c--"`: "warning, not evaluated",
	} {
		assert.Equal(t, want, verdictOf(poolBootstrapMIMEVersion(), userDataModule(t, body+launchTemplate(userData))), userData)
	}
	script := launchTemplate(`"#!/bin/sh\nContent-Type: multipart/mixed; boundary=b\n"`)
	assert.Empty(t, verdictOf(poolBootstrapMIMEVersion(), userDataModule(t, script)))
}
