package approval

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/mask"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/tree"
)

func TestTokenInThePathOfAnEncryptedField(t *testing.T) {
	const token, encrypted = "abcdef.0123456789abcdef", "'ENC[AES256_GCM,data:a,iv:b,tag:c,type:str]'"
	with := func(key, value string) []*model.Object {
		return manifests(t, "value: base", "value: {"+key+": "+value+"}")
	}
	current := approve(with(token, encrypted))
	require.Contains(t, fmt.Sprint(current), mask.DigestTokens(token))
	assert.NotContains(t, fmt.Sprint(current), token)

	released := approve(with(token, encrypted))
	for _, source := range released.Sources {
		for i, r := range source.References {
			source.References[i].Field = strings.ReplaceAll(r.Field, "."+mask.DigestTokens(token), `["`+token+`"]`)
		}
	}

	for name, entry := range map[string]Entry{"stored as a digest": current, "stored by v0.13.0": released} {
		t.Run(name, func(t *testing.T) {
			assert.True(t, approved(matcher(with(token, encrypted), nil, entry)), "in CI")
			assert.True(t, approved(matcher(with(token, "decrypted"), live(t), entry)), "in the cluster")
			assert.False(t, approved(matcher(with(token, strings.ReplaceAll(encrypted, "data:a", "data:z")), live(t), entry)), "another value")
			assert.False(t, approved(matcher(with("abcdef.9999999999abcdef", "decrypted"), live(t), entry)), "another key")
		})
	}
}

func TestSecretKeyInThePathOfAnEncryptedField(t *testing.T) {
	const encrypted = "'ENC[AES256_GCM,data:a,iv:b,tag:c,type:str]'"
	with := func(key, value string) []*model.Object {
		return manifests(t, "value: base", "value: {'"+key+"': {a: "+value+"}}")
	}
	for _, key := range []string{"password=sunshine", "https://robot:sunshine@example.com"} {
		t.Run(key, func(t *testing.T) {
			entry := approve(with(key, encrypted)).WithoutSecretKeys(mask.KeyHasCredential)
			assert.NotContains(t, fmt.Sprint(entry), "sunshine")
			assert.True(t, approved(matcher(with(key, encrypted), nil, entry)), "in CI")
			assert.True(t, approved(matcher(with(key, "decrypted"), live(t), entry)), "in the cluster")
			assert.False(t, approved(matcher(with(key+"2", "decrypted"), live(t), entry)), "another key")
		})
	}
}

func TestSourceOfAReleaseMatchesATokenKey(t *testing.T) {
	with := func(key string) *excerpt {
		return &excerpt{object: &model.Object{}, fields: map[string]field{tree.Join("spec", key): {value: "a"}}}
	}
	const token = "abcdef.0123456789abcdef"
	released := with(token).source()
	assert.True(t, with(token).matches(released, true))
	assert.False(t, with("abcdef.9999999999abcdef").matches(released, true))
}
