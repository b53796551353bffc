package nodepool

import (
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool/payload"
)

func TestNewestToken(t *testing.T) {
	early, late := time.Unix(1, 0), time.Unix(2, 0)
	token := func(hash string, created time.Time) *Secret {
		return &Secret{Role: TokenSecret, Name: SecretName(TokenSecret, "p", hash), Hash: hash, Created: created}
	}
	marked := token("c", late)
	marked.HasExpiry = true
	for name, test := range map[string]struct {
		secrets []*Secret
		want    string
	}{
		"none":                      {},
		"the later one":             {[]*Secret{token("a", early), token("b", late)}, "b"},
		"two of one time":           {[]*Secret{token("a", late), token("b", late)}, ""},
		"one without a time":        {[]*Secret{token("a", time.Time{})}, ""},
		"one that expires":          {[]*Secret{token("a", early), marked}, "a"},
		"user-data written again":   {[]*Secret{token("a", early), token("b", early), {Role: UserDataSecret, Name: SecretName(UserDataSecret, "p", "a"), Hash: "a", Created: late}}, "a"},
		"a token without its hash":  {[]*Secret{token("", late)}, ""},
		"user-data without a token": {[]*Secret{{Role: UserDataSecret, Hash: "a", Created: late}}, ""},
	} {
		newest, ok := (&Pool{Name: "p", Secrets: test.secrets}).newestToken()
		if assert.Equal(t, test.want != "", ok, name); ok {
			assert.Equal(t, test.want, newest.Hash, name)
		}
	}
}

// TestReturnToAnEarlierPayload: the newest token belongs to a payload that the workload
// had already, or that it is to get.
func TestReturnToAnEarlierPayload(t *testing.T) {
	const pool = restingPool + `apiVersion: v1
kind: SecretList
items:
- metadata: {name: token-workers-c3481e6f, namespace: clusters-demo, annotations: {hypershift.openshift.io/nodePool: clusters/workers}, creationTimestamp: 2026-09-02T09:00:00Z}
- metadata: {name: token-workers-7419af7f, namespace: clusters-demo, annotations: {hypershift.openshift.io/nodePool: clusters/workers}, creationTimestamp: 2026-09-02T10:00:00Z}
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: MachineSet
metadata:
  name: workers-x
  namespace: clusters-demo
  annotations: {hypershift.openshift.io/nodePool: clusters/workers}
  ownerReferences: [{kind: MachineDeployment, name: workers}]
  creationTimestamp: 2026-09-02T10:00:01Z
spec: {template: {spec: {bootstrap: {dataSecretName: user-data-workers-7419af7f}}}}
`
	for name, c := range map[string]struct {
		edits  []string
		newest bool
	}{
		"left again":            {nil, false},
		"asked for once more":   {[]string{"T10:00:01Z", "T09:30:00Z"}, true},
		"never on the workload": {[]string{"user-data-workers-7419af7f", "user-data-workers-334d04d7"}, true},
		"reached by nodes":      {[]string{"T10:00:01Z", "T09:30:00Z", "annotations: {hypershift.openshift.io/nodePool: clusters/workers}\nspec: {replicas", "annotations: {hypershift.openshift.io/nodePool: clusters/workers, hypershift.openshift.io/nodePoolCurrentConfigVersion: 7419af7f}\nspec: {replicas"}, false},
	} {
		_, ok := explainedWith(t, pool, c.edits...).newestToken()
		assert.Equal(t, c.newest, ok, name)
	}
}

// TestPayloadThatAnswers prefers a payload that can be read to an earlier one that
// cannot, and takes none that no machine uses.
func TestPayloadThatAnswers(t *testing.T) {
	lost := Examined{Secret: &Secret{Name: "lost", Hash: "d"}, State: payload.Malformed, Verified: Unknown, Why: "broken"}
	read := Examined{Secret: &Secret{Name: "read", Hash: "e"}, State: payload.Readable, Verified: Yes, Why: "same"}
	p := &Pool{}
	p.EffectiveHash, p.Payload.Examined = "e", []Examined{lost, read}
	p.Hashes.Deployed.Value, p.Hashes.Deployed.Known = "d", true
	p.Payload.Verified, p.Payload.Basis = p.summarizeVerification(p.Payload.Examined)
	assert.Equal(t, Yes, p.Payload.Verified)
	assert.Equal(t, "same", p.Payload.Basis)

	p = &Pool{}
	p.Payload.Examined = []Examined{read}
	p.Payload.Verified, p.Payload.Basis = p.summarizeVerification(p.Payload.Examined)
	assert.Equal(t, "no payload is readable", p.Payload.Basis)
}

// TestGenerationNeedsAPoolThatWasReconciled: what is missing proves generation A only
// where the operator has written something.
func TestGenerationNeedsAPoolThatWasReconciled(t *testing.T) {
	pool, rest, _ := strings.Cut(restingPool, "---\n")
	cluster, _, _ := strings.Cut(rest, "---\n")
	const completed, version = "    hypershift.openshift.io/nodePoolCurrentConfigVersion: c3481e6f\n", "  version: 4.18.5\n"
	for name, test := range map[string]struct {
		without []string
		want    Generation
	}{
		"both":            {nil, GenerationA},
		"no completion":   {[]string{completed, ""}, GenerationUnknown},
		"no version":      {[]string{version, ""}, GenerationUnknown},
		"neither of them": {[]string{completed, "", version, ""}, GenerationUnknown},
	} {
		p := explainedWith(t, pool+"---\n"+cluster, test.without...)
		assert.Equal(t, test.want, p.Operator.Value, name)
	}
}

// TestStepsAreThoseOfTheRoute names each question that was asked once, with its answer
// and a reason.
func TestStepsAreThoseOfTheRoute(t *testing.T) {
	p := explainedWith(t, restingPool+restingSecrets)
	var asked []string
	for _, a := range p.Routes[0].Path {
		asked = append(asked, string(a.Question))
	}
	var told []string
	for _, s := range p.Decision {
		told = append(told, s.Question)
		assert.NotEmpty(t, s.Answer, s.Question)
		assert.NotEmpty(t, s.Because, s.Question)
	}
	assert.NotEmpty(t, told)
	assert.ElementsMatch(t, asked, told)
}

// TestWhyTheWantedHashIsOpen names an edit, unless the user says what the hash is.
func TestWhyTheWantedHashIsOpen(t *testing.T) {
	for name, test := range map[string]struct {
		generation string
		assume     []Assumption
		want       string
	}{
		"nothing was edited": {"4", nil, "^" + notRecorded + "$"},
		"the pool was":       {"5", nil, "^" + notRecorded + ", and the NodePool was edited"},
		"it is assumed":      {"5", []Assumption{{"", KeyHash, "c3481e6f"}}, "^assumed"},
	} {
		p := explainedWith(t, restingPool, "  generation: 4\n", "  generation: "+test.generation+"\n")
		p.Params.Assume = test.assume
		assert.Regexp(t, test.want, readEvidence(p).Hashes.Current.Basis, name)
	}
}

// TestRevisions are those of a pool whose machines are replaced.
func TestRevisions(t *testing.T) {
	const set = `apiVersion: cluster.x-k8s.io/v1beta2
kind: MachineSet
metadata:
  name: workers-1
  namespace: clusters-demo
  annotations: {hypershift.openshift.io/nodePool: clusters/workers}
  ownerReferences: [{apiVersion: cluster.x-k8s.io/v1beta2, kind: MachineDeployment, name: workers}]
`
	const platform = "  platform: {type: Azure}\n"
	for name, test := range map[string]struct {
		set, management string
		want            int
	}{
		"its own":             {set, "", 1},
		"of another pool":     {strings.Replace(set, "clusters/workers", "clusters/others", 1), "", 0},
		"left from a replace": {set, "  management: {upgradeType: InPlace}\n", 0},
	} {
		p := explainedWith(t, restingPool+test.set, platform, platform+test.management)
		assert.Len(t, p.Revisions, test.want, name)
	}
}
