// Package appset expands an Argo CD ApplicationSet into the Applications that its
// controller would create. It follows Argo CD 3.6, but lacks its template function tpl.
// It opens no connection.
//
// Each generator gives parameter sets, and the template is rendered once for each. Some generators, such as
// pullRequest, need external data, which is not in the repository. Generate leaves those out.
// GenerateOpaque covers them: it runs with one external parameter set in place of all their results,
// and writes a placeholder wherever the template uses an unknown parameter.
package appset
