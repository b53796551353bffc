package mask

import (
	"bytes"
	"compress/gzip"
	"encoding/base64"
	"encoding/json"
	"net/url"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

const pem = "-----BEGIN ED25519 PRIVATE KEY-----\nmadeUpMadeUpMadeUpMadeUp\n-----END ED25519 PRIVATE KEY-----"

func encode(text string) string { return base64.RawStdEncoding.EncodeToString([]byte(text)) }

func compress(t *testing.T, text string) string {
	t.Helper()
	var out bytes.Buffer
	w := gzip.NewWriter(&out)
	_, err := w.Write([]byte(text))
	require.NoError(t, err)
	require.NoError(t, w.Close())
	return encode(out.String())
}

func TestSecretShapes(t *testing.T) {
	for _, c := range [][2]string{
		{pem, Redacted},
		{pem[:56], Redacted},
		{encode(pem), Redacted},
		{encode(encode(pem)), Redacted},
		{compress(t, pem), Redacted},
		{compress(t, strings.Repeat(" ", 2*maxUnpacked)+pem), Redacted},
		{"data:," + url.PathEscape(pem), Redacted},
		{"data:;base64," + compress(t, pem), "data:;base64," + Redacted},
		{encode("kind: Config\nusers: [{name: admin}]"), Redacted},
		{"abcdef.0123456789abcdef", Redacted},
		{encode("abcdef.0123456789abcdef"), Redacted},
		{"eyJhbGciOiJub25lIn0.eyJzdWIiOiJ4In0.c2ln", Redacted},
		{"http://me:p/w@d@proxy:3128/x", "http://REDACTED@proxy:3128/x"},
		{"http://me@example.com:pw@proxy", "http://REDACTED@proxy"},
		{"http://a/,redis://:pw@b", "http://a/,redis://REDACTED@b"},
		{"https://madeUpMadeUpMadeUpMadeUp@example.com/r", "https://REDACTED@example.com/r"},
		{"https://example.com/a?v=1&sig=abc%3D", "https://example.com/a?v=1&sig=REDACTED"},
	} {
		assert.True(t, ContainsSecret(c[0]), c[0])
		assert.Equal(t, "got "+c[1]+" here", Text("got "+c[0]+" here"))

		report, err := json.Marshal([]string{"line\n" + c[0], "next"})
		require.NoError(t, err)
		var got []string
		require.NoError(t, json.Unmarshal([]byte(Text(strings.ReplaceAll(string(report), `\u0026`, "&"))), &got))
		assert.Equal(t, []string{"line\n" + c[1], "next"}, got)
	}
}

func TestWrappedBase64(t *testing.T) {
	text := encode("# a comment that moves the header over a break\n" + pem)
	assert.True(t, ContainsSecret(regexp.MustCompile(`.{76}`).ReplaceAllString(text, "$0\n  ")))
}

func TestOrdinaryValuesStay(t *testing.T) {
	for _, text := range []string{
		"", "v1.32.1", "ami-0123456789abcdef0", "ssh://git@example.com:22/org/repo@v1",
		"oci://example.com:5000/chart@sha256:" + strings.Repeat("ab12", 16),
		"https://[::1]:5000/a@b", "ubuntu.0123456789abcdef.example.com",
		"/subscriptions/1234/resourceGroups/production/providers/Microsoft.Compute",
		encode("-----BEGIN CERTIFICATE-----\nabc\n-----END CERTIFICATE-----"), compress(t, "maxPods: 110"),
	} {
		assert.False(t, ContainsSecret(text), text)
		assert.Equal(t, text, Text(text))
	}
}

func TestKey(t *testing.T) {
	for path, want := range map[string]bool{
		"cluster/ca/key": true, "data/tls.key": true, "tokens/0": true, "secrets/a": true, "DB_PASSWORD": true,
		"taints/0/key": false, "pullSecret/name": false, "cluster/ca/crt": false, "0": false,
	} {
		assert.Equal(t, want, IsSecretKey(strings.Split(path, "/")...), path)
	}
}
