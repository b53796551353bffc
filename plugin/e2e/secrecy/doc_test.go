// Package secrecy tests that no command prints a secret or gives way to hostile input.
package secrecy
