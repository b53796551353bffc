// Package cli tests what all commands share, and the user stories of testdata/script. The files named
// secrecy_* test that no command prints a secret or gives way to hostile input.
package cli
