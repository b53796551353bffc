package preflight

import (
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"slices"
	"strings"

	"github.com/spf13/pflag"
	batchv1 "k8s.io/api/batch/v1"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/config"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/hooks/doctor"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/hooks/install"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/workdir"
)

// lostSettingWarnings compares a generated job.yaml with the file that it is about to replace. For
// example, a user who upgrades and forgets "-- --max-machines 2" would otherwise lose that limit without
// noticing. jobFlags are the flags of the command that the Job runs.
func lostSettingWarnings(generated install.File, jobFlags *pflag.FlagSet) []string {
	previous, err := workdir.ReadText(generated.Path)
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	before := settingsIn(previous, jobFlags)
	if err != nil || len(before) == 0 {
		return []string{fmt.Sprintf("Warning: the previous %s could not be read as a preflight Job. Check with git diff that the new Job has all the settings that you need.", generated.Path)}
	}

	after := settingsIn(generated.Content, jobFlags)
	var warnings []string
	for _, setting := range lists.Distinct(before) {
		if !slices.Contains(after, setting) {
			warnings = append(warnings, "Warning: the Job no longer has "+setting)
		}
	}
	if len(warnings) == 0 {
		return nil
	}
	return append(warnings, fmt.Sprintf("If you did not intend this, run the command again with the missing flags (those for the Job go after --), or repeat your own edits of %s.", generated.Path))
}

// settingsIn describes the settings of the preflight Job in a manifest, if it has such a Job.
func settingsIn(manifest []byte, jobFlags *pflag.FlagSet) []string {
	jobs := doctor.LeadingJobs(manifest)
	if i := slices.IndexFunc(jobs, doctor.IsPreflight); i >= 0 {
		return settingsOf(jobs[i], jobFlags)
	}
	return nil
}

// settingsOf describes what the flags of `preflight init` set in a Job, and what users commonly add by
// hand. It leaves out the image, which every upgrade changes.
func settingsOf(job batchv1.Job, jobFlags *pflag.FlagSet) []string {
	pod := job.Spec.Template.Spec
	var settings []string
	for _, container := range pod.Containers {
		for _, argument := range normalizeArguments(container.Args, jobFlags) {
			if !strings.HasPrefix(argument, config.PermissionFlag) { // It follows the settings, so its loss is intended.
				settings = append(settings, "the argument "+argument)
			}
		}
		for _, variable := range container.Env {
			settings = append(settings, "the environment variable "+variable.Name)
		}
		for _, resource := range slices.Sorted(maps.Keys(container.Resources.Limits)) {
			limit := container.Resources.Limits[resource]
			settings = append(settings, fmt.Sprintf("the %s limit %s", resource, &limit))
		}
	}

	if job.Namespace != "" {
		settings = append(settings, "the namespace "+job.Namespace+" (--namespace)")
	}
	for _, secret := range pod.ImagePullSecrets {
		settings = append(settings, "the image pull Secret "+secret.Name+" (--image-pull-secret)")
	}
	for _, volume := range pod.Volumes {
		settings = append(settings, "the volume "+volume.Name)
	}
	if len(pod.NodeSelector) > 0 {
		settings = append(settings, "its nodeSelector")
	}
	if len(pod.Tolerations) > 0 {
		settings = append(settings, "its tolerations")
	}
	if pod.Affinity != nil {
		settings = append(settings, "its affinity")
	}
	return settings
}

// normalizeArguments returns each flag among args in one spelling, so that "-o json" equals
// "--output=json". It omits the value of a flag that is not among known, because that may be one of
// kubectl's connection flags, such as --token.
func normalizeArguments(args []string, known *pflag.FlagSet) []string {
	var normalized []string
	for i, arg := range args {
		if !strings.HasPrefix(arg, "-") {
			continue // This is a subcommand, or the value of the previous flag.
		}
		name, value, hasValue := strings.Cut(arg, "=")
		flag := known.Lookup(strings.TrimPrefix(name, "--"))
		if len(name) == len("-o") {
			flag = known.ShorthandLookup(name[1:])
		}

		switch {
		case flag == nil:
			normalized = append(normalized, name)
		case hasValue && value != flag.NoOptDefVal:
			normalized = append(normalized, "--"+flag.Name+"="+value)
		case !hasValue && flag.NoOptDefVal == "" && i+1 < len(args):
			normalized = append(normalized, "--"+flag.Name+"="+args[i+1])
		default:
			normalized = append(normalized, "--"+flag.Name)
		}
	}
	return normalized
}
