// Package check tests `check` and the commands around it: `init` and `snapshot`. The files named workload_*
// test --workload, also that of `explain`.
package check
