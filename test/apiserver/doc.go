// Package apiserver tests defaulting, validation and dry runs against a real API server
// with the CRDs of the Cluster API and HyperShift Go modules. It is a module of its own so
// that the program does not depend on HyperShift.
package apiserver
