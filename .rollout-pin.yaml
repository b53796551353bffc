# These settings let you try `check -f examples/fleet --base none` in this checkout.
#
# check searches the whole git repository for Flux and Argo CD objects that apply a folder. Here, each
# example and test case stands for a repository of its own, and must not apply the files of another.
# A folder that you name with -f is still read.
ignorePaths: ["**/testdata/**", checks/**, examples/**, gitops/**, hack/**, internal/**, test/**, mkdocs.yml]
