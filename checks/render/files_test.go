package render

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// sideOfFiles merges one render for each text, which is the content of the file join.sh.
func sideOfFiles(texts ...string) *Side {
	files := lists.Map(texts, func(text string) []File { return []File{{Name: "join.sh", Data: []byte(text)}} })
	return NewSide(Version{Number: 1}, nil, []Output{Case{Renders: make([]Render, len(texts)), Files: files}.Merge(Options{})})
}

func sideOfScriptFile(script string) *Side {
	return sideOfFiles(strings.ReplaceAll(script, "TOKEN", "aaaa"), strings.ReplaceAll(script, "TOKEN", "bbbb"))
}

func TestAnEditBesideATokenInAFile(t *testing.T) {
	for name, script := range map[string]string{
		"another field":       `curl -d '{"token":"TOKEN","server":"OLD"}' api`,
		"after a tab":         "curl -H 'Authorization: Bearer TOKEN'\thttps://OLD/config",
		"a variable's name":   "export OLD=TOKEN",
		"a chain's authority": "-----BEGIN CERTIFICATE-----\nTOKEN\n-----END CERTIFICATE-----\n-----BEGIN CERTIFICATE-----\nOLD\n-----END CERTIFICATE-----\n",
	} {
		t.Run(name, func(t *testing.T) {
			base, head := sideOfScriptFile(script), sideOfScriptFile(strings.Replace(script, "OLD", "NEW", 1))
			assert.Equal(t, MissingBump, (&Comparison{Base: base, Head: head}).Verdict())
			assert.Equal(t, MissingBump, (&Comparison{Head: head, HasPin: true, Pinned: new(base.Pinned())}).Verdict())
		})
	}
}

func TestAFileWithAHostAfterAPasswordFails(t *testing.T) {
	head := sideOfScriptFile("mount user:TOKEN@host")
	findings := model.Run([]model.Rule[*Comparison]{inseparableSecretRule}, &Comparison{Base: head, Head: head}).Findings
	require.Len(t, findings, 1)
	assert.Contains(t, findings[0].Message, "join.sh")
}

func TestNotesAboutFiles(t *testing.T) {
	for _, tt := range []struct {
		name     string
		head     *Side
		wantNote string
	}{
		{"no text in common", sideOfFiles("one two\nthree", "four"), "may go unnoticed"},
		{"keys of different length", sideOfFiles(inPEM("PRIVATE KEY", "a"), inPEM("PRIVATE KEY", strings.Repeat("b", 99))), ""},
	} {
		t.Run(tt.name, func(t *testing.T) {
			notes := notesOf(&Comparison{Base: tt.head, Head: tt.head})
			if tt.wantNote == "" {
				assert.Empty(t, notes)
				return
			}
			require.Len(t, notes, 1)
			assert.Contains(t, notes[0].Because, tt.wantNote)
			assert.Contains(t, notes[0].Because, "join.sh")
		})
	}
}

func TestFreshSecretsInUserDataGiveOneFingerprint(t *testing.T) {
	r := rand.New(rand.NewPCG(2, 2))
	// Each line of a certificate may be the same as in the other render, as the line with its dates often is.
	certificate := func() string {
		var content strings.Builder
		for range 8 + r.IntN(2) {
			fmt.Fprintf(&content, "%048d", r.IntN(3))
		}
		fmt.Fprint(&content, r.Uint64())
		return inPEM("CERTIFICATE", content.String())
	}
	userData := func() string {
		return inCloudConfig(certificate()) + fmt.Sprintf("runcmd:\n- kubeadm join api:6443 --token abcdef.%016x\n", r.Uint64())
	}

	inFile, inString := map[string]bool{}, map[string]bool{}
	for range 200 {
		first, second := userData(), userData()
		inFile[sideOfFiles(first, second).Digests.Fingerprint] = true
		inString[sideOfTexts(t, Options{}, first, second).Digests.Fingerprint] = true
	}
	assert.Len(t, inFile, 1)
	assert.Len(t, inString, 1)
}

func TestAnOlderPinOfAFile(t *testing.T) {
	againstOlderPin := func(pinned, current string, version int64) *Comparison {
		pin := sideOfScriptFile(pinned).withoutScripts().Pinned()
		pin.coversScripts = true // as if another document had a secret
		head := sideOfScriptFile(current)
		head.Version.Number = version
		return &Comparison{Head: head, HasPin: true, Pinned: &pin}
	}
	const whole, partial = "join api --token TOKEN", "join api --token=TOKEN"

	for _, tt := range []struct {
		name      string
		c         *Comparison
		want      Verdict
		wantInfos int
	}{
		{"covers all the text", againstOlderPin(whole, whole, 1), OK, 0},
		{"shows that a bump is needless", againstOlderPin(whole, whole, 2), NeedlessBump, 0},
		{"lacks a word", againstOlderPin(partial, partial, 1), OK, 1},
		{"lacks a word that may justify a bump", againstOlderPin(partial, partial, 2), OK, 1},
		{"notices another edit", againstOlderPin(partial, "join other --token=TOKEN", 1), MissingBump, 0},
		{"notices a URL around the token", againstOlderPin(whole, "join api --token https://me:TOKEN@host", 1), MissingBump, 0},
	} {
		t.Run(tt.name, func(t *testing.T) {
			assert.Equal(t, tt.want, tt.c.Verdict())
			result := model.Run(Rules(), tt.c)
			assert.Empty(t, result.NotEvaluated)
			assert.Len(t, lists.Filter(result.Findings, func(f model.Finding) bool { return f.Severity == model.Info }), tt.wantInfos)
		})
	}

	t.Run("does not waive an edit that it cannot see", func(t *testing.T) {
		c := againstOlderPin(partial, "join api --key=TOKEN", 1)
		c.Base, c.Pinned.Unbumped = sideOfScriptFile(partial), "only new machines need it"
		assert.Equal(t, MissingBump, c.Verdict())
	})
}
