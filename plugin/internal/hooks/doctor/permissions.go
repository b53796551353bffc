package doctor

import (
	"context"
	"errors"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/suppress"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/config"
)

// A Job never reads permissions (entries of the setting ignore with actions) from the revision that it checks. It has
// the copies that preflight init made, which stay as they are when somebody edits or revokes an entry.

const copyPermissionsAdvice = "repeat your preflight init command with --overwrite, push the folder that the command writes, and let it sync"

// checkPermissions compares the Job's permissions with those of the settings. It records nothing if neither has any.
func (c *checker) checkPermissions(ctx context.Context) {
	mounted := c.readMountedPermissions(ctx)
	jobs := lists.Filter(lists.FilterMap(c.jobs, asPreflight), func(p preflightJob) bool { return p.Target == c.preflight.Target })
	hasCopies := len(mounted.entries) > 0 || slices.ContainsFunc(jobs, func(p preflightJob) bool { return len(p.permissions()) > 0 })
	if !hasCopies && (c.settings == nil || len(c.settings.Permissions()) == 0) {
		return
	}

	c.run(ctx, "permissions", func(context.Context) error {
		if c.settings == nil {
			return errors.New("the Job has permissions, but there are no settings to compare them with; run doctor in your repository, or pass --config")
		}
		wanted := c.settings.Permissions()
		for _, revoked := range without(mounted.entries, wanted) {
			c.addProblem("the Job's settings file has a permission that your settings lack: "+config.FormatPermission(revoked), "remove that entry from "+mounted.file.String())
		}
		// These are the Job in the cluster and its manifest. If both are outdated, one step repairs them.
		for _, job := range jobs {
			if differences := job.differencesFrom(wanted, mounted.entries); len(differences) > 0 {
				for _, difference := range differences {
					c.addProblem(difference, copyPermissionsAdvice)
				}
				break
			}
		}
		if mounted.err != nil {
			c.addWarning("the settings file of the Job's --config was not searched for permissions: "+mounted.err.Error(), "check that it has no entry with actions that your settings lack")
		}
		return nil
	})
}

// permissions returns the values of the Job's flag --ignore.
func (p preflightJob) permissions() []string { return p.pod.FlagValues("--ignore") }

// differencesFrom describes how the Job's arguments differ from the wanted permissions. An edited entry gives two
// differences. mounted are the permissions in the Job's own settings file.
func (p preflightJob) differencesFrom(wanted, mounted []suppress.Ignore) []string {
	job := "the Job in the cluster"
	if p.Job.ResourceVersion == "" {
		job = "the Job's manifest"
	}

	var differences []string
	var copies []suppress.Ignore
	for _, text := range p.permissions() {
		if entry, err := config.ParsePermission(text); err != nil {
			differences = append(differences, job+" has an invalid --ignore, so it blocks every sync: "+err.Error())
		} else {
			copies = append(copies, entry)
		}
	}
	for _, revoked := range without(copies, wanted) {
		differences = append(differences, job+" has a permission that your settings lack: "+config.FormatPermission(revoked))
	}
	for _, added := range without(wanted, slices.Concat(copies, mounted)) {
		differences = append(differences, job+" lacks the permission "+added.Path+" of "+added.Position.File+": "+config.FormatPermission(added))
	}
	return differences
}

// without returns the entries that are not among others.
func without(entries, others []suppress.Ignore) []suppress.Ignore {
	isOther := lists.Set(lists.Map(others, config.FormatPermission))
	return lists.Filter(entries, func(e suppress.Ignore) bool { return !isOther[config.FormatPermission(e)] })
}

// mountedPermissions are those in the settings file that the Job's --config names.
type mountedPermissions struct {
	entries []suppress.Ignore
	file    mountedFile
	// err says why the file could not be read.
	err error
}

func (c *checker) readMountedPermissions(ctx context.Context) mountedPermissions {
	name := c.preflight.pod.Flag("--config")
	if name == "" {
		return mountedPermissions{}
	}
	file, err := c.readMountedFile(ctx, name)
	if err != nil {
		return mountedPermissions{err: err}
	}
	loaded, err := config.Parse(file.content, name)
	if err != nil {
		return mountedPermissions{err: err}
	}
	return mountedPermissions{entries: loaded.Permissions(), file: file}
}
