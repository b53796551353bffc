// Package cli tests what all commands share, and the user stories of testdata/script.
package cli
