package model

import "strings"

// ConfigRules describes the rules about the input as such. Their findings are made
// by DuplicateKeys, AmbiguousScalars and Placeholders rather than by a Rule.
func ConfigRules() []Meta {
	return []Meta{
		duplicateKey(),
		ambiguousScalar(),
		unfilledPlaceholder(),
	}
}

// ExampleCluster is a file that no rule finds fault with, for examples of rules.
const ExampleCluster = `-- cluster.yaml --
apiVersion: cluster.x-k8s.io/v1beta2
kind: Cluster
metadata:
  name: c1
  namespace: default
spec:
  topology:
    classRef:
      name: quick-start
    version: v1.32.1
`

// ExampleObject is a manifest of an object in namespace default, for examples of rules; rest
// follows its metadata.
func ExampleObject(apiVersion, kind, name, rest string) string {
	return "apiVersion: " + apiVersion + "\nkind: " + kind + "\nmetadata:\n  name: " + name + "\n  namespace: default\n" + rest
}

func duplicateKey() Meta {
	return Meta{
		ID: "config/duplicate-key", Severity: Error,
		Title:  "Duplicate mapping key",
		Why:    "YAML forbids duplicate keys, but many parsers accept them: some use the first value, most the last. A second `version:` far below the first is easy to miss in review, and which one applies depends on the client.",
		Fix:    "remove one of the two keys",
		Source: "YAML 1.2.2, section 3.2.1.1; kubectl's strict decoding refuses it too",
		Fails: Example{
			Args: "check -f cluster.yaml --base none",
			Files: ExampleCluster + `    workers: {}
    version: v1.33.0
`,
		},
		Passes: Example{Args: "check -f cluster.yaml --base none", Files: ExampleCluster},
	}
}

func unfilledPlaceholder() Meta {
	return Meta{
		ID: "config/placeholder", Severity: Warning,
		Title:  "Manifests contain unsubstituted variables",
		Why:    "clusterctl, Flux and envsubst substitute variables such as ${KUBERNETES_VERSION} before manifests are applied. Anything that depends on a variable without a value is not evaluated. A default is used if there is one, although the cluster may get another value.",
		Fix:    "give the values with --set NAME=VALUE or --set-from FILE",
		Source: "clusterctl templates; Flux, spec.postBuild of a Kustomization",
		Fails: Example{
			Args:  "check -f cluster.yaml --base none",
			Files: strings.Replace(ExampleCluster, "v1.32.1", "${KUBERNETES_VERSION}", 1),
		},
		Passes: Example{
			Args:  "check -f cluster.yaml --base none --set KUBERNETES_VERSION=v1.32.1",
			Files: strings.Replace(ExampleCluster, "v1.32.1", "${KUBERNETES_VERSION}", 1),
		},
	}
}

func ambiguousScalar() Meta {
	return Meta{
		ID: "config/ambiguous-scalar", Severity: Error,
		Title:  "An unquoted scalar that Kubernetes does not read as a string",
		Why:    "Kubernetes reads YAML 1.1, in which y, no, on, ~ and 1.30 are booleans, null and numbers. Where a string is expected, the object is refused or the value changes: 1.30 becomes 1.3.",
		Fix:    "put the value in quotes",
		Source: "YAML 1.1 types, as sigs.k8s.io/yaml reads them",
		Fails: Example{
			Args: "check -f cluster.yaml --base none",
			Files: `-- cluster.yaml --
apiVersion: cluster.x-k8s.io/v1beta2
kind: Cluster
metadata:
  name: c1
  namespace: default
spec:
  topology:
    classRef:
      name: no
    version: v1.32.1
`,
		},
		Passes: Example{Args: "check -f cluster.yaml --base none", Files: ExampleCluster},
	}
}
