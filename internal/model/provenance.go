package model

import (
	"cmp"
	"slices"
)

// This file decides whether an object is a manifest or shows the state of a cluster. A status alone
// does not tell them apart:
//
//   - `hypershift create cluster --render` writes `status: {replicas: 0}` on every NodePool.
//   - A file that was saved with `kubectl get` and committed keeps its status for years, because an
//     API server ignores the status of what is applied.
//
// So commands pass their input through AsManifest or WithoutEmptyStatus, and rules may believe any
// status that remains.

// Provenance says what an object shows about a cluster.
type Provenance int

const (
	// Manifest is a desired state, which shows nothing about a cluster.
	Manifest Provenance = iota
	// Abridged is an object with a status but no resourceVersion, as in a dump that was written or
	// shortened by hand. Its status counts, but it may lack other fields that the cluster has.
	Abridged
	// Stored is an object as an API server returned it.
	Stored
)

// Provenance classifies an object.
func (o *Object) Provenance() Provenance {
	switch {
	case o.Find("metadata", "resourceVersion").Text() != "":
		return Stored
	case o.Find("status").Exists():
		return Abridged
	}
	return Manifest
}

// serverMetadata are the fields of the metadata that only an API server sets.
var serverMetadata = []string{
	"uid", "resourceVersion", "generation", "creationTimestamp", "deletionTimestamp", "deletionGracePeriodSeconds", "managedFields", "selfLink",
}

// AsManifest returns the object without its status and the metadata that a server adds. It is for input
// that is known to be a desired state, such as a git revision.
func (o *Object) AsManifest() *Object {
	var drop []Value
	if status := o.Find("status"); status.Present() {
		drop = append(drop, status)
	}
	for key, field := range o.Find("metadata").Fields() {
		if slices.Contains(serverMetadata, key) {
			drop = append(drop, field)
		}
	}
	return withoutFields(o, drop...)
}

// WithoutEmptyStatus returns the object without a status that has only zero values, as Go programs write
// it. It is for files that may hold manifests or a dump. A real pool without machines has such a status
// too, and keeps it, because it also has a resourceVersion or a creation time.
func (o *Object) WithoutEmptyStatus() *Object {
	if o.Provenance() != Abridged || o.Find("metadata", "creationTimestamp").Exists() {
		return o
	}
	if status := o.Find("status"); hasOnlyZeroValues(status) {
		return withoutFields(o, status)
	}
	return o
}

func hasOnlyZeroValues(v Value) bool {
	return !v.Any(func(_ string, field Value) bool {
		return field.IsScalar() && !slices.Contains([]string{"", "0", "0.0", "false"}, field.Text())
	})
}

func withoutFields(o *Object, fields ...Value) *Object {
	if len(fields) == 0 || o.Repeated() { // Rules skip an object with duplicate keys.
		return o
	}
	out := *o
	out.Value = o.Trim(fields, nil, nil)
	out.asRead = o.AsRead()
	return &out
}

// AsRead returns the object as it was before AsManifest or WithoutEmptyStatus, or o itself if they
// dropped nothing. It is for hashes that users have stored, and for checks that read committed dumps.
func (o *Object) AsRead() *Object {
	return cmp.Or(o.asRead, o)
}

// IsExport reports whether an object was saved from a cluster, even if it now serves as a manifest.
func (o *Object) IsExport() bool { return o.AsRead().WithoutEmptyStatus().Provenance() != Manifest }
