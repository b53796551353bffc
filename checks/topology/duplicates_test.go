package topology

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"golang.org/x/tools/txtar"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/tree"
)

// What is said of a Cluster does not depend on another one of the same content being
// there. The examples of the rules are the content.
func TestClustersOfOneKindAreJudgedAsAlone(t *testing.T) {
	followed := 0
	for _, rule := range Rules() {
		for _, e := range []model.Example{rule.Fails, rule.Passes} {
			files := map[string]string{}
			for _, f := range txtar.Parse([]byte(e.Files)).Files {
				files[f.Name] = string(f.Data)
			}
			both, alone := twins(t, files, false), twins(t, files, true)
			require.Len(t, both, 2*len(alone), rule.ID)
			answers, found := EvaluateAll(both)
			wanted, _ := EvaluateAll(alone)
			for i, want := range wanted {
				at := 2*i + 1
				if both[at].representative != nil {
					followed++
				}
				assert.Equal(t, alone[i].Owners(), both[at].Owners(), rule.ID)
				assert.Equal(t, want, answers[at], rule.ID)
				own := NewEvaluator().Evaluate(alone[i])
				assert.Equal(t, own.Result, NewEvaluator().Evaluate(both[at]).Result, rule.ID)
				assert.Subset(t, found.Findings, own.Findings, rule.ID)
				assert.Subset(t, found.NotEvaluated, own.NotEvaluated, rule.ID)
			}
		}
	}
	assert.Greater(t, followed, 10)
}

// twins reads an example in which every Cluster stands a second time, under another name
// and in another network. Alone, only the second one is there, at the same place.
func twins(t *testing.T, files map[string]string, alone bool) []*Change {
	in := Input{Settings: gateOn()}
	for name, text := range files {
		b := model.NewBuilder()
		line := 1
		add := func(doc string) { b.Add(scanned(t, doc, name, line)) }
		for doc := range strings.SplitSeq(text, "---\n") {
			if !alone || !strings.Contains(doc, "kind: Cluster\n") {
				add(doc)
			}
			if line += strings.Count(doc, "\n") + 1; strings.Contains(doc, "kind: Cluster\n") {
				add(strings.Replace(doc, "name: prod\n", "name: zzz-twin\n", 1))
			}
			line += strings.Count(doc, "\n") + 1
		}
		if name == "new.yaml" {
			in.New = b.Snapshot()
		} else {
			in.Base = b.Snapshot()
		}
	}
	return Changes(in)
}

// Several Clusters of one kind, each in a file of its own, may get their topology in one
// change.
func TestTopologyAddedToSeveral(t *testing.T) {
	side := func(text string) *model.Snapshot {
		b := model.NewBuilder()
		for _, name := range []string{"one", "two"} {
			b.Add(scanned(t, strings.Replace(text, "name: prod\n", "name: "+name+"\n", 1), name+".yaml", 1))
		}
		return b.Snapshot()
	}
	changes := Changes(Input{Settings: gateOn(), New: side(cluster("v1.32.1", "md-0").manifest()), Base: side(clusterWithoutTopology)})
	require.Len(t, changes, 2)
	require.NotNil(t, changes[1].representative)
	_, found := EvaluateAll(changes)
	require.Len(t, found.Findings, 2)
	assert.Equal(t, "two.yaml", found.Findings[1].File)
}

// scanned reads an object as sources do.
func scanned(t *testing.T, doc, file string, line int) *model.Object {
	parsed, ok := new(tree.Scanner).Scan([]byte(doc), tree.Options{Line: line, Depth: 100})
	require.True(t, ok, doc)
	return model.ObjectOf(model.ValueOf(parsed), model.Origin{File: file})
}
