// Command consumer calls the three entry points of docs/scripting.md, as a program in another module
// does. It must keep compiling without an edit.
package main

import (
	"context"
	"fmt"
	"os"
	"strings"

	"k8s.io/cli-runtime/pkg/genericiooptions"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/render"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin"
)

func main() {
	args := []string{"rules", "explain", "rollout/not-allowed", "-o", "jsonpath={.severity}"}

	var out strings.Builder
	code := plugin.Main(context.Background(), append([]string{"consumer"}, args...), os.Stdin, &out, os.Stderr)
	fmt.Println("Main:", strings.TrimSpace(out.String()), code)

	out.Reset()
	command := plugin.NewRootCommand("consumer", genericiooptions.IOStreams{In: os.Stdin, Out: &out, ErrOut: os.Stderr})
	command.SetArgs(args)
	err := command.Execute()
	fmt.Println("NewRootCommand:", strings.TrimSpace(out.String()), err)

	pinned := render.Pinned{Version: 7, Fingerprint: "sha256:0deb7afed3ea7c51b7a88a8f1e6a3f1d"}
	rendered := []render.Rendered{{Name: "worker", Bundles: [][]byte{[]byte("maxPods: 110\n")}}}
	fmt.Println("Verify: fails:", render.Verify(pinned, 7, rendered) != nil)
}
