package hazards

import (
	"strings"
	"testing"
)

func TestFormulaOnlyDrift(t *testing.T) {
	manifest := strings.ReplaceAll(sampleCluster+samplePool+sampleWorkload, "4.18.5", "4.23.1")
	testRule(t, formulaOnlyDrift, []hazardCase{
		{name: "the TLS profile came into the hash", manifest: manifest, edits: drift, assume: "hash=ce3b0a98", want: []string{"info"}},
		{name: "another hash", manifest: manifest, edits: drift, assume: "hash=ce3b0a99"},
		{name: "no drift", manifest: manifest, assume: "hash=c3481e6f"},
		{name: "hash not known", manifest: manifest, edits: drift},
		{name: "hash not known, payloads asked for", manifest: manifest, edits: drift, payloads: true, want: []string{"skip current-hash"}},
		{name: "another release asked for", manifest: manifest, edits: []string{"ocp-release:4.23.1", "ocp-release:4.23.2"}, assume: "hash=ce3b0a98"},
		{name: "no cluster", manifest: strings.TrimPrefix(manifest, sampleCluster), edits: drift, assume: "hash=ce3b0a98", want: []string{"skip hosted-cluster"}},
	})
}
