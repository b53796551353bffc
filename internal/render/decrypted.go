package render

import (
	"maps"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

// UsesDecryptedCopy reports whether a preflight renders with the cluster's copy of an object, because the
// one in git is encrypted. getLive returns nil if that copy is missing or cannot be read.
//
// A secretGenerator encodes an encrypted file in base64, and may put plain entries beside it:
//
//	secretGenerator:
//	- name: shop-values
//	  files: [values.yaml, credentials.yaml=credentials.enc.yaml]
//
// The cluster's copy would hide an edit of values.yaml, so it is used only while the plain entries agree.
func UsesDecryptedCopy(inGit *model.Object, getLive func(model.Reference) *model.Object) bool {
	if inGit.Mentions(manifest.CiphertextPrefix) {
		return true
	}
	entries := manifest.DecodedData(inGit)
	if !slices.ContainsFunc(slices.Collect(maps.Values(entries)), IsEncrypted) {
		return false
	}
	live := getLive(inGit.Reference())
	if live == nil {
		return false
	}

	// An encrypted env file has the metadata of SOPS as further variables, which decrypting removes.
	liveEntries := manifest.DecodedData(live)
	isMetadata := func(key, _ string) bool { return strings.HasPrefix(key, "sops_") }
	maps.DeleteFunc(entries, isMetadata)
	maps.DeleteFunc(liveEntries, isMetadata)
	return maps.EqualFunc(entries, liveEntries, func(written, stored string) bool { return IsEncrypted(written) || written == stored })
}
