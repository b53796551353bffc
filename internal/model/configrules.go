package model

// ConfigRules describes the rules about the syntax of the input. They have no Rule value:
// DuplicateKeyFindings, AmbiguousScalarFindings and Placeholders make their findings.
func ConfigRules() []Meta {
	return []Meta{
		duplicateKeyRule(),
		ambiguousScalarRule(),
		placeholderRule(),
	}
}

// ExampleCluster is a valid Cluster in txtar format, for the examples of rules.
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

// ExampleObject returns a manifest in the namespace default, for the examples of rules. The text of
// rest is appended after the metadata.
func ExampleObject(apiVersion, kind, name, rest string) string {
	return "apiVersion: " + apiVersion + "\nkind: " + kind + "\nmetadata:\n  name: " + name + "\n  namespace: default\n" + rest
}
