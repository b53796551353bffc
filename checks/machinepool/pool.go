package machinepool

import "sync"

// poolRules is made once, because the examples of its rules are put together
// from whole modules.
var poolRules = sync.OnceValue(func() []Rule {
	return passing(awsPool(), []Rule{
		poolBootstrapRolls(),
		poolBootstrapStale(),
		poolBootstrapEncoding(),
		poolBootstrapMIMEVersion(),
		poolBootstrapContentType(),
		poolBootstrapReplaced(),
		poolUserDataSize(),
		poolBootstrapParsed(),
		poolBootstrapGzip(),
		poolBootstrapIgnition(),
		poolVersionNoRoll(),
		poolVersionNotDelivered(),
		poolVersionAutoUpgrade(),
		poolVersionSuffix(),
		poolVersionSuffixLost(),
		poolLabelsRoll(),
		poolLabelsNotRendered(),
		poolLabelsRestricted(),
		poolUnexpectedRoll(),
		poolMovingValue(),
		poolAutoscalingIgnoreChanges(),
		poolReplicasFeedback(),
		poolMinMaxPin(),
		poolIgnoreWithoutScaler(),
		poolAutoscalingBounds(),
		poolScalingPolicy(),
		poolZeroReplicas(),
		poolDomainsEmpty(),
		poolMembersFiltered(),
		poolNoNativeGroup(),
		poolReplicasUnused(),
		poolVersionUnused(),
		poolBootstrapUnused(),
		poolDomainsUnused(),
		poolCreateBeforeDestroy(),
		poolPreventDestroy(),
		poolNeverConverges(),
		poolWaitForCapacity(),
		poolTagsCoverage(),
	})
})

// policyRules are special cases of pool/bootstrap-rolls whose cure lies in one
// setting of the cloud's provider or group.
var policyRules = sync.OnceValue(func() []Rule {
	return []Rule{
		moduleMIGPolicy(),
		moduleAzureFeatures(),
	}
})

// resultRules test what the module computes in the situations of situations.go.
func resultRules() []Rule {
	return passing(awsPool(), []Rule{
		poolApplyFails(),
		poolSizeMismatch(),
		poolBootstrapMismatch(),
		poolDomainsMismatch(),
		poolUpgradeIncomplete(),
		poolLabelsMismatch(),
		outputInvalidValue(),
		outputMembersMismatch(),
		outputProviderIDMismatch(),
		outputReplicasMismatch(),
		outputHealthMismatch(),
	})
}
