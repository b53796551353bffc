package gitops

import (
	"cmp"
	"fmt"
	"math/rand/v2"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/sweep"
)

// treeEdit changes a folder of pools in a way that may stop Flux. The real controller says whether it does.
type treeEdit struct {
	// resource is one more manifest, and config a file for the lines of kustomization.
	resource, config, kustomization string
	// variable is added to postBuild.substitute.
	variable string
}

func annotated(kind, annotations string) string {
	return "apiVersion: v1\nkind: " + kind + "\nmetadata:\n  name: more\n  namespace: HERE\n  annotations:\n    " + annotations + "\n"
}

const (
	builderAccount = "{apiVersion: v1, kind: ServiceAccount, metadata: {name: builder, namespace: HERE}}\n"
	execFunction   = "{apiVersion: example.com/v1, kind: Tool, metadata: {name: t, annotations: {config.kubernetes.io/function: 'exec: {path: absent}'}}}"
	builtInPlugin  = "{apiVersion: builtin, kind: AnnotationsTransformer, metadata: {name: t}, annotations: {a: b}, fieldSpecs: [{path: metadata/annotations, create: true}]}"
)

func treeEdits(kind string) []treeEdit {
	return []treeEdit{
		{resource: builderAccount},
		{resource: "replicas: 3\n"},
		{resource: "- {op: remove, path: /spec}\n"},
		{resource: "# nothing\n---\n"},
		{resource: "{}\n"},
		{resource: annotated(kind, "a: b") + "---\nreplicas: 3\n"},
		{resource: annotated(kind, "a: b\n    a: c")},
		{resource: "{apiVersion: v1, kind: " + kind + ", metadata: {namespace: HERE}}"},
		{resource: annotated(kind, "a: mkfs ${disks[0]}")},
		{resource: annotated(kind, "a: mkfs $${disks[0]}")},
		{resource: annotated(kind, "a: b # ${disks[0]}")},
		{resource: annotated(kind, "a: ${ZONE")},
		{resource: annotated(kind, "a: ${ ZONE }")},
		{resource: annotated(kind, "a: ${disks[0]}\n    "+fluxPrefix+"substitute: disabled")},
		{resource: annotated(kind, "a: cd ${HOME}")},
		{resource: annotated(kind, "a: cd ${HOME:=/root} $HOME ${ZONE}")},
		{resource: annotated(kind, `a: "${TEXT}"`), variable: `TEXT: "b: c"`},
		{variable: "node-size: large"},
		{config: execFunction, kustomization: "validators: [config.txt]"},
		{config: execFunction, kustomization: "transformers: [config.txt]"},
		{config: execFunction, kustomization: "generators: [config.txt]"},
		{config: builtInPlugin, kustomization: "transformers: [config.txt]"},
		{kustomization: "validators: [absent.yaml]"},
		{kustomization: "helmCharts: [{name: absent}]"},
		{kustomization: "kind: Kustomisation"},
		{kustomization: "apiVersion: kustomize.config.k8s.io/v1"},
	}
}

// seededTree returns the files of a Kustomization with one pool. The seeds go through all edits,
// each in a layout that they draw.
func seededTree(seed uint64, edited bool) map[string]string {
	random := rand.New(rand.NewPCG(seed, 0))
	pick := func(options ...string) string { return options[random.IntN(len(options))] }
	name := generator{seed: seed}.name()

	edits := treeEdits(pick("ConfigMap", "ServiceAccount"))
	edit := edits[seed%uint64(len(edits))]
	listsFiles := random.IntN(2) == 0 || edit.kustomization != ""
	if !edited {
		edit = treeEdit{}
	}

	dir := name + pick("/", "/nested/")
	files := map[string]string{
		dir + "pool.yaml":    strings.ReplaceAll(pool("web", "v1.32.1", "2"), "\nmetadata:\n", "\nmetadata:\n  namespace: HERE\n"),
		dir + "builder.yaml": builderAccount,
		dir + "more.yaml":    cmp.Or(edit.resource, annotated("ServiceAccount", "a: b")),
		dir + "config.txt":   edit.config,
		"root/" + name + ".yaml": "{apiVersion: v1, kind: Namespace, metadata: {name: HERE}}\n" +
			kustomization(name, "prune: true", pick("", "", "targetNamespace: HERE"), "postBuild: {substitute: {ZONE: a, "+edit.variable+"}}"),
	}
	if listsFiles {
		files[dir+"kustomization.yaml"] = "resources: [pool.yaml, builder.yaml, more.yaml]\n" + edit.kustomization
	}
	for file, text := range files {
		files[file] = strings.ReplaceAll(text, "HERE", name)
	}
	return files
}

func (f *flux) sourceManifest() string {
	return "---\n{apiVersion: source.toolkit.fluxcd.io/v1, kind: GitRepository, metadata: {name: fleet, namespace: flux-system}, " +
		"spec: {interval: 1h, url: '" + f.address + "/fleet.git'}}\n"
}

// gatePasses checks the work tree against the last commit.
func (f *flux) gatePasses(t *testing.T, flags string) (passes bool, output string) {
	output = f.shell(t, "set +e; kubectl-rollout_pin check --base-ref HEAD --require-approval --fetch=false "+flags+" 2>&1; echo -n exit=$?")
	return strings.HasSuffix(output, "exit=0"), output
}

// applies waits for Flux to apply a commit or to give up.
func (f *flux) applies(t *testing.T, name, commit string) (applied bool, message string) {
	eventually(t, name, func() bool {
		ready := f.ready(t, name, commit)
		applied = ready.Status == "True"
		message = ready.Message
		return applied || ready.Status == "False"
	})
	return applied, message
}

// TestGateStopsWhereFluxDoes makes edits that roll nothing, so the gate must pass exactly those that Flux applies.
func TestGateStopsWhereFluxDoes(t *testing.T) {
	t.Parallel()
	f := startFlux(t, "1s")
	all := f.repo
	passes := map[string]bool{}
	outputs := map[string]string{}

	for seed := *firstSeed; seed < *firstSeed+sweep.Size(*seeds); seed++ {
		f.repo = newRepo(t, f.plane)
		f.write(t, "root/root.yaml", f.sourceManifest()+kustomization("root", "prune: true"))
		for file, text := range seededTree(seed, false) {
			f.write(t, file, text)
		}
		f.commit(t)
		for file, text := range seededTree(seed, true) {
			f.write(t, file, text)
			all.write(t, file, text)
		}

		name := generator{seed: seed}.name()
		passes[name], outputs[name] = f.gatePasses(t, "")
		shortcut, output := f.gatePasses(t, "--changed-only")
		assert.Equal(t, passes[name], shortcut, "%s with --changed-only: %s", name, output)
	}

	f.repo = all
	commit := f.commit(t)
	f.notify(t, commit)
	f.apply(t, kustomization("root", "prune: true"))
	f.requireReady(t, "root", commit)

	counts := map[bool]int{}
	for name, passed := range passes {
		applied, message := f.applies(t, name, commit)
		assert.Equal(t, applied, passed, "%s\nFlux: %s\ncheck: %s", name, message, outputs[name])
		counts[applied]++
	}
	t.Logf("Flux applied %d trees, and stopped at %d", counts[true], counts[false])
}

// notifyFiltered publishes a commit without the files that source-controller omits. Git reads the
// patterns, and those of .sourceignore replace the defaults.
func (f *flux) notifyFiltered(t *testing.T, commit string) {
	archive := f.shell(t, `patterns=(-x .github/ -x .gitlab-ci.yml -x .sops.yaml)
		if [ -f .sourceignore ]; then patterns=(-X .sourceignore); fi
		comm -23 <(git ls-files | sort) <(git ls-files -ci "${patterns[@]}" | sort) | tar -czf - -T -`)
	f.publish(t, "gitrepositories/fleet", "main@sha1:"+commit, archive)
}

// TestFluxAppliesWhatWeWrite follows our own advice in a repository whose top Flux applies.
func TestFluxAppliesWhatWeWrite(t *testing.T) {
	t.Parallel()
	f := startFlux(t, "1s")
	top := strings.Replace(kustomization("top", "prune: true"), "./top", "./", 1)
	f.write(t, "flux.yaml", f.sourceManifest()+top)
	f.write(t, ".sops.yaml", "creation_rules: []\n")
	f.write(t, "cluster/kustomization.yaml", "namespace: "+namespace+"\nresources: [web.yaml]\n")
	f.write(t, "cluster/web.yaml", pool("web", "v1.32.1", "2"))
	f.notifyFiltered(t, f.commit(t))
	f.apply(t, top)

	validator, err := filepath.Abs(filepath.Join(repository, "gitops/kustomize/validator"))
	require.NoError(t, err)
	const setUp = "kubectl-rollout_pin init --write --history 0 --plugin-repository https://git.example.com/plugin --plugin-version v1.0.0 --ci "
	for _, step := range []struct {
		script  string
		applies bool
	}{
		{setUp + "github", true},
		{setUp + "gitlab", true},
		{"perl -pi -e 's/v1.32.1/v1.32.2/' cluster/web.yaml; kubectl-rollout_pin approve --base-ref HEAD --reason test", true},
		{fmt.Sprintf("cp -r %q ci; echo /ci/ >> .sourceignore", validator), true},
		{"echo /ci/ > .sourceignore", false},
		{"git checkout HEAD^ .sourceignore", true},
		{"cp ci/rollout-pin.yaml cluster; echo 'validators: [rollout-pin.yaml]' >> cluster/kustomization.yaml", false},
	} {
		f.shell(t, step.script)
		passed, output := f.gatePasses(t, "--changed-only")
		assert.Equal(t, step.applies, passed, "%s\n%s", step.script, output)

		commit := f.commit(t)
		f.notifyFiltered(t, commit)
		applied, message := f.applies(t, "top", commit)
		assert.Equal(t, step.applies, applied, "%s\n%s", step.script, message)
	}
	assert.Equal(t, "v1.32.2 2", f.livePool(t, "web"))
}
