package steps

// SpecialCase is a variant of a step that needs its own advice, which package text has.
type SpecialCase int

// The special cases.
const (
	NoSpecialCase SpecialCase = iota
	ControllerReportsNothing
	OperatorReportsNothing
	AwaitsHostedCluster
	AwaitsControlPlaneUpgrade
	HostedClusterPaused
	ClusterPausedInDeletion
	PreflightCheck
	VersionSkew
	UnhealthyControlPlane
	ControlPlaneNotInInput
	ControlPlaneLooksStable
	SelectorMismatch
	ProviderFailure
	ErrorOfRunningUpdate
	HealthyMachineWithOldFailure
	HealthyPoolWithOldFailure
	FirstControlPlaneMachine
	NodeNeverJoined
	NodeLacksProviderID
	NodeHasOtherProviderID
	InPlaceStall
	InPlaceDrain
	InPlaceFailure
	InPlaceReboot
	InstancesWithoutNodes
	StaleReplicaCount
	WrongKubelet
	RemediationLoop
	UnhealthyControlPlaneMember
	ControlPlaneHook
	AwaitsBareMetalHostRelease
	DrainOfDeadNode
	OverdueDeletion
)

// blockedByInSpecialCase has the reasons that replace that of the step in the output field blockedBy.
var blockedByInSpecialCase = map[SpecialCase]string{
	PreflightCheck:          ByPreflight,
	VersionSkew:             ByPreflight,
	ControlPlaneNotInInput:  ByPreflight,
	ControlPlaneLooksStable: ByPreflight,
	SelectorMismatch:        BySelector,
	ProviderFailure:         ByInfrastructure,
	ErrorOfRunningUpdate:    ByInfrastructure,
	WrongKubelet:            ByNode,
}
