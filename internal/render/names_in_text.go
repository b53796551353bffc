package render

import "regexp"

var possibleName = regexp.MustCompile(`\w([\w.-]*\w)?`)

// NamesInText lists the words of a script or embedded document, each of which may be the name of an object.
func NamesInText(text string) []string { return possibleName.FindAllString(text, -1) }
