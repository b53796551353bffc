package model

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
