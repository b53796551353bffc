// Package explain tests `explain`, on files and on fake clusters.
package explain
