// Package oracle holds the rules of `check` to Cluster API's own code, mostly on random
// changes. Every failure prints the seed of its change:
//
//	go test . -run Webhook -seed 4711 -changes 1
package oracle
