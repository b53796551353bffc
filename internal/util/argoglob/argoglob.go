// Package argoglob matches glob patterns with the library that Argo CD uses.
package argoglob

import (
	"fmt"

	"github.com/gobwas/glob"
)

// Match reports whether text matches the pattern. As in Argo CD, a pattern that does not compile, such
// as "[", matches nothing.
//
// The library compiles some malformed patterns, such as "pool.yaml{", and then panics on certain texts.
// Argo CD gets no answer for those either, so Match returns false and an error.
func Match(pattern, text string) (matches bool, err error) {
	defer func() {
		if recover() != nil {
			err = fmt.Errorf("the pattern %q crashes Argo CD's glob matcher; remove any unclosed or empty braces", pattern)
		}
	}()

	compiled, invalid := glob.Compile(pattern)
	return invalid == nil && compiled.Match(text), nil
}
