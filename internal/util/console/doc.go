// Package console hides how the terminals of Unix and Windows differ.
package console
