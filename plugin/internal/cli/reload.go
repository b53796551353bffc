package cli

import "k8s.io/cli-runtime/pkg/genericclioptions"

// Reloaded is a copy of the flags that loads the kubeconfig again, for renewed credentials.
// It stays with the named context, even if another one has become the current one.
func Reloaded(flags *genericclioptions.ConfigFlags, name string) *genericclioptions.ConfigFlags {
	out := WithContext(flags, name)
	out.ClusterName, out.AuthInfoName, out.APIServer = flags.ClusterName, flags.AuthInfoName, flags.APIServer
	out.TLSServerName, out.Insecure, out.CAFile = flags.TLSServerName, flags.Insecure, flags.CAFile
	out.CertFile, out.KeyFile, out.BearerToken = flags.CertFile, flags.KeyFile, flags.BearerToken
	out.Username, out.Password = flags.Username, flags.Password
	return out
}
