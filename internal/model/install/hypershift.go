package install

import (
	"regexp"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// A repository often lacks the Deployment of the HyperShift operator, and has a Job that generates it with
// `hypershift install`. This file reads the operator's image and settings from the command of such a Job.
//
// Source: cmd/install in openshift/hypershift 3ee9615567.

// HyperShift is the name of the HyperShift operator among the controllers.
const HyperShift = "hypershift"

var (
	// installCommand matches `hypershift install`, also with a path or as `$HYPERSHIFT install`.
	installCommand = regexp.MustCompile(`(?:^|[\s/;|&("'])(?:hypershift(?:-no-cgo)?|\$\{?HYPERSHIFT\w*\}?)["']?[ \t]+install(?:$|[\s;"'])`)
	// installWord matches the subcommand, which a Job may also pass as an item of a list.
	installWord = regexp.MustCompile(`[\s"'\[]install(?:$|[\s"',\]])`)
	// unresolvedArgument matches a variable in the command, once its flags and their values are removed.
	unresolvedArgument = regexp.MustCompile(`(?i)hypershift\S*[ \t]+install[^;|&>\n]*\$`)
)

// MentionsInstaller reports whether a text is a Job that runs `hypershift install`, or names a ConfigMap
// from which the multicluster engine builds one. It is for files that cannot be parsed.
func MentionsInstaller(text string) bool {
	if strings.Contains(text, installFlagsName) || strings.Contains(text, imageOverridesName) {
		return true
	}
	return strings.Contains(text, "batch/v1") && strings.Contains(text, HyperShift) && installWord.MatchString(text)
}

// installContainers returns the containers of a Job that install the operator.
func installContainers(job *model.Object) []model.Value {
	var out []model.Value
	for _, container := range containersOf(job) {
		if installsOperator(installText(container, nil, expandsVariable)) {
			out = append(out, container)
		}
	}
	return out
}

// installText returns the command line of a container. One that has only args runs the entrypoint of its
// image, which for the operator's image is `hypershift`.
func installText(container model.Value, configMaps ConfigMaps, uses variableTest) string {
	text := commandText(container, configMaps, uses)
	if len(container.Get("command").Items()) > 0 {
		return text
	}

	// A mirror may give the image any name.
	repository, _ := splitImage(container.Get("image").Text())
	if strings.Contains(repository, HyperShift) || strings.Contains(text, imageFlag) {
		return "hypershift " + text
	}
	return text
}

// installsOperator reports whether a text runs `hypershift install` for more than the CRDs.
func installsOperator(text string) bool {
	starts := installCommand.FindAllStringIndex(text, -1)
	for i, start := range starts {
		end := len(text)
		if i+1 < len(starts) {
			end = starts[i+1][0]
		}

		flags := flagsIn(text[start[0]:end])
		scopes := slices.Concat(flags["--install-scope"], flags["--outputs"])
		if !slices.Equal(scopes, []string{"crds"}) {
			return true
		}
	}
	return false
}

// readInstallJob fills in the image and settings. The Job has at least one container that runs the command.
func (in *Installation) readInstallJob(uses variableTest) {
	containers := installContainers(in.Object)
	var texts []string
	var arguments []model.Value
	for _, container := range containers {
		texts = append(texts, installText(container, in.configMaps, uses))
		arguments = append(arguments, argumentsOf(container)...)
	}
	text := strings.Join(texts, "\n")
	in.addInstallFlags(text, arguments)
	in.HasUnresolvedArguments = hasUnresolvedArgument(text)

	// The image selects the operator's release, so it is recorded apart from the other flags.
	image, hasImageFlag := in.Settings[imageFlag]
	delete(in.Settings, imageFlag)
	if !hasImageFlag {
		// The command then chooses the image itself, so the Job's own image is only a hint.
		image = settingAt(containers[0].Get("image"))
		image.Value = markUnresolved(image.Value)
	}
	in.addImage(image)
}

// AsFormerlyRead returns an installation as v0.11.0 read it, for the approvals that it wrote. That release
// took TAG=$TAG_B for an extension of TAG, and so forgot the earlier value.
func AsFormerlyRead(in *Installation) *Installation {
	if in.Form != InstallJob {
		return in
	}
	former := &Installation{Controller: in.Controller, Object: in.Object, Form: InstallJob, Settings: map[string]Setting{}, configMaps: in.configMaps}
	former.readInstallJob(strings.Contains)
	return former
}

// hasUnresolvedArgument recognizes `hypershift install $EXTRA_ARGS`, where the variable may hold any flag.
func hasUnresolvedArgument(text string) bool {
	withoutFlags := flagWithValue.ReplaceAllString(quotes.Replace(text), "")
	return unresolvedArgument.MatchString(withoutFlags)
}
