package embedded

import (
	"regexp"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// A script or a Terraform file does much besides applying a manifest. So of its other lines, only those count that
// may set a variable of the manifest, directly or through further variables.

var (
	// reference matches $AMI, ${AMI}, $(find_ami), ${{ env.AMI }} and var.ami.
	reference = regexp.MustCompile(`\$\{[^}\n]*|\$\([^)\n]*|\$\w+|\b(?:var|local)\.\w+`)
	// definition matches AMI=, ami:, variable "ami" {, find_ami() and for AMI in. Terraform's for_each sets each.
	definition = regexp.MustCompile(`\b(?:for_)?(\w+)["']?\s*(?:\+?=|:|\{|\(\)| in\b)`)
	// argument matches $1 and the like, which any line may pass.
	argument = regexp.MustCompile(`\$\{?[1-9@*]`)
	// setsAnyName matches the commands that set variables without an assignment.
	setsAnyName = regexp.MustCompile(`^\s*(source|\.|eval) |\bread `)
	word        = regexp.MustCompile(`\w+`)
)

// variables has the lines of a text that belong to no manifest.
type variables struct {
	lines []string
	// definedAt has the indexes of the lines that may set each name.
	definedAt map[string][]int
	// ofAll is the digest of all lines, and ofAnyName that of the lines that may set any name.
	ofAll, ofAnyName string
	digests          map[string]string
}

func newVariables(lines []string) variables {
	v := variables{lines: lines, definedAt: map[string][]int{}, digests: map[string]string{}}
	v.ofAll, v.ofAnyName = manifest.Hash(lines...), manifest.Hash(lists.Filter(lines, setsAnyName.MatchString)...)
	for i, line := range lines {
		if hasNoData(line) {
			continue
		}
		for _, name := range lists.Distinct(lists.Map(definition.FindAllStringSubmatch(line, -1), func(match []string) string { return match[1] })) {
			v.definedAt[name] = append(v.definedAt[name], i)
		}
	}
	return v
}

// digestFor changes with the lines that may set the variables that a text uses.
func (v variables) digestFor(text string) string {
	if argument.MatchString(text) {
		return v.ofAll
	}
	names := word.FindAllString(strings.Join(reference.FindAllString(text, -1), " "), -1)
	definitions := lists.Filter(lists.Map(lists.SortedUnique(names), v.digestOfName), func(digest string) bool { return digest != "" })
	return manifest.Hash(append(definitions, v.ofAnyName)...)
}

// digestOfName is empty for a name that no line sets, such as that of an environment variable.
func (v variables) digestOfName(name string) string {
	if digest, found := v.digests[name]; found || len(v.definedAt[name]) == 0 {
		return digest
	}
	v.digests[name] = "" // A definition may use its own name.
	var parts []string
	for _, i := range v.definedAt[name] {
		if line := v.lines[i]; strings.Contains(line, "<<") || strings.HasSuffix(line, "(") || strings.Count(line, `"`)%2+strings.Count(line, "'")%2 > 0 {
			parts = append(parts, v.ofAll) // The indentation does not show where the value ends.
			continue
		}
		statement := v.statementAt(i)
		parts = append(parts, statement, v.digestFor(statement))
	}
	v.digests[name] = manifest.Hash(parts...)
	return v.digests[name]
}

// statementAt returns a line with the lines that are indented below it, and the items of its YAML list.
func (v variables) statementAt(start int) string {
	depth := func(line string) int { return len(line) - len(strings.TrimLeft(line, " \t")) }
	first, end := v.lines[start], start+1
	for ; end < len(v.lines); end++ {
		line := v.lines[end]
		isItem := strings.HasSuffix(first, ":") && depth(line) == depth(first) && strings.HasPrefix(line[depth(line):], "- ")
		if depth(line) <= depth(first) && !isItem && strings.TrimSpace(line) != "" && !strings.HasSuffix(v.lines[end-1], `\`) {
			break
		}
	}
	return strings.TrimSpace(strings.Join(v.lines[start:end], "\n"))
}
