// Package modulelint finds and lints pool modules, for `lint` and for the gates. A pool module is a
// Terraform or OpenTofu module that implements a Cluster API MachinePool.
package modulelint
