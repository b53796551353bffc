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

// Verify of v0.22.0 gave these fingerprints. That release was built with Go 1.26, which has another JSON encoder.
func TestStoredPinsWithEscapesStillMatch(t *testing.T) {
	for _, test := range []struct{ name, caseName, output, fingerprint string }{
		{
			name: "escapes in a value", caseName: "a",
			output:      "kind: ConfigMap\n" + `data: {motd: "<é>\n\"\u2028\b\f\x7f\ufffd"}` + "\n",
			fingerprint: "sha256:c005a91c1c4bbdd31e403ed1bc5d064df47d0d87f84e4a98c67a7b0c1077fb7b",
		},
		{
			name: "a name in Latin-1", caseName: "caf\xe9",
			output:      "kind: ConfigMap\n",
			fingerprint: "sha256:95023d9e6dfea1970f24aeedc429fc72b01a08ed5431dd2964b06a0c2f9e3534",
		},
	} {
		t.Run(test.name, func(t *testing.T) {
			rendered := Rendered{Name: test.caseName, Bundles: [][]byte{[]byte(test.output), []byte(test.output)}}
			assert.NoError(t, Verify(Pinned{Version: 1, Fingerprint: test.fingerprint}, 1, []Rendered{rendered}))
		})
	}
}
