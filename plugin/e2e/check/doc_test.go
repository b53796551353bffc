// Package check tests `check` and the commands around it: `init` and `snapshot`.
package check
