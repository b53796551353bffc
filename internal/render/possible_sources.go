package render

import (
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// PossibleSource is a folder or chart that the ungenerated Applications of an ApplicationSet may apply.
// A chart with the values file sites/{{name}}.yaml is one source for each file in sites.
type PossibleSource struct {
	// Application has placeholders for the parameters of the generator.
	Application *Object
	// Key is the same in two revisions if the same Applications apply the source to the same clusters.
	Key string
	// DefaultKey is the key of the same source for a cluster that has no values file of its own.
	DefaultKey string
	// Selection covers whatever else may decide which clusters get the source, such as a generator's values.
	Selection string
	// Digest changes with the key, the selection and every input. It is not stored, nor are the fields above.
	Digest string
	// Clusters is DefaultKey without the fields of a generator that select no cluster. Approvals store it.
	Clusters string
	// Render builds the source when it is first called.
	Render func() SourceOutput
}

// SourceOutput is what a PossibleSource gives with placeholders for the unknown parameters.
type SourceOutput struct {
	Objects []SourceObject
	// PoolNamespaces are the namespaces of its pools.
	PoolNamespaces []NamespacePattern
	// IsBuilt is false if objects are missing, as for a chart that was not downloaded.
	IsBuilt bool
	// IsExact is true if no unknown parameter can add or remove an object.
	IsExact bool
}

// SourceObject is an object of a PossibleSource.
type SourceObject struct {
	*Object
	// NameGlob and NamespaceGlob have a * for each placeholder. The namespace defaults to the destination.
	NameGlob, NamespaceGlob string
}

// SetPossibleSources tells the gap of an ApplicationSet how to list its sources.
func SetPossibleSources(gap *Gap, list func() []PossibleSource) { gap.possibleSources = list }

// PossibleSources returns nil unless the gap is of an ApplicationSet whose sources can be listed.
func PossibleSources(gap Gap) []PossibleSource {
	if gap.possibleSources == nil {
		return nil
	}
	return gap.possibleSources()
}

// PossibleObjects renders the sources of a gap.
func PossibleObjects(gap Gap) []SourceObject {
	return lists.FlatMap(PossibleSources(gap), func(s PossibleSource) []SourceObject { return s.Render().Objects })
}
