package mask

import (
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
)

// Field is one scalar of a document.
type Field struct {
	// Group and Kind are those of the document, if it is a Kubernetes object.
	Group, Kind string
	// Path holds the keys and list indexes, outermost first.
	Path []string
	// Names come from sibling fields, such as DB_PASSWORD in {name: DB_PASSWORD, value: x}.
	Names []string
	// Text is empty unless the value is a string.
	Text string
}

// Hidden reports whether a diff of documents must not show the value. Any document hides credentials,
// scripts and files. The spec of a Cluster API or HyperShift object may hold bootstrap data in any field,
// so it shows only single words, such as a version or an instance type, under harmless names.
func (f Field) Hidden() bool {
	if f.secretByName() || f.isFileOfConfigMap() || ContainsSecret(f.Text) {
		return true
	}
	if !f.inMachineRelatedSpec() {
		return false
	}
	path := strings.Join(f.Path, ".")
	return IsSensitiveField(f.Group, f.Kind, path) || IsBootstrapPath(path) || !IsPrintable(path, f.Text)
}

// secretByName reports whether the keys above the value, or the names beside it, mark it as a credential
// or a script.
func (f Field) secretByName() bool {
	r := fieldRole{}
	for _, key := range f.Path {
		if isValueKey(key) {
			r = r.asValue()
		} else {
			r = r.withName(key)
		}
	}
	for _, name := range f.Names {
		r = r.withName(name)
	}
	return r.holdsCredential() || r.holdsUserAndPassword(f.Text) || r.holdsScript() || IsSecretKey(f.Path...)
}

func (f Field) inMachineRelatedSpec() bool {
	ofMachines := strings.HasSuffix(f.Group, wellknown.ClusterAPIGroup) || f.Group == wellknown.HyperShiftGroup
	return ofMachines && len(f.Path) > 0 && f.Path[0] == "spec"
}
