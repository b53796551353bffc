package install

import (
	"regexp"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// addInstallFlags records the flags in the text of a `hypershift install` command as settings. Two flags
// become environment variables of the operator's Deployment, and are recorded under those names:
//
//	--additional-operator-env-vars A=1,B=2  A: 1, and B: 2
//	--tech-preview-no-upgrade               HYPERSHIFT_FEATURESET: TechPreviewNoUpgrade
//
// arguments are the YAML values from which the text was made. They give the settings their positions.
func (in *Installation) addInstallFlags(text string, arguments []model.Value) {
	values := installValues(flagsIn(text))
	values.splitVariablesFlag()
	values.addMissedVariables(text, in.mayAffectNodes)
	values.translateTechPreviewFlag()

	for name, given := range values {
		setting := Setting{Text: strings.Join(given, " "), At: argumentWith(name, arguments)}
		if len(slices.Compact(given)) > 1 { // The values contradict each other.
			setting.Value = markUnresolved(setting.Text) // Only running the script would show which counts.
		} else {
			setting.Value = in.comparableValue(name, setting.Text)
		}
		in.Settings[name] = setting
	}
}

const (
	imageFlag       = "--hypershift-image"
	variablesFlag   = "--additional-operator-env-vars"
	techPreviewFlag = "--tech-preview-no-upgrade"
)

// FeatureSet is the variable that chooses the feature gates of the HyperShift operator.
const FeatureSet = "HYPERSHIFT_FEATURESET"

var (
	// laterVariable matches ",B=2" in "A=1,B=2".
	laterVariable = regexp.MustCompile(`,\s*(\w+)=(` + valueWord + `)`)
	falseValues   = []string{"false", "False", "FALSE", "f", "F", "0"}
)

// installValues has all values that a script gives to each flag or variable, in any of its branches.
type installValues map[string][]string

func (v installValues) splitVariablesFlag() {
	for _, pairs := range v[variablesFlag] {
		for pair := range strings.SplitSeq(pairs, ",") {
			name, value, _ := strings.Cut(strings.TrimSpace(pair), "=")
			v[name] = append(v[name], value)
		}
	}
	delete(v, variablesFlag)
}

// addMissedVariables finds B in "A=two words,B=2". flagsIn ignores quotes, so it ends that list at the
// space. This search covers the whole text, and so takes only the names that matter.
func (v installValues) addMissedVariables(text string, matters func(name string) bool) {
	for _, match := range laterVariable.FindAllStringSubmatch(quotes.Replace(text), -1) {
		name, value := match[1], match[2]
		if matters(name) && !slices.Contains(v[name], value) {
			v[name] = append(v[name], value)
		}
	}
}

func (v installValues) translateTechPreviewFlag() {
	for _, value := range v[techPreviewFlag] {
		if !slices.Contains(falseValues, value) {
			v[FeatureSet] = []string{"TechPreviewNoUpgrade"}
		}
	}
	delete(v, techPreviewFlag)
}

// argumentWith returns the argument that mentions a setting, or else the last one.
func argumentWith(name string, arguments []model.Value) model.Value {
	for _, argument := range arguments {
		if strings.Contains(argument.Text(), name) {
			return argument
		}
	}
	return arguments[len(arguments)-1]
}
