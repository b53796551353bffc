// Package phrase lists the only words of the product that tests with real components may quote.
//
// Those tests are slow, so they assert exit codes, ids and JSON fields. But some situations differ only
// in a sentence: wait exits with 0 whether a change has arrived, or a later change has overtaken it.
// The test of this package looks for each phrase in the product's source, so `make test` finds a
// rewording, and one line of this file mends it.
//
// Do not add the words of a finding, which has a rule id.
package phrase

// The sources that have several phrases.
const (
	wait        = "plugin/internal/cmd/wait"
	arrival     = "plugin/internal/waitrun/arrival"
	propagation = "plugin/internal/waitrun/propagation"
	admission   = "plugin/internal/cmd/admission"
	install     = "plugin/internal/hooks/install"
	syncPolicy  = install + "/templates/validating.yaml.tmpl"
	tokenScript = install + "/templates/token.sh.tmpl"
)

// The results and errors of wait.
var (
	TimedOut             = from(wait, "timed out after")
	LeftWaiting          = from(wait, "left waiting by design")
	PausedAndIdle        = from(wait, "paused with nothing pending")
	HealthyEarlier       = from(wait, "was Healthy after the edit")
	GoneWithoutChange    = from(wait, "gone and never got the change")
	RolledBack           = from(wait, "the change was applied and then rolled back")
	NoPoolChanges        = from(wait, "changes, so there is nothing to wait for")
	GracePeriodEnded     = from(wait, "waited up to")
	PauseNotInGit        = from(wait, "the pause is not in git")
	IncludesLaterCommits = from(wait, "includes the pools that any later commit affects")
	NamesWithFiles       = from(wait, "cannot be combined with the names")
	CommitAssumed        = from(wait, "the commit is assumed to be applied")
	CommitSkipped        = from(wait, "went straight to a later commit")
)

// How far the change of wait --filename has arrived.
var (
	NotApplied           = from(arrival, "is not applied yet")
	ProbablyNotApplied   = from(arrival, "as far as wait can tell")
	NeitherValue         = from(arrival, "neither the old nor the new value")
	NotCreated           = from(arrival, "it does not exist yet")
	OlderThanManifest    = from(arrival, "existed before the commit that adds its manifest")
	AtEarlierCommit      = from(arrival, "the earlier commit")
	AtEitherCommit       = from(arrival, "both the earlier commit")
	CommitHasValues      = from(arrival, "has these values")
	AppliedAfterCommit   = from(arrival, "the object was applied after the commit")
	Overtaken            = from(arrival, "a later change has overtaken")
	AppliedThenOvertaken = from(arrival, "applied and then overtaken")
	RevertedLater        = from(arrival, "has reverted the change")
	CreatedThenDeleted   = from(arrival, "created and then deleted")
	SyncInvisible        = from(arrival, "cannot see the sync")
	SearchTimedOut       = from(arrival, "the time ran out during the search")
	ShallowClone         = from(arrival, "the clone is too shallow")
	AwaitsReaction       = from(arrival, "for the pool to react")
	Reacted              = from(arrival, "the pool has reacted")
)

// What wait expects of the controllers.
var (
	GenerationUnseen      = from(propagation, "has not seen generation")
	OperatorReconciling   = from(propagation, "the HyperShift operator has not finished reconciling")
	ControlPlaneUpgrading = from(propagation, "its control plane is being upgraded")
	InstanceAgesUnknown   = from(propagation, "it is unknown which instances are older")
	InstancesMayRemain    = from(propagation, "instances may still be replaced")
)

// The state of the connection, in wait and explain --watch.
var (
	WatchRefused = from("plugin/internal/explainrun", "refuses to watch")
	ServerSilent = from("plugin/source/internal/cluster", "has not answered for")
	ServerBack   = from("plugin/internal/cmd/explain", "can be read again")
)

// Remarks that have no id.
var (
	Verdict            = from("plugin/internal/report/document", "Verdict:")
	DeletionsUnchecked = from("plugin/internal/report/check", "deletions were not checked")
	CanDrain           = from("plugin/internal/gate/drain", "can drain")
	CompletionCurrent  = from("plugin/internal/cmd/completion", "is up to date")
	CommitUnchecked    = from("gitops/ci/comment.sh", "could not check this commit")
)

// The answers of admission diff, and the warnings of preflight init.
var (
	PolicyUnbound        = from(admission, "its binding is missing")
	PolicyStallsOperator = from(admission, "refuses the writes of the HyperShift operator")
	InitWarning          = from(install, "Warning:")
)

// The refusals of the admission policy for Argo CD, and the errors of the token script.
var (
	SelectiveSync    = from(syncPolicy, "a sync of selected resources")
	SyncWithoutHooks = from(syncPolicy, "a rollback or the apply strategy")
	LocalManifests   = from(syncPolicy, "local manifests")
	SelfHealSkips    = from(syncPolicy, "self-heal would skip")
	NoToken          = from(tokenScript, "returned no token")
	NoCertificate    = from(tokenScript, "found no certificate")
	PrivateKey       = from(tokenScript, "comes with a private key")
)

// bySource has all phrases, for the test.
var bySource = map[string][]string{}

// from records and returns a phrase. The source is the folder of a Go package, or a script or template.
func from(source, text string) string {
	bySource[source] = append(bySource[source], text)
	return text
}
