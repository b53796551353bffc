// Package tree stores YAML and JSON documents compactly, as a flat list of nodes that point into the
// source text. Nodes hold no pointers, so a hundred thousand documents cost little more than their
// text.
//
// Scanner builds a tree directly from the plain YAML that tools print. If it gives up, the caller runs
// the YAML parser, and FromNode converts the result. Such a tree has no source text.
//
// A scanned tree stores no lines and columns, but counts them in its text on demand. Three things
// complicate that text:
//
//	cut         Text that no node needs, such as dropped managedFields, is removed.
//	            A positionShift records the lines and columns that went with it.
//	decoded     A scalar with escapes is no substring of the text, so its value is stored apart.
//	shared map  Equal fieldsV1 blocks are stored once, as a tree that their documents point to.
package tree
