package approval

import (
	"math/rand/v2"
	"slices"
	"strconv"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// historyOf takes the versions of a file, oldest first.
func historyOf(versions [][]Entry) History {
	return History{EndsAtBase: true, Entries: func([]string, string) []Entry { return slices.Concat(versions...) }}
}

func ledgerAfter(versions [][]Entry) *Ledger {
	l := NewLedger()
	l.History = historyOf(versions)
	for _, e := range versions[len(versions)-1] {
		l.base.add(e)
	}
	return l
}

func numbered(generation int, state string) Entry {
	return Entry{Subject: "NodePool/a/b", Generation: generation, Digest: hash(state), Reason: "agreed"}
}

func TestGenerationAfterARevert(t *testing.T) {
	image, deletion := numbered(1, "image"), numbered(2, "deletion")
	l := ledgerAfter([][]Entry{{image}, {deletion}, {image}})
	assert.True(t, l.IsUsedUp(deletion))
	assert.Equal(t, 3, l.Renew(deletion, nil).Generation)
	assert.False(t, l.IsUsedUp(numbered(2, "another image")), "v0.13.0 numbered a new approval in this way")

	l.History.EndsAtBase = false
	assert.False(t, l.IsUsedUp(deletion))
	assert.Equal(t, 3, l.Renew(deletion, nil).Generation)
}

func TestEveryRestoredEntryIsUsedUp(t *testing.T) {
	for seed := range uint64(20) {
		random := rand.New(rand.NewPCG(seed, 0))
		versions := [][]Entry{nil}
		for step := range 100 {
			l, next := ledgerAfter(versions), numbered(0, strconv.Itoa(step))
			renewed := l.Renew(next, nil)
			require.Greater(t, renewed.Generation, lastGeneration(slices.Concat(versions...), next), "seed %d, step %d", seed, step)

			restored := versions[random.IntN(len(versions))]
			for _, e := range restored {
				require.True(t, l.IsUsedUp(e), "seed %d, step %d", seed, step)
			}
			if random.IntN(5) == 0 {
				versions = append(versions, restored)
			} else {
				versions = append(versions, []Entry{renewed})
			}
		}
	}
}

func TestRepeatedSourcesAreReadOnce(t *testing.T) {
	inherited := []Source{{Object: "controller upgrade of generation 1", Digest: hash("a")}, {Object: "deletion of generation 2", Digest: hash("b")}}
	encode := func(copies int) *model.Object {
		first, second := numbered(3, "image"), numbered(4, "size")
		first.Sources, second.Sources = slices.Repeat(inherited, copies), slices.Repeat(inherited, copies)
		data, err := Encode(NewManifest("a", "b"), []Entry{first, second})
		require.NoError(t, err)
		return parse(t, string(data))[0]
	}
	assert.False(t, HasRepeats(encode(1)))
	assert.True(t, HasRepeats(encode(9)))

	l := NewLedger()
	require.NoError(t, l.Add([]*model.Object{encode(9), encode(1)}))
	entries := l.Entries("NodePool/a/b", "")
	require.Len(t, entries, 2)
	assert.Equal(t, inherited, entries[0].Sources)
	assert.Equal(t, inherited, entries[1].Sources)
}
