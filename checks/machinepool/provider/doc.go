// Package provider is the table of what is known about resource types: which
// arguments replace a resource, which attributes change with an update, how a
// group of machines rolls, where its size, its user data and its tags are.
//
// The table is data (one file per provider, in internal/table/data), because schema dumps do not say
// which arguments replace a resource. Each row names the version and the file of
// the provider's own source that it was read in. What a cloud does by itself is
// in no provider's source: such rows and effects are marked `unverified: true`,
// and nothing that rests on them is ever an error.
//
// A provider that is newer than the rows is judged by them; what is known to
// differ between major versions has bounds (since, until).
//
// This package is kept for compatibility. New programs should use package plugin.
package provider
