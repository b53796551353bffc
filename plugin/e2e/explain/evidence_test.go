package explain

import (
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/yaml"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/casetest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/sweep"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/fixture"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/program"
)

type object = *unstructured.Unstructured

// dump is the one input file of a case, with the time at which the case reads it.
type dump struct{ name, file, now string }

func dumps(t *testing.T) []dump {
	t.Helper()
	dated := func(c casetest.Case) bool {
		return c.Command() == "explain" && c.Has("input.yaml") && slices.Contains(c.Runs[0].Args, "--now")
	}

	var all []dump
	for _, c := range casetest.Select(t, 200, dated) {
		args := c.Runs[0].Args
		all = append(all, dump{c.Name, c.Files("input.yaml")[0], args[slices.Index(args, "--now")+1]})
	}
	return all
}

// objects takes lists apart. It is nil for a dump that is damaged on purpose.
func (d dump) objects(t *testing.T) []object {
	t.Helper()
	decoder := yaml.NewYAMLOrJSONDecoder(strings.NewReader(fixture.Read(t, d.file)), 4096)

	var objects []object
	for {
		var fields map[string]any
		if err := decoder.Decode(&fields); errors.Is(err, io.EOF) {
			return objects
		} else if err != nil {
			return nil
		}

		items, isList := fields["items"].([]any)
		if !isList {
			items = []any{fields}
		}
		for _, item := range items {
			if fields, ok := item.(map[string]any); ok && fields["kind"] != nil {
				objects = append(objects, &unstructured.Unstructured{Object: fields})
			}
		}
	}
}

// withFailure gives an object a condition, a failure message or an Event, by turns.
func withFailure(o object, turn int, text, now string) []object {
	if turn%3 == 0 {
		event := map[string]any{
			"apiVersion": "v1", "kind": "Event", "metadata": map[string]any{"name": "injected", "namespace": o.GetNamespace()},
			"involvedObject": map[string]any{"kind": o.GetKind(), "name": o.GetName(), "namespace": o.GetNamespace()},
			"type":           "Warning", "reason": "Injected", "message": text, "lastTimestamp": now,
		}
		return []object{o, {Object: event}}
	}

	status := map[string]any{}
	if own, ok := o.Object["status"].(map[string]any); ok {
		status = maps.Clone(own)
	}
	if turn%3 == 1 {
		status["failureMessage"] = text
	} else {
		own, _ := status["conditions"].([]any)
		condition := map[string]any{"type": "Injected", "status": "False", "reason": "Broken", "message": text, "lastTransitionTime": now}
		status["conditions"] = append(slices.Clone(own), condition)
	}

	failing := maps.Clone(o.Object)
	failing["status"] = status
	return []object{{Object: failing}}
}

func documents(t *testing.T, objects []object) string {
	t.Helper()
	var texts []string
	for _, o := range objects {
		text, err := json.Marshal(o.Object)
		require.NoError(t, err)
		texts = append(texts, string(text))
	}
	return "---\n" + strings.Join(texts, "\n---\n")
}

func (d dump) explain(t *testing.T, objects []object) program.Result {
	t.Helper()
	return program.RunWithInput(t, documents(t, objects), "explain", "-f", "-", "--now", d.now, "-o", "wide", "--fail-on", "never")
}

func TestNoFailureIsDropped(t *testing.T) {
	for _, d := range dumps(t) {
		n := len(d.name) // The form of a fault must not depend on the other cases.
		t.Run(d.name, func(t *testing.T) {
			sweep.SkipUnlessIncluded(t)
			objects := d.objects(t)
			if objects == nil || d.explain(t, objects).Code != program.ExitOK {
				t.Skip("the dump is refused")
			}

			for i, o := range objects {
				// No pool has these.
				if o.GetKind() == "Event" || o.GetKind() == "ReplicaSet" || o.GroupVersionKind().Group == "karpenter.sh" {
					continue
				}

				// A CRD belongs to no pool either, and reports its faults in its status.
				if o.GetKind() == "CustomResourceDefinition" && (n+i)%3 == 0 {
					continue
				}

				text := fmt.Sprintf("object %d has a fault of its own", i)
				failing := withFailure(o, n+i, text, d.now)
				got := d.explain(t, slices.Concat(objects[:i], failing, objects[i+1:]))
				assert.True(t, strings.Contains(got.Stdout, text), "%s %s %s in form %d", o.GetAPIVersion(), o.GetKind(), o.GetName(), (n+i)%3)
			}
		})
	}
}

func TestHealthyPoolCountsWhatDoesNotLead(t *testing.T) {
	args := []string{"explain", "md/cedar-work", "-f", casetest.Dir(t, "open-condition-unsaid-a") + "/input.yaml", "--now", "2026-12-14T12:00:00Z"}
	assert.Regexp(t, `(?s)Healthy.* \d+ other abnormal conditions or Events`, program.Run(t, args...).Stdout)
	assert.Contains(t, program.Run(t, append(args, "-o", "wide")...).Stdout, "Cluster cedar: ControlPlaneReady is Unknown")
}

func TestMachinesThatFailTogetherAreNoLoop(t *testing.T) {
	together := strings.NewReplacer("T11:41:", "T11:52:", "T11:30:", "T11:52:", "T11:19:", "T11:51:", "T11:08:", "T11:51:")
	_, output := program.Explain(t, together.Replace(incident(t, "remediations-in-events-a")), "--now", "2026-12-14T12:00:00Z")
	assert.Contains(t, output, "hazel-work  Progressing")
}
