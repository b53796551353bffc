package gitops

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/watch"
	"k8s.io/client-go/dynamic"
	"k8s.io/client-go/util/jsonpath"
)

// traced says, in JSONPath, what tells one race from another.
var traced = map[schema.GroupVersionResource]string{
	{Group: "argoproj.io", Version: "v1alpha1", Resource: "applications"}: "compared={.status.sync.revision}{.status.sync.revisions} " +
		"syncing={.status.operationState.syncResult.revision}{.status.operationState.syncResult.revisions} " +
		"withoutHooks={.status.operationState.operation.sync.resources[*].name} {.status.operationState.phase}: {.status.operationState.message}",
	{Group: "batch", Version: "v1", Resource: "jobs"}:                               "{.metadata.uid} {.status.conditions[*].type}",
	{Group: "cluster.x-k8s.io", Version: "v1beta2", Resource: "machinedeployments"}: "{.spec.template.spec.version} replicas={.spec.replicas}",
}

// traceSyncs prints the history of the operations, Jobs and pools if the test fails.
func traceSyncs(t *testing.T, p *plane) {
	ctx, stop := context.WithCancel(t.Context())
	histories := make(chan []string, len(traced))
	var watching sync.WaitGroup
	t.Cleanup(func() {
		stop()
		watching.Wait()
		close(histories)

		var lines []string
		for history := range histories {
			lines = append(lines, history...)
		}
		if t.Failed() {
			slices.Sort(lines)
			t.Log("history:\n" + strings.Join(lines, "\n"))
		}
	})

	for resource, fields := range traced {
		format := jsonpath.New(resource.Resource).AllowMissingKeys(true)
		require.NoError(t, format.Parse("{.kind}/{.metadata.name} "+fields))
		events, err := dynamic.NewForConfigOrDie(p.cfg).Resource(resource).Watch(ctx, metav1.ListOptions{})
		require.NoError(t, err)
		watching.Go(func() { histories <- historyOf(events, format) })
	}
}

// historyOf has a line, which starts with the time, for each event that changes what the format shows.
func historyOf(events watch.Interface, format *jsonpath.JSONPath) []string {
	var lines []string
	last := ""
	for event := range events.ResultChan() {
		object, isObject := event.Object.(*unstructured.Unstructured)
		if !isObject {
			continue
		}

		var line strings.Builder
		fmt.Fprintf(&line, " %-8s ", event.Type)
		if err := format.Execute(&line, object.Object); err != nil {
			line.WriteString(err.Error())
		}
		if line.String() != last {
			last = line.String()
			lines = append(lines, time.Now().Format("15:04:05.000")+last)
		}
	}
	return lines
}
