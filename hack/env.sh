# Sourced by the scripts here; the Makefile sets the same. The build cache is keyed by
# these settings, so with one set every module and clone shares its compiled packages.
# go test does not run vet, because the linter does. The linker drops debug information,
# so the compiler need not write it.
export CGO_ENABLED=0 GOFLAGS="-buildvcs=false -trimpath -vet=off -ldflags=-s -gcflags=all=-dwarf=false"
# The compiler and the linter spend a fifth of their time on garbage at the default of 100.
export GOGC=${GOGC:-400}
