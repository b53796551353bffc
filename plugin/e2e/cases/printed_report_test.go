package cases

import (
	"cmp"
	"regexp"
	"strings"
)

// printedReport is a report for people, taken apart by its layout alone.
type printedReport struct {
	body string
	// advice has each text that the layout presents as something to do.
	advice []string
	// counts is the part of the summary that counts findings.
	counts string
	// sections are those of a text report.
	sections []section
}

type sectionKind int

const (
	verdictSection sectionKind = iota
	findingSection
	noteSection
	poolSection
)

// section is the verdict, a finding, a note, or the paragraph about a Cluster or NodePool.
type section struct {
	kind sectionKind
	// title is the rule, the note's id, or the kind of object.
	title string
	// object is the first that the section names, with the part of it, if any.
	object string
	facts  []string
}

var (
	sectionStarts = []*regexp.Regexp{
		verdictSection: regexp.MustCompile(`^(Verdict): `),
		findingSection: regexp.MustCompile(`^(?:error|warning|info)  (\S+)`),
		noteSection:    regexp.MustCompile(`^  ([a-z-]+)  [A-Z]\w+ \S+/`),
		poolSection:    regexp.MustCompile(`^(\w*Cluster|NodePool) \S+/`),
	}
	namedObject = regexp.MustCompile(`[A-Z]\w+ [\w.-]+/[\w.-]+(, \S+)?`)
	notAFact    = regexp.MustCompile(`^ *(fix:|next:|to do:|see:|flow:|->|suppressed:|kubectl |\d+\. )`)
)

func readSections(text string) []section {
	var sections []section
	isOpen := false
	for line := range strings.SplitSeq(text, "\n") {
		isOpen = isOpen && strings.HasPrefix(line, " ")
		for kind, start := range sectionStarts {
			if match := start.FindStringSubmatch(line); match != nil {
				sections = append(sections, section{kind: sectionKind(kind), title: match[1]})
				isOpen = true
			}
		}
		if !isOpen || notAFact.MatchString(line) {
			continue
		}
		current := &sections[len(sections)-1]
		current.object = cmp.Or(current.object, namedObject.FindString(line))
		current.facts = append(current.facts, statement.FindStringSubmatch(line)[1])
	}
	return sections
}

var (
	summaryCounts  = regexp.MustCompile(`[\d,]+ errors?( of \d+ kinds?)?, [\d,]+ warnings?( of \d+ kinds?)?, [\d,]+ infos?`)
	labelledAdvice = regexp.MustCompile(`^(?:  fix:|  next:|    ->|  To be sure,|  If the wait continues,|Next:|\*\*Fix:\*\*) (.*)`)
)

func readText(stdout, stderr string) printedReport {
	report := printedReport{body: stdout, counts: summaryCounts.FindString(stderr), sections: readSections(stdout)}
	isInAdviceSection := false
	for line := range strings.SplitSeq(stdout, "\n") {
		switch labelled := labelledAdvice.FindStringSubmatch(line); {
		case line == "What to do", line == "What else to do", strings.HasPrefix(line, "  what to do instead"):
			isInAdviceSection = true
		case line == "":
			isInAdviceSection = false
		case labelled != nil:
			report.advice = append(report.advice, labelled[1])
		case isInAdviceSection, strings.HasPrefix(line, "    kubectl "):
			report.advice = append(report.advice, strings.TrimSpace(line))
		}
	}
	return report
}

func readMarkdown(text string) printedReport {
	report := printedReport{body: text, counts: summaryCounts.FindString(text)}
	lastColumnIsAdvice := false
	for line := range strings.SplitSeq(text, "\n") {
		cells := strings.Split(strings.TrimSuffix(line, " |"), " | ")
		last := cells[len(cells)-1]
		switch {
		case last == "What to do", last == "Next":
			lastColumnIsAdvice = true
		case line == "":
			lastColumnIsAdvice = false
		case lastColumnIsAdvice:
			report.advice = append(report.advice, strings.Split(last, "<br>")...)
		default:
			for part := range strings.SplitSeq(strings.ReplaceAll(last, "<br><code>", " "), "<br>") {
				if labelled := labelledAdvice.FindStringSubmatch(part); labelled != nil {
					report.advice = append(report.advice, labelled[1])
				}
			}
		}
	}
	return report
}
