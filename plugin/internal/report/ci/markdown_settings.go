package ci

import (
	"regexp"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Advice is written for somebody who runs check. The author of a pull request cannot pass a flag to the CI job, so a
// comment names the setting instead:
//
//	terminal: leave it out with --ignore templates/cluster.yaml
//	comment:  leave it out with the setting `ignorePaths: ['templates/cluster.yaml']`
//
// Only this program's own phrases are replaced, because a text may also quote the flags of another program.

// flagValue is an argument as package shell prints it. The punctuation after it belongs to the sentence.
const flagValue = `(?:'([^']+)'|([^\s',;]*[^\s',;.]))`

// rewordings are applied in this order.
var rewordings = []struct {
	phrase *regexp.Regexp
	with   string
}{
	// No setting names a local copy, and a CI job has none, so only the alternative remains.
	{regexp.MustCompile(`, or give a local copy with(?: --source (?:'[^']+'|\S+=PATH))+`), ""},
	{regexp.MustCompile(`, or give a local copy with --source$`), ""},
	{regexp.MustCompile(`give a copy of that dependency with --source (?:'[^']+'|\S+), or (run with --fetch)`), "$1"},
	{regexp.MustCompile(`give a local copy with --source, or `), ""},
	{regexp.MustCompile(`with --fetch or --source`), "with --fetch"},
	{regexp.MustCompile(`run with --source, or with --fetch`), "run with --fetch"},
	{regexp.MustCompile(`with --source \S+ or --fetch --fetch-allow`), "with --fetch, and add --fetch-allow"},

	// These name the setting already.
	{regexp.MustCompile(`from --unrelated or (?:from )?the setting unrelated`), "from the setting `unrelated`"},
	{regexp.MustCompile(` or (?:with )?the setting ignorePaths(?:, which applies once it is merged)?`), ""},
	{regexp.MustCompile(`\((\w+) or --(?:max-machines|max-minor-skew|no-rollout)\)`), "(`$1`)"},
	{regexp.MustCompile(`\b(require(?:Approval|Complete)) or --require-\w+`), "`$1`"},
	{regexp.MustCompile(`with --max-machines, or (with the setting maxMachines)`), "$1"},
	{regexp.MustCompile(`pass the CRDs with --crds, or list their files in`), "list the files of the CRDs in"},
	{regexp.MustCompile(`\badd --fetch-allow (\S+) or the setting fetchAllow`), "add $1 to the setting `fetchAllow`"},
	{regexp.MustCompile(`\badd --fetch-allow \S+ to the command, or (first merge )`), "$1"},
	{regexp.MustCompile(` or pass --crds\b`), ""},
	{regexp.MustCompile(`(takes effect after the merge\.) Until then, use --[a-z-]+\.`), "$1 If this change needs it, merge it first, in a pull request of its own."},

	{regexp.MustCompile(`\brun with --fetch($|[^\w-])`), "add the setting `fetch: true`$1"},
	{regexp.MustCompile(`\bwith --fetch($|[^\w-])`), "with the setting `fetch: true`$1"},
	{regexp.MustCompile(`so that --fetch knows the URL`), "so that the URL is known"},
	{regexp.MustCompile(`\badd --fetch-allow ` + flagValue), "add the setting `fetchAllow: ['$1$2']`"},
	{regexp.MustCompile(`\bwith --fetch-allow\b`), "with the setting `fetchAllow`"},
	{regexp.MustCompile(`\b(by|matches) --ignore or --unrelated\b`), "$1 `ignorePaths` or `unrelated`"},
	{regexp.MustCompile(`\b(with|use) --unrelated\b`), "$1 the setting `unrelated`"},
	{regexp.MustCompile(`--unrelated has no effect`), "the setting `unrelated` has no effect"},
	{regexp.MustCompile(`\b(with|matches) --ignore($|[,;.]| if | or )`), "$1 the setting `ignorePaths`$2"},
	{regexp.MustCompile(`\b(leave [^,;]+ with) --ignore ` + flagValue), "$1 the setting `ignorePaths: ['$2$3']`"},
	{regexp.MustCompile(`\bgive --set NAME=VALUE`), "add the setting `set: {NAME: VALUE}`"},
	{regexp.MustCompile(`with --set NAME=VALUE or --set-from FILE`), "with the setting `set: {NAME: VALUE}` or `setFrom: [FILE]`"},
	{regexp.MustCompile(`\bfrom --set (or|and) --set-from\b`), "from the settings `set` $1 `setFrom`"},
	{regexp.MustCompile(`\bpass ([^,;]+) with --(lookup|crds)\b`), "commit $1 for the setting `$2`"},
	{regexp.MustCompile(`\bpass --profile ([a-z-]+)`), "add the setting `profile: $1`"},
	{regexp.MustCompile(`--profile released assumes`), "`profile: released` assumes"},
	{regexp.MustCompile(`\bpass --feature-gates (\w+)=true or =false`), "add the setting `featureGates: {$1: true}` or `false`"},
	{regexp.MustCompile(`\bcorrect --feature-gates\b`), "correct the setting `featureGates`"},
	{regexp.MustCompile(`\buse --fail-on warning\b`), "add the setting `failOn: warning`"},
}

var (
	// variablesAdvice is model.SetVariablesAdvice, which has one flag for each variable.
	variablesAdvice = regexp.MustCompile(`\bgive ((?:--set \S+ ?)+), or pass a file of values with --set-from FILE`)
	variableFlag    = regexp.MustCompile(`--set '?([^\s=]+)=`)
	// unrelatedAdvice ends render.AdviseOnSources, which has one flag for each source.
	unrelatedAdvice = regexp.MustCompile(`from the gate with(?: --unrelated ` + flagValue + `)+`)
	unrelatedFlag   = regexp.MustCompile(`--unrelated ` + flagValue)
)

// WithSettings rewords the flags in a text of this program as settings.
func WithSettings(text string) string {
	if !strings.Contains(text, "--") {
		return text
	}
	text = variablesAdvice.ReplaceAllStringFunc(text, func(advice string) string {
		values := lists.Map(variableFlag.FindAllStringSubmatch(advice, -1), func(flag []string) string { return flag[1] + ": VALUE" })
		return "add the setting `set: {" + strings.Join(values, ", ") + "}`, or list a file of values in the setting `setFrom`"
	})
	text = unrelatedAdvice.ReplaceAllStringFunc(text, func(advice string) string {
		names := lists.Map(unrelatedFlag.FindAllStringSubmatch(advice, -1), func(flag []string) string { return "'" + flag[1] + flag[2] + "'" })
		return "from the gate with the setting `unrelated: [" + strings.Join(names, ", ") + "]`"
	})
	for _, r := range rewordings {
		text = r.phrase.ReplaceAllString(text, r.with)
	}
	return text
}

var (
	advisedSetting = regexp.MustCompile("(?:with|add|use|for|from|to) the setting `|`releases: ")
	// flagWithoutSetting matches the flags that supply input from outside the repository.
	flagWithoutSetting = regexp.MustCompile(`--(?:source|base|filename|values|kube-version|api-versions|workload|prune)\b`)
	quotedCommand      = regexp.MustCompile("`[^`]*`")
)

// howToFollow says how the author of a pull request can follow the advice that a comment has given so far. It
// speaks of a flag only if a step of "Next" has it.
func howToFollow(comment string, steps []string) string {
	var sentences []string
	if advisedSetting.MatchString(comment) {
		sentences = append(sentences, "Settings belong in `.rollout-pin.yaml`. Merge a new one first, in a pull request of its own.")
	}
	if flag := flagWithoutSetting.FindString(quotedCommand.ReplaceAllString(strings.Join(steps, ""), "")); flag != "" {
		sentences = append(sentences, "`"+flag+"` has no setting, so run `check` with it yourself, or have it added to the CI job.")
	}
	return strings.Join(sentences, " ")
}
