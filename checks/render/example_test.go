package render_test

import (
	"fmt"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/render"
)

// renderWorker stands for a renderer: its output depends on a secrets bundle.
func renderWorker(token string) []byte {
	return []byte("apiVersion: example.com/v1\nkind: NodeConfig\nmetadata:\n  name: worker\nspec:\n  maxPods: 110\n  token: " + token + "\n")
}

// A renderer pins its version and the fingerprint of its output in a unit test:
// the test fails when the output changes and the two do not move together.
func ExampleVerify() {
	const renderVersion = 7
	cases := []render.Rendered{{Name: "worker", Bundles: [][]byte{renderWorker("one"), renderWorker("two")}}}

	// The error gives the values to pin.
	fmt.Println(render.Verify(render.Pinned{}, renderVersion, cases))

	pinned := render.Pinned{Version: 7, Fingerprint: "sha256:7ea306eaa0aee8687d8f8d417392a0a84b65fb02026b3103755ef91eccc56984"}
	fmt.Println(render.Verify(pinned, renderVersion, cases))
	// Output:
	// version and output changed: pin version 7 and fingerprint sha256:7ea306eaa0aee8687d8f8d417392a0a84b65fb02026b3103755ef91eccc56984
	// <nil>
}
