// Package provider holds a table of facts about Terraform resource types: which
// arguments replace a resource, which attributes change with an update, how a
// scaling group rolls its instances (members), and where its size, user data
// (payload) and tags are.
//
// The table has one file per provider, in internal/table/data, because provider
// schemas do not say which arguments force a replacement. Each row names the
// version and source file of the provider in which it was read. Behavior of the
// cloud itself is in no provider's source. Such rows and effects are marked
// `unverified: true`, and never lead to an error.
//
// A provider that is newer than the table is checked against the newest rows.
// Facts that differ between major versions have the bounds since and until.
package provider
