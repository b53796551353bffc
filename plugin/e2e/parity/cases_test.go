package parity

import (
	"bytes"
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/yaml"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/casetest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/sweep"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

type object = unstructured.Unstructured

// trial is a run of a case, with the objects that the cluster holds.
type trial struct {
	name, caseName string
	// flags are those of the run that neither name a base nor shape the report.
	flags []string
	held  []*object
	// input is what `check` gets with --filename. It is empty for `explain`.
	input []*object
	// savedAt is the time of a dump for `explain`.
	savedAt time.Time
}

// regressions are in every sample, because a cluster once gave another answer for them.
var regressions = []string{
	"live-health-check-a", "live-old-template-a", "live-unlisted-clusters-a", "live-unlisted-pools-a",
	"np-older-operator-a", "follow-cannot-join-ignition-storage", "edited-export", "form-generic-control-plane",
	"loop-in-events-a", "class-unreadable-a", "many-machines-a", "hetzner-no-room-a",
}

// sample returns the regressions, and further trials until each kind is held by one.
func sample(all []trial) []trial {
	if sweep.IsWhole() {
		return all
	}
	covered := map[schema.GroupKind]bool{}
	return lists.Filter(shuffled(all), func(tr trial) bool {
		isNeeded := slices.Contains(regressions, tr.caseName)
		for _, o := range tr.held {
			isNeeded = isNeeded || !covered[kindOf(o)]
			covered[kindOf(o)] = true
		}
		return isNeeded
	})
}

// shuffled returns the regressions, and then the other trials in a random order.
func shuffled(all []trial) []trial {
	isRegression := func(tr trial) bool { return slices.Contains(regressions, tr.caseName) }
	others := slices.DeleteFunc(slices.Clone(all), isRegression)
	seed := os.Getenv("ROLLOUT_PIN_SAMPLE")
	return append(lists.Filter(all, isRegression), sweep.Shuffled(seed, others, func(tr trial) string { return tr.name })...)
}

// trialsOf returns the distinct trials that read makes of the runs of a command.
func trialsOf(t *testing.T, command string, read func(casetest.Case, []string) (trial, bool)) []trial {
	var trials []trial
	for _, c := range casetest.Select(t, 500, func(c casetest.Case) bool { return !c.Git }) {
		seen := map[string]bool{}
		for _, run := range c.Runs {
			if len(run.Args) == 0 || run.Args[0] != command || run.Stdin != "" {
				continue
			}
			inputs := strings.Join(flagsOf(run.Args, "-f", "--base", "--now"), " ")
			if seen[inputs] {
				continue
			}
			seen[inputs] = true
			if tr, ok := read(c, run.Args); ok && canBeHeld(tr.held) {
				tr.name, tr.caseName = fmt.Sprintf("%s:%d", c.Name, len(seen)), c.Name
				trials = append(trials, tr)
			}
		}
	}
	return trials
}

// flagsOf returns the named flags of a command line, each with its value.
func flagsOf(args []string, names ...string) []string {
	var flags []string
	for i := 1; i < len(args); i++ {
		if slices.Contains(names, args[i-1]) {
			flags = append(flags, args[i-1], args[i])
		}
	}
	return flags
}

func valuesOf(args []string, flag string) []string {
	return slices.DeleteFunc(flagsOf(args, flag), func(word string) bool { return word == flag })
}

var errNotPlain = errors.New("the files must be rendered")

// readObjects reads files and folders of a case. It fails on input that is malformed, or that must be rendered.
func readObjects(c casetest.Case, paths []string, defaultNamespace string) ([]*object, error) {
	var objects []*object
	for _, path := range paths {
		err := filepath.WalkDir(filepath.Join(c.Dir, path), func(name string, entry fs.DirEntry, err error) error {
			switch {
			case err != nil:
				return err
			case slices.Contains([]string{"kustomization.yaml", "kustomization.yml", "Chart.yaml"}, entry.Name()):
				return errNotPlain
			case entry.Name() == "case.json", !slices.Contains([]string{".yaml", ".yml", ".json"}, filepath.Ext(name)):
				return nil
			}
			text, err := os.ReadFile(name)
			if err != nil {
				return err
			}
			found, err := parseObjects(text)
			objects = append(objects, found...)
			return err
		})
		if err != nil {
			return nil, err
		}
	}

	objects = lists.Filter(objects, func(o *object) bool { return isStored(kindOf(o)) })
	for _, o := range objects {
		o.SetNamespace(cmp.Or(o.GetNamespace(), defaultNamespace))
		if isClusterScoped(o.GetKind()) {
			o.SetNamespace("")
		}
	}
	return objects, nil
}

func parseObjects(text []byte) ([]*object, error) {
	var objects []*object
	for decoder := yaml.NewYAMLOrJSONDecoder(bytes.NewReader(text), 4096); ; {
		var document json.RawMessage
		if err := decoder.Decode(&document); errors.Is(err, io.EOF) {
			return objects, nil
		} else if err != nil {
			return nil, err
		}
		if len(document) == 0 || string(document) == "null" {
			continue
		}

		decoded, _, err := unstructured.UnstructuredJSONScheme.Decode(document, nil, nil)
		switch decoded := decoded.(type) {
		case *unstructured.UnstructuredList:
			for i := range decoded.Items {
				objects = append(objects, &decoded.Items[i])
			}
		case *object:
			objects = append(objects, decoded)
		}
		if err != nil {
			return nil, err
		}
	}
}

func kindOf(o *object) schema.GroupKind { return o.GroupVersionKind().GroupKind() }

func nameOf(o *object) string {
	return kindOf(o).String() + "/" + o.GetNamespace() + "/" + o.GetName()
}

// builtInKinds are the only kinds of Kubernetes itself that the servers hold.
var builtInKinds = []schema.GroupVersionKind{
	{Version: "v1", Kind: "ConfigMap"},
	{Version: "v1", Kind: "Event"},
	{Version: "v1", Kind: "Namespace"},
	{Version: "v1", Kind: "Node"},
	{Version: "v1", Kind: "Secret"},
	{Group: "apps", Version: "v1", Kind: "Deployment"},
}

func isBuiltIn(kind schema.GroupKind) bool {
	return slices.Contains(builtInKinds, kind.WithVersion("v1"))
}

func isStored(kind schema.GroupKind) bool {
	return isBuiltIn(kind) || strings.Contains(kind.Group, ".") && !strings.HasSuffix(kind.Group, ".k8s.io")
}

var isClusterScoped = regexp.MustCompile(`^(Namespace|Node|Project|ExtensionConfig|GlobalInClusterIPPool|Management|ManagedCluster|` +
	`ClusterImageSet|(AWS|VSphere)Cluster\w*Identity)$`).MatchString

var isValidName = regexp.MustCompile(`^[a-z0-9][-a-z0-9.]*$`).MatchString

// canBeHeld reports whether a server that converts nothing can hold the objects.
func canBeHeld(objects []*object) bool {
	names, versions := map[string]bool{}, map[schema.GroupKind]string{}
	for _, o := range objects {
		version := cmp.Or(versions[kindOf(o)], o.GetAPIVersion())
		if names[nameOf(o)] || version != o.GetAPIVersion() || !isValidName(o.GetName()+o.GetNamespace()) || o.GetName() == "" {
			return false
		}
		names[nameOf(o)], versions[kindOf(o)] = true, version
	}
	return len(objects) > 0
}

// servedKinds returns the kinds of the objects, and those that every management cluster of the tests has.
// Each has the first version in which it appears.
func servedKinds(objects []*object) []schema.GroupVersionKind {
	all := slices.Concat(builtInKinds, lists.Map(objects, (*object).GroupVersionKind))
	for _, kind := range []string{"Cluster", "ClusterClass", "MachineDeployment", "MachinePool", "MachineSet", "Machine", "MachineHealthCheck"} {
		all = append(all, schema.GroupVersionKind{Group: "cluster.x-k8s.io", Version: "v1beta2", Kind: kind})
	}
	all = append(all, schema.GroupVersionKind{Group: "controlplane.cluster.x-k8s.io", Version: "v1beta2", Kind: "KubeadmControlPlane"})
	for _, kind := range []string{"NodePool", "HostedCluster", "HostedControlPlane"} {
		all = append(all, schema.GroupVersionKind{Group: "hypershift.openshift.io", Version: "v1beta1", Kind: kind})
	}
	return lists.Map(lists.GroupBy(all, schema.GroupVersionKind.GroupKind), func(versions []schema.GroupVersionKind) schema.GroupVersionKind {
		return versions[0]
	})
}
