// Package explain tests `explain`, on files and on fake clusters. The files named hypershift_* replay
// recordings of HyperShift's controllers against `explain` and `check`.
package explain
