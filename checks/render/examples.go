package render

import (
	"fmt"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

const (
	zeroFingerprint    = "sha256:0000000000000000000000000000000000000000000000000000000000000000"
	exampleFingerprint = "sha256:879d72ccb80bece72b2ac3e357511dd917887cac2875b7c7f33d48abe31f594b"
	exampleHead        = "apiVersion: example.com/v1\nkind: NodeConfig\nmetadata:\n  name: worker\n"
)

// diffExample returns a rule's example that compares two small renders. The base has "hostname:
// pool-a", and head is that line on the other side.
func diffExample(baseVersion, headVersion, head string) model.Example {
	return model.Example{
		Args:  fmt.Sprintf("render-version diff --base base.yaml --head head.yaml --base-version %s --head-version %s", baseVersion, headVersion),
		Files: "-- base.yaml --\n" + exampleHead + "spec:\n  hostname: pool-a\n-- head.yaml --\n" + exampleHead + "spec:\n  " + head + "\n",
	}
}

// gitopsExample compares two manifests that carry their version themselves.
func gitopsExample(baseVersion, headVersion string) model.Example {
	doc := func(version, hostname string) string {
		annotation := ""
		if version != "" {
			annotation = fmt.Sprintf("  annotations:\n    %s: %q\n", DefaultVersionKey, version)
		}
		return exampleHead + annotation + "spec:\n  hostname: " + hostname + "\n"
	}
	return model.Example{
		Args:  "render-version diff --base base.yaml --head head.yaml",
		Files: "-- base.yaml --\n" + doc(baseVersion, "pool-a") + "-- head.yaml --\n" + doc(headVersion, "pool-b"),
	}
}

// pinExample returns an example that checks two bundles (renders with different secrets) against a pin.
// A pinned version of 0 means no pin.
func pinExample(version, pinned int, fingerprint string) model.Example {
	state := ""
	if pinned != 0 {
		state = fmt.Sprintf("pinned:\n  version: %d\n  fingerprint: %s\n", pinned, fingerprint)
	}
	return model.Example{Args: "render-version check -c renderpin.yaml", Files: pinFile(version, state) + bundle("a", "kind: NodeConfig") + bundle("b", "kind: NodeConfig")}
}

// bundlesExample checks two bundles of which the second has the given kind.
func bundlesExample(second string) model.Example {
	return model.Example{Args: "render-version check -c renderpin.yaml", Files: pinFile(7, "") + bundle("a", "kind: NodeConfig") + bundle("b", second)}
}

// folderExample checks two folders, with further files, against a pin of their manifests.
func folderExample(files string) model.Example {
	example := pinExample(7, 7, exampleFingerprint)
	inFolders := strings.NewReplacer("[a.yaml, b.yaml]", "[a, b]", "-- a.yaml", "-- a/node.yaml", "-- b.yaml", "-- b/node.yaml")
	example.Files = inFolders.Replace(example.Files) + files
	return example
}

func pinFile(version int, pinned string) string {
	return fmt.Sprintf(`-- renderpin.yaml --
apiVersion: %s
kind: %s
metadata:
  name: node-config
spec:
  versionFrom:
    value: %d
  cases:
  - name: worker
    renders: [a.yaml, b.yaml]
%s`, PinAPIVersion, PinKind, version, pinned)
}

func bundle(name, kind string) string {
	return fmt.Sprintf("-- %s.yaml --\napiVersion: example.com/v1\n%s\nmetadata:\n  name: worker\nspec:\n  hostname: worker-1\n  joinToken: secret-of-%s\n", name, kind, name)
}
