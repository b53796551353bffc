package render

import (
	"bytes"
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestHashedStringsKeepTheFormOfStoredPins(t *testing.T) {
	for text, want := range map[string]string{
		"plain":             `"plain"`,
		"<é>\n\"\u2028":     `"<é>\n\"\u2028"`,
		"a\xff\xfe\tb\xc3":  `"a\ufffd\ufffd\tb\ufffd"`,
		"a real \ufffd one": "\"a real \ufffd one\"",
	} {
		var got bytes.Buffer
		writeString(&got, text)
		assert.Equal(t, want, got.String())
	}
}
