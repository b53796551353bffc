package argoglob

import (
	"regexp"
	"strings"

	"github.com/gobwas/glob"
)

// MatchSince36 is Match for Argo CD 3.6 and later. The library of earlier releases misreads some valid
// patterns: "{*/*.yaml,*.yaml}" does not match pool.yaml, and "pools/*/pool.yaml" matches pools/pool.yaml.
// One program cannot link both versions of that library, so the pattern becomes a regular expression.
func MatchSince36(pattern, text string) bool {
	var expression strings.Builder
	openBraces := 0
	for _, token := range globToken.FindAllString(pattern, -1) {
		switch {
		case token == "*":
			expression.WriteString(".*")
		case token == "?":
			expression.WriteString(".")
		case token == "{":
			openBraces++
			expression.WriteString("(?:")
		case token == "," && openBraces > 0:
			expression.WriteString("|")
		case token == "}" && openBraces > 0:
			openBraces--
			expression.WriteString(")")
		case strings.HasPrefix(token, "["):
			// Both versions read a character class alike. An invalid one, such as [a-z0-9], spoils the whole pattern.
			if _, invalid := glob.Compile(token); invalid != nil {
				return false
			}
			expression.WriteString(classOf(token, text))
		case token == `\`: // Nothing follows the escape character.
			return false
		default:
			expression.WriteString(regexp.QuoteMeta(strings.TrimPrefix(token, `\`)))
		}
	}
	matches, invalid := regexp.MatchString("(?s)^(?:"+expression.String()+")$", text)
	return invalid == nil && matches
}

// globToken matches a character class, an escaped character or any other character.
var globToken = regexp.MustCompile(`(?s)\[(?:\\.|[^\\\]])*\]?|\\.|.`)

// classOf returns a regular expression for those characters of text that a class such as [!a-c] matches.
func classOf(class, text string) string {
	members := []string{matchesNothing}
	for _, character := range text {
		if matches, _ := Match(class, string(character)); matches {
			members = append(members, regexp.QuoteMeta(string(character)))
		}
	}
	return "(?:" + strings.Join(members, "|") + ")"
}

const matchesNothing = `[^\s\S]`
