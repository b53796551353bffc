package render

import (
	"bytes"
	"compress/gzip"
	"encoding/base64"
	"encoding/json"
	"encoding/pem"
	"fmt"
	"math/rand/v2"
	"net/url"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"go.yaml.in/yaml/v3"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

func inBase64(text string) string { return base64.StdEncoding.EncodeToString([]byte(text)) }

func inGzip(text string) string {
	var b bytes.Buffer
	w := gzip.NewWriter(&b)
	_, _ = w.Write([]byte(text))
	_ = w.Close()
	return b.String()
}

func inLines(text string) string {
	return strings.TrimSpace(regexp.MustCompile(`.{76}`).ReplaceAllString(text, "$0\n")) + "\n"
}

func inPEM(kind, content string) string {
	return string(pem.EncodeToMemory(&pem.Block{Type: kind, Bytes: []byte(content)}))
}

func inField(name, text string) string {
	data, _ := json.Marshal(map[string]string{name: text})
	return string(data)
}

func inCloudConfig(text string) string {
	data, _ := yaml.Marshal(map[string]any{"write_files": []any{map[string]string{"content": text}}})
	return "#cloud-config\n" + string(data)
}

// sideOfTexts merges one render for each text, which is the value of the field "content".
func sideOfTexts(t *testing.T, o Options, texts ...string) *Side {
	t.Helper()
	var c Case
	for _, text := range texts {
		r, err := ParseRender("in", []byte(inField("content", text)))
		require.NoError(t, err)
		c.Renders = append(c.Renders, r)
	}
	return NewSide(Version{Number: 1}, nil, []Output{c.Merge(o)})
}

func notesOf(c *Comparison) []model.NotEvaluated { return model.Run(Rules(), c).NotEvaluated }

// tokenPairs are the secrets of two renders. Most pairs share a part, which must leave no trace.
var tokenPairs = [][2]string{
	{"one", "two"},
	{"abcdef.0123456789abcdef", "abcdef.fedcba9876543210"},
	{"short", strings.Repeat("long", 40)},
	{"K10c0ffee::server:aaaa", "K10c0ffee::server:bbbb"},
	{"eyJhbGciOiJIUzI1NiJ9.eyJzdWIiOiJhIiwibiI6MX0.c2lnbmF0dXJlMQ", "eyJhbGciOiJIUzI1NiJ9.eyJzdWIiOiJhIiwibiI6Mn0.c2lnbmF0dXJlMg"},
	{"c2hhcmVk/c2hhcmVk+aaaaaa==", "c2hhcmVk/c2hhcmVk+bbbbbb=="},
	{inBase64("admin:first-password"), inBase64("admin:other-password")},
	{"p(ss,w;rd|1", "p(ss,w;rd|2"},
	{"aaaa-same-end", "bbbb-same-end"},
}

func TestAnEditBesideATokenCountsAndTheTokenDoesNot(t *testing.T) {
	scripts := map[string]string{
		"a script":          "#!/bin/sh\nswapoff -a\nkubeadm join HOST:6443 --token TOKEN\nreboot\n",
		"a command":         "kubeadm join HOST --token=TOKEN",
		"a query":           "https://HOST/join?token=TOKEN&role=worker",
		"after a token":     "curl -s 'https://api/join?token=TOKEN&via=HOST' | sh",
		"a user of a URL":   "git clone https://git:ESCAPED@HOST/nodes.git",
		"a user's name":     "git clone https://HOST:ESCAPED@api/nodes.git",
		"a list of options": "--auth=token=ESCAPED,server=HOST",
		"a tab":             "curl -H 'Authorization: Bearer TOKEN'\thttps://HOST/config",
		"valid YAML":        "#!/bin/sh\n# from HOST\ncurl -H 'Authorization: Bearer TOKEN' https://api\n",
		"a key of YAML":     "join HOST --token TOKEN --label 'role: worker'\n",
		"variables":         "K3S_URL=https://HOST\nK3S_TOKEN=\"TOKEN\"\n",
		"compact JSON":      `curl -d '{"token":"TOKEN","server":"HOST"}' api`,
		"a systemd unit":    "[Service]\nExecStart=/bin/join HOST TOKEN\n",
	}
	padded := func(s string) string { return s + "\n# " + digestOfText("a") + digestOfText("b") + "\n" }
	encodings := map[string]func(string) string{
		"plain":            func(s string) string { return s },
		"base64":           inBase64,
		"base64 twice":     func(s string) string { return inBase64(inBase64(s)) },
		"base64 in lines":  func(s string) string { return inLines(inBase64(s)) },
		"gzip":             func(s string) string { return inBase64(inGzip(s)) },
		"data URL":         func(s string) string { return "data:," + url.PathEscape(s) },
		"gzip in data URL": func(s string) string { return "data:;base64," + inBase64(inGzip(s)) },
		"in a pipe":        func(s string) string { return "sh -c \"$(echo " + inBase64(s) + "|base64 -d)\"" },
		"in a here-doc":    func(s string) string { return "base64 -d <<EOF\n" + inLines(inBase64(inGzip(padded(s)))) + "EOF\n" },
		"in cloud-config":  func(s string) string { return inBase64(inCloudConfig(inBase64(inGzip(s)))) },
		"in JSON":          func(s string) string { return inField("source", "data:,"+url.PathEscape(s)) },
	}

	for name, script := range scripts {
		for encoding, encode := range encodings {
			t.Run(name+", "+encoding, func(t *testing.T) {
				for _, o := range []Options{{}, {OpenEmbedded: true}} {
					side := func(host string, tokens [2]string) *Side {
						text := func(token string) string {
							return encode(strings.NewReplacer("HOST", host, "TOKEN=", "TOKEN=", "TOKEN", token, "ESCAPED", url.QueryEscape(token)).Replace(script))
						}
						return sideOfTexts(t, o, text(tokens[0]), text(tokens[1]))
					}
					base := side("old-host", tokenPairs[0])
					pairs := tokenPairs[1:3]
					if encoding == "plain" || encoding == "base64" {
						pairs = tokenPairs
					}
					for _, tokens := range pairs {
						c := &Comparison{Base: base, Head: side("old-host", tokens)}
						require.Equal(t, OK, c.Verdict(), "%v %v", o, tokens)
						require.Empty(t, notesOf(c), "%v %v", o, tokens)
					}

					c := &Comparison{Base: base, Head: side("new-host", tokenPairs[1])}
					require.Equal(t, MissingBump, c.Verdict(), "%v", o)
					shown, err := json.Marshal([]any{c.Head.ChangesSince(base), model.Run(Rules(), c), c.Head.Outputs[0].Documents[0].Entries})
					require.NoError(t, err)
					require.NotRegexp(t, `-host|abcdef\.|curl|join `, string(shown))
				}
			})
		}
	}
}

func TestAWholeSecretIsLeftOutAsBefore(t *testing.T) {
	sameStart := strings.Repeat("the same first lines ", 10)
	pairs := map[string][2]string{
		"keys":                {inPEM("RSA PRIVATE KEY", sameStart+"a"), inPEM("RSA PRIVATE KEY", sameStart+sameStart)},
		"encoded keys":        {inBase64(inPEM("EC PRIVATE KEY", sameStart+"a")), inBase64(inPEM("EC PRIVATE KEY", sameStart+"b"))},
		"keys in lines":       {inLines(inBase64(strings.Repeat("\xf0\x01", 99) + "a")), inLines(inBase64(strings.Repeat("\xf0\x01", 99) + "b"))},
		"short keys in lines": {strings.Repeat("8AHw", 16) + "\n8AHa\n", strings.Repeat("8AHw", 16) + "\n8AHb\n"},
		"chains":              {inPEM("CERTIFICATE", "a") + inPEM("CERTIFICATE", "ca"), inPEM("CERTIFICATE", "b") + inPEM("CERTIFICATE", "ca")},
		"SSH keys":            {"ssh-ed25519 AAAAC3aaa core@host\n", "ssh-ed25519 AAAAC3bbb core@host\n"},
		"an equals sign":      {"shared=first", "shared=second"},
		"several tokens":      {"aaa bbb\nccc\n", "ddd\neee\n"},
		"tokens in a URL":     {"data:,shared.aaaa", "data:,shared.bbbb"},
	}
	for _, tokens := range tokenPairs {
		pairs[tokens[0]] = tokens
		pairs[tokens[0]+" in a Secret"] = [2]string{inBase64(tokens[0] + "\n"), inBase64(tokens[1] + "\n")}
	}

	want := sideOfTexts(t, Options{}, "one", "two").Digests
	for name, secrets := range pairs {
		t.Run(name, func(t *testing.T) {
			head := sideOfTexts(t, Options{}, secrets[0], secrets[1])
			assert.Equal(t, want, head.Digests)
			assert.Empty(t, notesOf(&Comparison{Head: head, Pinned: &Pinned{Fingerprint: want.Fingerprint}}))
		})
	}

	t.Run("passphrases", func(t *testing.T) {
		pinned := Pinned{Version: 1, Fingerprint: fingerprint(t, "passphrase: a", "passphrase: b")}
		err := Verify(pinned, 2, []Rendered{{Name: "worker", Bundles: [][]byte{[]byte("passphrase: red fox one"), []byte("passphrase: red fox two")}}})
		assert.ErrorContains(t, err, "the output is the same")
	})
}

func TestRandomSecretsInAScriptAreNoChange(t *testing.T) {
	script := func(r *rand.Rand) string {
		random := func(n int) string {
			data := make([]byte, n)
			for i := range data {
				data[i] = byte(r.IntN(256))
			}
			return string(data)
		}
		key := inPEM("PRIVATE KEY", strings.Repeat("header", 20)+random(40+r.IntN(400)))
		return fmt.Sprintf("#!/bin/sh\ncat >key <<EOF\n%sEOF\nTOKEN=%s\necho %s | base64 -d >key\njoin %x --ca %q\n",
			key, inBase64(random(8+r.IntN(90))), inBase64(key), random(8+r.IntN(30)), key)
	}

	r := rand.New(rand.NewPCG(1, 1))
	base := sideOfTexts(t, Options{}, script(r), script(r))
	for range 50 {
		c := &Comparison{Base: base, Head: sideOfTexts(t, Options{}, script(r), script(r), script(r))}
		require.Equal(t, OK, c.Verdict())
		require.Empty(t, notesOf(c))
	}
	edited := sideOfTexts(t, Options{}, script(r)+"reboot\n", script(r)+"reboot\n")
	assert.Equal(t, MissingBump, (&Comparison{Base: base, Head: edited}).Verdict())
}

func TestWhatCannotBeComparedSafelyIsReported(t *testing.T) {
	utf16 := func(s string) string { return inBase64(strings.Join(strings.Split(s, ""), "\x00") + "\x00") }
	for name, texts := range map[string][2]string{
		"a token in a path":        {"curl https://api/join/aaaa", "curl https://api/join/bbbb"},
		"a token in a host":        {"https://aaaa.example.com", "https://bbbb.example.com"},
		"a URL without a scheme":   {"curl api.example.com/join/aaaa", "curl api.example.com/join/bbbb"},
		"a host after a password":  {"mount user:aaaa@host", "mount user:bbbb@host"},
		"a redirection":            {"echo aaaa>/etc/token", "echo bbbb>/etc/token"},
		"lines for printf":         {`printf 'TOKEN=aaaa\nSERVER=api'`, `printf 'TOKEN=bbbb\nSERVER=api'`},
		"a line of token.csv":      {"aaaa,kubelet-bootstrap,10001", "bbbb,kubelet-bootstrap,10001"},
		"secrets of varying lines": {"a1\nreboot now\nb1\n", "a2\na3\nreboot now\nb2\n"},
		"secrets of varying words": {"join a1 --via host b1", "join a2 a3 --via host b2"},
		"UTF-16":                   {"powershell -e " + utf16("join aaaa"), "powershell -e " + utf16("join bbbb")},
		"a compressed archive":     {inBase64(inGzip("\x00\xffaaaa")), inBase64(inGzip("\x00\xffbbbb"))},
		"percent-encoding":         {"run join%20aaaa", "run join%20bbbb"},
		"a token that is JSON":     {"run " + inBase64(`{"a":"same","s":"aaaa"}`), "run " + inBase64(`{"a":"same","s":"bbbb"}`)},
		"a token that is a key":    {"tokens:\n  aaaa: worker\n", "tokens:\n  bbbb: worker\n"},
	} {
		t.Run(name, func(t *testing.T) {
			head := sideOfTexts(t, Options{}, texts[0], texts[1])
			result := model.Run(Rules(), &Comparison{Base: head, Head: head})
			// An embedded document gets a note, and any other text an error.
			texts := lists.Map(result.NotEvaluated, func(note model.NotEvaluated) string { return note.Because })
			texts = append(texts, lists.Map(result.Findings, func(f model.Finding) string { return f.Message })...)
			require.Len(t, texts, 1)
			assert.Contains(t, texts[0], "/content of #0")
			assert.NotContains(t, texts[0], "aaaa")
		})
	}
}

func TestVerifyCoversScriptsAndRenewsOlderFingerprints(t *testing.T) {
	cases := func(script string) []Rendered {
		bundle := func(token string) []byte { return []byte(inField("value", inBase64(inCloudConfig(script+token)))) }
		return []Rendered{{Name: "worker", Bundles: [][]byte{bundle("aaaa"), bundle("bbbb")}}}
	}
	pinned := Pinned{Version: 3}
	_, err := fmt.Sscanf(Verify(Pinned{}, 3, cases("join ")).Error(), "version and output changed: pin version 3 and fingerprint %s", &pinned.Fingerprint)
	require.NoError(t, err)
	require.NoError(t, Verify(pinned, 3, cases("join ")))
	require.ErrorContains(t, Verify(pinned, 3, cases("join --force ")), "the output changed and the version did not")

	older := Pinned{Version: 3, Fingerprint: fingerprint(t, "value: one", "value: two")}
	require.ErrorContains(t, Verify(older, 3, cases("join ")), "pin version 3 and fingerprint "+pinned.Fingerprint)
	require.ErrorContains(t, Verify(older, 3, cases("join -f ")), "the pin does not cover /value")
	require.ErrorContains(t, Verify(older, 4, cases("join -f ")), "pin version 4 and fingerprint")

	assert.ErrorContains(t, Verify(Pinned{}, 3, cases("curl https://api/join/")), "it misses some edits of /value")
}

func TestAnOlderPinDoesNotWaiveAnEditOfAScript(t *testing.T) {
	base, head := sideOfTexts(t, Options{}, "join aaaa", "join bbbb"), sideOfTexts(t, Options{}, "join -f aaaa", "join -f bbbb")
	for want, pinned := range map[Verdict]Pinned{MissingBump: base.withoutScripts().Pinned(), OK: head.Pinned()} {
		pinned.Unbumped = "only new machines need it"
		assert.Equal(t, want, (&Comparison{Base: base, Head: head, HasPin: true, Pinned: &pinned}).Verdict())
	}
}

func TestANewPinNoticesACommandAroundAToken(t *testing.T) {
	pinned := sideOfTexts(t, Options{}, "aaaa", "bbbb").Pinned()
	c := &Comparison{Head: sideOfTexts(t, Options{}, "join aaaa", "join bbbb"), HasPin: true, Pinned: &pinned}
	assert.Equal(t, MissingBump, c.Verdict())
}

func TestALineBreakInBase64DoesNotSplitAToken(t *testing.T) {
	script := func(token string) string {
		return "base64 -d <<EOF\n" + inLines(inBase64("kubeadm join api.example.com:6443 --v=5 --token "+token)) + "EOF\n"
	}
	want := sideOfTexts(t, Options{}, script("a"), script("b")).Digests
	for n := range 130 {
		prefix := strings.Repeat("x", n)
		require.Equal(t, want, sideOfTexts(t, Options{}, script(prefix+"a"), script(prefix+"b")).Digests, n)
	}
}

// Pins store this fingerprint, so it must never change.
func TestTheFingerprintOfScriptsIsStable(t *testing.T) {
	text := func(token string) string {
		script := "#!/bin/sh\nTOKEN='" + token + "'\ncurl https://u:" + token + "@api/join?t=" + token + "\n" + inPEM("CERTIFICATE", "ca")
		return inCloudConfig("data:;base64," + inBase64(inGzip(script)))
	}
	assert.Equal(t, "sha256:64d3bb0ac942801484635dfe62a358e17b2f49879de2a98d03a226ab269210b2", sideOfTexts(t, Options{}, text("one"), text("two")).Digests.Fingerprint)
}
