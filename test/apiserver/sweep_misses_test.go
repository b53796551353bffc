package apiserver

import (
	"os"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/crd"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// miss is a kind of refusal that `check` does not predict.
type miss struct {
	// name is the first cell of its row in README.md.
	name string
	// foundWithCRDs is true if only the built-in schemas miss it.
	foundWithCRDs bool
	matches       func(tr trial) bool
}

var (
	sizeLimit       = regexp.MustCompile(`Too long|Too many|Duplicate value|at least \d+ (chars|items|properties)|(Unsupported|Invalid) value: ""`)
	schemaKeyword   = regexp.MustCompile(`Required value|Unsupported value| in body (should|must be of type (string|integer|boolean|array|object))`)
	kubernetesType  = regexp.MustCompile(`\.(matchExpressions|nodeRegistration\.taints|extraEnvs)\b`)
	onceOptional    = regexp.MustCompile(`\.(required|layout|claim|azureAuthenticationConfig|credentialsSecretName|workloadIdentities\.network|azure\.kms): Required value`)
	absentClass     = regexp.MustCompile(`denied the request.*ClusterClass.* not found`)
	externalPatches = regexp.MustCompile(`denied the request.*spec\.patches\[0\]\.external`)
)

var knownMisses = []miss{
	{name: "An unknown field", matches: func(tr trial) bool {
		return strings.Contains(tr.Refusal, "strict decoding error: unknown field")
	}},
	{name: "An empty patch, or an invalid external one", matches: func(tr trial) bool {
		isEmpty := tr.Edit == emptied && tr.New.GroupVersionKind().Version == "v1beta1" && strings.Contains(tr.Refusal, "one of definitions or external")
		return isEmpty || externalPatches.MatchString(tr.Refusal)
	}},
	{name: "A ClusterClass that does not exist", matches: func(tr trial) bool {
		return absentClass.MatchString(tr.Refusal)
	}},
	{name: "A template without the labels of its selector", matches: func(tr trial) bool {
		lacksLabels := strings.Contains(tr.Refusal, "must match spec.selector") || strings.Contains(tr.Refusal, "spec.template.metadata in body")
		return tr.Old != nil && tr.Edit == removed && lacksLabels
	}},
	{name: "An upgrade of a Cluster that has no control plane yet", matches: func(tr trial) bool {
		return tr.New.GetKind() == "Cluster" && strings.Contains(tr.Refusal, "failed to get control plane object")
	}},
	{name: "A reference that the topology controller also sets", matches: func(tr trial) bool {
		return tr.New.GetKind() == "Cluster" && strings.Contains(tr.Refusal, "Ref: Forbidden: cannot be removed")
	}},
	{name: "An empty or missing field that a webhook may repair", matches: func(tr trial) bool {
		gvk := tr.New.GroupVersionKind()
		mayBeEncoded := tr.Old == nil && crd.HasMutatingWebhook(model.GroupKind{Group: gvk.Group, Kind: gvk.Kind})
		return mayBeEncoded && (tr.Edit == removed || tr.Edit == emptied) && (gvk.Version == "v1beta1" || kubernetesType.MatchString(tr.Field))
	}},
	{name: "A field that only some releases require", foundWithCRDs: true, matches: func(tr trial) bool {
		return tr.New.GroupVersionKind().Version == "v1beta1" && onceOptional.MatchString(tr.Refusal)
	}},
	{name: "A limit on size in `v1beta1`", foundWithCRDs: true, matches: func(tr trial) bool {
		return tr.New.GroupVersionKind().Version == "v1beta1" && sizeLimit.MatchString(tr.Refusal)
	}},
	{name: "An invalid value in a HostedCluster", foundWithCRDs: true, matches: func(tr trial) bool {
		return tr.New.GetKind() == "HostedCluster" && !strings.Contains(tr.Refusal, "Required value")
	}},
	{name: "A validation rule or format of a NodePool", foundWithCRDs: true, matches: func(tr trial) bool {
		return tr.New.GetKind() == "NodePool" && !schemaKeyword.MatchString(tr.Refusal)
	}},
}

// knownMiss returns the kind of a refusal that `check` has missed.
func knownMiss(mode schemaSource, tr trial) (name string, isKnown bool) {
	for _, m := range knownMisses {
		if (mode == builtInSchemas || !m.foundWithCRDs) && m.matches(tr) {
			return m.name, true
		}
	}
	return "not listed", false
}

func TestReadmeListsTheKnownMisses(t *testing.T) {
	page, err := os.ReadFile("README.md")
	require.NoError(t, err)
	rows := regexp.MustCompile(`(?m)^\| (.+?) \| .+ \| (Found|Missed) \|$`).FindAllStringSubmatch(string(page), -1)

	withCRDs := map[bool]string{true: "Found", false: "Missed"}
	want := lists.Map(knownMisses, func(m miss) []string { return []string{m.name, withCRDs[m.foundWithCRDs]} })
	assert.Equal(t, want, lists.Map(rows, func(cells []string) []string { return cells[1:] }))
}
