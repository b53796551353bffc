package document

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/display"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

func cluster(namespace, name string) *model.ObjectRef {
	return &model.ObjectRef{Kind: "Cluster", Namespace: namespace, Name: name}
}

// TestOnlyTheObjectDiffers: what says something else stays an entry of its own.
func TestOnlyTheObjectDiffers(t *testing.T) {
	base := model.Finding{Rule: "a/b", Severity: model.Info, Object: cluster("a", "c1"), Message: "c1 has 3 machines"}
	for what, change := range map[string]func(*model.Finding){
		"message":  func(f *model.Finding) { f.Message = "c2 has 4 machines" },
		"part":     func(f *model.Finding) { f.Message = "c2-old has 3 machines of c1" },
		"severity": func(f *model.Finding) { f.Severity = model.Error },
		"rule":     func(f *model.Finding) { f.Rule = "a/c" },
		"fix":      func(f *model.Finding) { f.Fix = &model.Fix{Description: "do it"} },
		"accepted": func(f *model.Finding) { f.Suppressed = &model.Suppression{Reason: "known", By: "config"} },
	} {
		other := base
		other.Object, other.Message = cluster("b", "c2"), "c2 has 3 machines"
		require.Len(t, Entries([]*model.Finding{&base, &other}, display.Style{}), 1, "the object alone")
		change(&other)
		assert.Len(t, Entries([]*model.Finding{&base, &other}, display.Style{}), 2, what)
	}
}

func TestObjectNamedLikeItsNamespace(t *testing.T) {
	var list []model.NotEvaluated
	for _, o := range []*model.ObjectRef{cluster("vault", "vault"), cluster("a", "b"), cluster("vault", "b"), cluster("a", "vault")} {
		list = append(list, model.NotEvaluated{ID: "class", Because: Qualified(o) + " has no class", Object: o})
	}
	joined := Notes(list, display.Style{})
	require.Len(t, joined, 1)
	assert.Equal(t, "vault/vault has no class (and 3 more like it)", joined[0].Because)
}

func TestReplaceName(t *testing.T) {
	for _, c := range [][3]string{
		{"md-0 and md-01, md-0", "md-0", "X and md-01, X"},
		{"aaa a a", "a", "aaa X X"},
		{"fleet-0-hc0", "fleet-0", "X-hc0"},
		{"ünïa a", "a", "ünïa X"},
		{"same", "", "same"},
	} {
		assert.Equal(t, c[2], replaceName(c[0], c[1], "X"))
	}
}

// TestManifestsInOneNote: what a comparison of manifests always lacks is one note,
// unless it is asked for or the base itself is wrong.
func TestManifestsInOneNote(t *testing.T) {
	var list []model.NotEvaluated
	for _, name := range []string{"c1", "c2"} {
		for _, id := range []string{"persisted-is-live", "cluster-stability", "crd-serves-pin"} {
			list = append(list, model.NotEvaluated{ID: id, Because: id, How: "use --base live", Object: cluster("a", name)})
		}
	}
	list = append(list, model.NotEvaluated{ID: "feature-gate-state", Because: "a gate"})
	short := Notes(list, display.Style{})
	require.Len(t, short, 2)
	assert.Equal(t, "cluster-state", short[0].ID)
	assert.Len(t, short[0].Places, 2)
	assert.Contains(t, short[0].Because, "whether a new version is refused because a rollout is in progress and whether the Cluster CRD keeps version pins")
	assert.Len(t, Notes(list, display.Style{Complete: true}), 4)
	assert.Len(t, Notes(list, display.Style{Wide: true}), 7)
	for i := range list {
		list[i].InvalidBase = true
	}
	assert.Len(t, Notes(list, display.Style{}), 4)
	assert.Len(t, Notes(list[1:3], display.Style{}), 2, "observed in part: told apart")
}
