package provider

// DataLoss says why replacing the machines of a control plane loses the cluster's data. It is empty if the
// provider's description knows no such reason. controlPlane is the object from which those machines were made.
func (k *Kind) DataLoss(controlPlane Object) string {
	spec := k.normalize(State{Object: controlPlane})
	for _, check := range k.DataLossChecks {
		if check.applies(variables{self: spec, oldSelf: spec}) {
			return check.Message
		}
	}
	return ""
}
