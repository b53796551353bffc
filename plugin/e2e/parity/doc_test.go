// Package parity tests that the plugin answers from a cluster as it does from the same objects in a file.
// Three things must agree for that: what the rules need, what the reader requests, and what the roles grant.
//
// The tests load the cases of testdata/cases into an API server, and run each command under each role that we
// ship or generate for it. `make test` takes a sample that covers every kind, and `make laws` takes all cases.
// differences_test.go lists where the answers differ on purpose.
package parity
