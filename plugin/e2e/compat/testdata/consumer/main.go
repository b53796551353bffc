// Command consumer uses the results of source.Options.Pipeline as a program in another module can:
// without naming any of their types, which are internal. It must keep compiling without an edit.
package main

import (
	"context"
	"fmt"
	"log"
	"os"

	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source"
)

func main() {
	variables := source.NewVariables()
	must(variables.Set("SIZE=large"))
	options, input := source.Options{
		Filenames: []string{"release.yaml"},
		Namespace: "fleet",
		Ignore:    []string{"*.bak"},
		Follow:    true,
		Variables: variables,
	}.Pipeline()

	fmt.Println("input:", input.Filenames, input.Context, input.Recursive, input.Variables["SIZE"], input.Secret("SIZE", "large"))
	fmt.Println("ignored:", input.Ignored("old.bak"), input.Ignored("release.yaml"))
	must(input.Check("release.yaml"))

	streamed, err := input.Stream(context.Background())
	must(err)
	fmt.Println("streamed:", streamed.Sources[0].Name, len(streamed.Objects.Every()), streamed.Unrendered)

	text, err := os.ReadFile("release.yaml")
	must(err)
	file := options.Parse("release.yaml", text, 1)
	release := file.Objects[0]
	fmt.Println("parsed:", release.Kind, release.Name, file.Err == nil, file.Stats.Documents)

	entry := newElement(input.Releases)
	entry.Chart, entry.Values = "pool", []string{"east.yaml"}
	moved := entry.WithPaths(func(name string) string { return "charts/" + name })
	fmt.Println("release:", moved.Files(), moved.Is(entry))

	options.Unrelated = []string{"cilium*"}
	options.Conceal = func(name, _ string) { fmt.Println("concealed:", name) }
	allocate(&options.Remote).Cluster.Given.KubeVersion = "v1.34.0"
	allocate(&options.Summaries).Setup = "consumer"

	renderer := options.Renderer()
	fmt.Println("renderer:", renderer.Namespace, renderer.Remote.Cluster.Given.KubeVersion, renderer.Summaries.Setup)
	fmt.Println("unrelated:", renderer.IsUnrelated("cilium-crds"), renderer.IsUnrelated("pool"))
	renderer.ConcealValue("TOKEN", "value")
	renderer.ForgetBuilds()

	// These five can be named, but a working call needs arguments that this module cannot obtain.
	kind := renderer.Planner.Kind(release.GroupKind())
	fmt.Println("planner:", kind.Plan != nil, kind.Paths != nil, kind.Supplement != nil)
	_, _ = renderer.Graph, renderer.Planner.Layout
}

func newElement[T any]([]T) (zero T) { return zero }

func allocate[T any](field **T) *T {
	*field = new(T)
	return *field
}

func must(err error) {
	if err != nil {
		log.Fatal(err)
	}
}
