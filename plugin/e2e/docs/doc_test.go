// Package docs tests that the manual and the rule pages show what the program does.
package docs
