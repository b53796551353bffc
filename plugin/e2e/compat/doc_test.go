// Package compat tests the two promises. testdata/interface lists the commands, flags, rule ids and
// JSON fields that must keep working. The folder of each release has the files that its binary wrote.
package compat
