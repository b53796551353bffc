package cases

import (
	"archive/tar"
	"bytes"
	"encoding/json"
	"flag"
	"io/fs"
	"maps"
	"math/rand/v2"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"sigs.k8s.io/yaml"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/casetest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/sweep"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
)

var samples = flag.Int("samples", 12, "how many cases each test of the accounting draws; 0 takes all")

// revisionPair is the files of a case before and after its change.
type revisionPair struct {
	name          string
	before, after map[string]string
}

func readFiles(t *testing.T, dir string) map[string]string {
	files := map[string]string{}
	require.NoError(t, fs.WalkDir(os.DirFS(dir), ".", func(name string, e fs.DirEntry, err error) error {
		if err != nil || e.IsDir() {
			return err
		}
		text, err := os.ReadFile(filepath.Join(dir, name))
		files[name] = string(text)
		return err
	}))
	return files
}

// drawCases picks wanted cases that have two trees and no settings.
func drawCases(t *testing.T, wanted func(casetest.Case) bool) []revisionPair {
	var drawn []revisionPair
	for _, found := range shuffledCases(t, 81, wanted) {
		c, err := load(found.Dir)
		require.NoError(t, err)

		pair := revisionPair{found.Name, readFiles(t, filepath.Join(found.Dir, "before")), readFiles(t, filepath.Join(found.Dir, "after"))}
		if len(c.Symlinks) > 0 || pair.before[".rollout-pin.yaml"]+pair.after[".rollout-pin.yaml"] != "" {
			continue
		}
		drawn = append(drawn, pair)
		if len(drawn) == sweep.Size(*samples) {
			break
		}
	}
	return drawn
}

// checksRevisions selects the cases that compare a work tree with its commit.
func checksRevisions(c casetest.Case) bool {
	return c.Command() == "check" && c.Has("before") && c.Has("after")
}

type accountedChange struct{ Type, Kind, Name, Disposition string }

func gateOf(t *testing.T, dir string, args ...string) (code int, changes []accountedChange) {
	a, err := pool.run(request{dir, append([]string{"check", "--no-rollout", "-o", "json"}, args...), nil})
	require.NoError(t, err)
	var doc struct{ Changes []accountedChange }
	if a.Code != 2 {
		require.NoError(t, json.Unmarshal(a.Stdout, &doc))
	}
	return a.Code, doc.Changes
}

var (
	separator       = regexp.MustCompile(`(?m)^---\n`)
	againstRevision = []string{"-f", ".", "--base-ref", "HEAD"}
)

// Each machine-related object of a case is edited and deleted in turn. Unless the gate fails,
// the report must list the object, and not as being outside.
func TestEveryObjectGetsADisposition(t *testing.T) {
	for _, c := range drawCases(t, checksRevisions) {
		t.Run(c.name, func(t *testing.T) {
			t.Parallel()
			dir := commitAndEdit(t, c.before, c.before)
			for _, file := range slices.Sorted(maps.Keys(c.before)) {
				documents := separator.Split(c.before[file], -1)
				for i := range documents {
					mutateObject(t, dir, file, documents, i)
				}
				require.NoError(t, os.WriteFile(filepath.Join(dir, file), []byte(c.before[file]), 0o644))
			}
		})
	}
}

func mutateObject(t *testing.T, dir, file string, documents []string, i int) {
	var object map[string]any
	if yaml.Unmarshal([]byte(documents[i]), &object) != nil {
		return // a template
	}
	apiVersion, _ := object["apiVersion"].(string)
	spec, hasSpec := object["spec"].(map[string]any)
	if group, _, _ := strings.Cut(apiVersion, "/"); !kinds.IsMachineAPIGroup(group) || !hasSpec {
		return
	}
	spec["fieldOfALaterRelease"] = "on"
	edited, err := yaml.Marshal(object)
	require.NoError(t, err)
	name := object["metadata"].(map[string]any)["name"]
	for _, document := range []string{string(edited), ""} {
		changed := slices.Clone(documents)
		changed[i] = document
		require.NoError(t, os.WriteFile(filepath.Join(dir, file), []byte(strings.Join(changed, "---\n")), 0o644))
		code, changes := gateOf(t, dir, againstRevision...)
		listed := slices.ContainsFunc(changes, func(c accountedChange) bool {
			return c.Kind == object["kind"] && c.Name == name && c.Disposition != "outside"
		})
		assert.True(t, listed || code != 0, "%s %s in %s, deleted: %t: %v", object["kind"], name, file, document == "", changes)
	}
}

func TestAPassMentionsAnEditThatFluxDoesNotApply(t *testing.T) {
	const kustomization = `apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata: {name: pools, namespace: flux-system}
spec: {path: ./pools, prune: true, sourceRef: {kind: GitRepository, name: flux-system}}
`
	repository := func(image string) map[string]string {
		const annotation = "  annotations: {kustomize.toolkit.fluxcd.io/reconcile: disabled}\n"
		return map[string]string{
			"flux/pools.yaml":     kustomization,
			"pools/edited.yaml":   strings.Replace(deliveredPool("edited", image), "metadata:\n", "metadata:\n"+annotation, 1),
			"pools/unedited.yaml": strings.Replace(deliveredPool("unedited", "old"), "metadata:\n", "metadata:\n"+annotation, 1),
		}
	}

	dir := commitAndEdit(t, repository("old"), repository("new"))
	answer, err := pool.run(request{dir, []string{"check", "--base-ref", "HEAD", "--no-rollout"}, nil})
	require.NoError(t, err)

	report := strings.Join(strings.Fields(string(answer.Stdout)), " ")
	assert.Equal(t, 0, answer.Code, report)
	assert.Contains(t, report, "MachineDeployment fleet/edited was not checked")
	assert.Contains(t, report, "reconcile: disabled")
	assert.NotContains(t, report, "unedited")
}

var harmlessFiles = []string{
	"{apiVersion: v1, kind: ConfigMap, metadata: {name: banner, namespace: elsewhere}, data: {text: hello}}",
	"{apiVersion: apps/v1, kind: Deployment, metadata: {name: web, namespace: elsewhere}}",
	"{apiVersion: karpenter.sh/v1, kind: NodePool, metadata: {name: spot}, spec: {weight: 1}}",
	"{apiVersion: infrastructure.cluster.x-k8s.io/v1beta2, kind: DockerMachineTemplate, metadata: {name: spare, namespace: elsewhere}, spec: {template: {spec: {}}}}",
	"{apiVersion: addons.cluster.x-k8s.io/v1beta2, kind: ClusterResourceSet, metadata: {name: cni, namespace: elsewhere}}",
}

func TestHarmlessEditsHideNoRollout(t *testing.T) {
	r := rand.New(rand.NewPCG(*seed, 2))
	for _, c := range drawCases(t, checksRevisions) {
		after := maps.Clone(c.after)
		after["README.md"] = "An edit.\n"
		after["elsewhere/added.yaml"] = harmlessFiles[r.IntN(len(harmlessFiles))] + "\n"
		t.Run(c.name, func(t *testing.T) {
			t.Parallel()
			alone, _ := gateOf(t, commitAndEdit(t, c.before, c.after), againstRevision...)
			together, changes := gateOf(t, commitAndEdit(t, c.before, after), againstRevision...)
			assert.Equal(t, alone, together, "%v", changes)
		})
	}
}

// isDamaged reports whether a part of a folder cannot be read or rendered.
func isDamaged(t *testing.T, dir, folder string) bool {
	a, err := pool.run(request{dir, []string{"check", "-f", folder, "--base", "none", "-o", "json"}, nil})
	require.NoError(t, err)
	if a.Code == 2 {
		return true
	}

	type note struct{ ID string }
	var report struct{ NotEvaluated []note }
	require.NoError(t, json.Unmarshal(a.Stdout, &report))
	return slices.Contains(report.NotEvaluated, note{ID: "unreadable-file"})
}

// The way in which the two sides are given does not decide whether the gate passes.
func TestEveryWayToCompareAgrees(t *testing.T) {
	// A case that maps URLs to folders depends on how its repository is recognised.
	withoutSources := func(c casetest.Case) bool {
		return checksRevisions(c) && !slices.Contains(c.Runs[0].Args, "--source")
	}

	for _, c := range drawCases(t, withoutSources) {
		t.Run(c.name, func(t *testing.T) {
			t.Parallel()
			repository, copies := commitAndEdit(t, c.before, c.after), t.TempDir()
			for _, side := range []string{"before", "after"} {
				files := os.DirFS(filepath.Join(casetest.Dir(t, c.name), side))
				require.NoError(t, os.CopyFS(filepath.Join(copies, side), files))
				var archive bytes.Buffer
				w := tar.NewWriter(&archive)
				require.NoError(t, w.AddFS(files))
				require.NoError(t, w.Close())
				require.NoError(t, os.WriteFile(filepath.Join(copies, side+".tar"), archive.Bytes(), 0o644))
			}
			want, _ := gateOf(t, repository, againstRevision...)
			changedOnly, _ := gateOf(t, repository, "-f", ".", "--base-ref", "HEAD", "--changed-only")
			folders, _ := gateOf(t, copies, "-f", "after", "--base", "before", "--prune")
			archives, _ := gateOf(t, copies, "-f", "after.tar", "--base", "before.tar", "--prune")
			assert.Equal(t, want, changedOnly, "--changed-only")
			// The repair of a damaged base may pass against a revision, but not against a folder.
			if want == 0 && folders != 0 {
				assert.True(t, isDamaged(t, copies, "before"), "folders")
			} else {
				assert.Equal(t, want == 0, folders == 0, "folders")
			}
			assert.Equal(t, folders, archives, "archives")
		})
	}
}
