// Package planned reads Terraform plans to determine what a change does to a pool: which resources are
// replaced, and which are updated in place. Given two plans that differ only in the join token (part of
// the bootstrap data, and renewed regularly), it reports whether a new token rolls the pool.
//
// Plans hold secrets. Values are compared, but never stored or printed. Not even the attribute names
// inside a sensitive value are reported.
package planned
