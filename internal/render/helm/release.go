package helm

import (
	"helm.sh/helm/v4/pkg/chart/common"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/partial"
)

// Release is what a chart is rendered with. Render does not modify it.
type Release struct {
	// Name and Namespace default to those of `helm template`.
	Name, Namespace string
	Values          map[string]any

	// The next four fields describe values that are not known here. Take a HelmRelease with
	//
	//	valuesFrom: [{kind: Secret, name: a}]   # not in the repository
	//	values: {size: large, zone: "${ZONE}"}
	//
	// The Secret may set any value, except those that are merged after it.

	// Overrides is nil if every source of values can be read. Otherwise it holds the values that take
	// precedence over the unreadable one: here size and zone.
	Overrides map[string]any
	// HiddenKeys are the paths of the values that the unreadable source sets. Nil means any.
	HiddenKeys [][]string
	// Assumed are the paths of single values whose real content may differ: here zone.
	Assumed [][]string
	// Decrypted is true if SOPS ciphertext, or a HiddenValue, in Values stands for an unknown value.
	// Otherwise it is ordinary text.
	Decrypted bool

	// Defaults replaces the chart's values.yaml unless it is nil.
	Defaults map[string]any
	// Version overrides the chart's version.
	Version string
	// KubeVersion is checked against the chart's constraint only if it is given.
	KubeVersion string
	// UnknownKubeVersion is true if the cluster may have another version.
	UnknownKubeVersion bool
	// APIVersions adds to Helm's built-in list.
	APIVersions []string
	// OnlyListedAPIs is true if APIVersions replaces that list, as it does when Helm asks a cluster.
	OnlyListedAPIs bool
	// OtherAPIs says whether the cluster serves the APIs that are neither listed nor accepted by Serves.
	OtherAPIs Availability
	Serves    func(apiVersion string) bool
	// Lookup answers `lookup`. Without it every call finds nothing, as in Argo CD.
	Lookup func(partial.Call) partial.Answer

	IncludeCRDs, SkipSchema bool
	// Helm3 gives the output of Helm 3; see helm3.go.
	Helm3 bool
	// Upgrade sets .Release.IsUpgrade and makes .Release.Revision unknown.
	Upgrade bool
	// TextOnly is for a caller that reads only Manifest.Text. It saves the run with other random values,
	// and a run of the engine that would only call Lookup.
	TextOnly bool
	// Sensitive lists values that no error may contain.
	Sensitive []string
}

// Availability says whether a cluster serves an API.
type Availability int

// The degrees of availability. With the probable ones, output that tests for the API counts as uncertain.
const (
	NotServed Availability = iota
	ProbablyNotServed
	ProbablyServed
)

// Output is a rendered release.
type Output struct {
	// Manifests are in a fixed order. They include hooks, but not NOTES.txt.
	Manifests []Manifest
	// Empty lists the templates, other than partials, that have no output. Those of
	// disabled subcharts are among them.
	Empty []string
	// Credentials are the values whose names say that they are secret.
	Credentials []string
	// Unanswered are the calls of `lookup` that the causes in Documents refer to.
	Unanswered []partial.Call
	// Undetermined, if set, says why it is not known what depends on the unknown inputs.
	Undetermined string
	// Failures are those of the runs after the first.
	Failures ExtraRunFailures
	// MayDifferInHelm3 is false if Release.Helm3 is certain to change no object.
	MayDifferInHelm3 bool
}

// ExtraRunFailures say why a further run of a release's templates is incomplete. Each is empty if it is not.
// Render sets the first, and a caller that renders again sets the others.
type ExtraRunFailures struct {
	// WithOtherRandomValues names the limit because of which manifests are Uncertain.
	WithOtherRandomValues string
	// WithAllAPIs names the limit that ended the run for a cluster that serves every API.
	WithAllAPIs string
	// WithVersionSuffix says why the evaluator gave up once the chart's version had Flux's suffix.
	WithVersionSuffix string
}

// Manifest is the output of one template: any number of YAML documents.
type Manifest struct {
	// Template is the file's path in the file system. An archive's files have the paths
	// that they would have if it were unpacked.
	Template string
	// Text is deterministic. It is empty if only other inputs give output.
	Text []byte
	// RandomVariant is the text with other random values, another time and another revision.
	// It is nil if that changes nothing, and empty but not nil if that removes the output.
	// Fields that differ from Text are unknown.
	RandomVariant []byte
	// Uncertain is set if the template uses such values, and the variant did not render.
	Uncertain bool
	// Documents is nil unless the output depends on hidden values, on a `lookup` without an answer or
	// on unknown capabilities. Text then has stand-ins: concrete values in place of the unknown ones.
	Documents []partial.Document
}

// DefaultKubeVersion is the Kubernetes version of a Release that gives none.
func DefaultKubeVersion() string { return common.DefaultCapabilities.KubeVersion.Version }
