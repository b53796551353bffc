package machinepool

import "sync"

// poolRules is cached, because its examples are built from whole modules.
var poolRules = sync.OnceValue(func() []Rule {
	return withPassingExample(awsPool(), []Rule{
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

// policyRules are special cases of pool/bootstrap-rolls that one setting of the provider or group
// fixes.
var policyRules = sync.OnceValue(func() []Rule {
	return []Rule{
		moduleMIGPolicy(),
		moduleAzureFeatures(),
	}
})

// scenarioRules check what the module computes from sample inputs.
func scenarioRules() []Rule {
	return withPassingExample(awsPool(), []Rule{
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
