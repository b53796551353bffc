// Package fn tests the KRM function, alone and in kustomize.
package fn
