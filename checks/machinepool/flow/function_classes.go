package flow

// functionClass says how the result of a Terraform function depends on its arguments. The result of a
// function without a class depends on all of them.
type functionClass int8

const (
	// returnsArgument returns its first argument.
	returnsArgument functionClass = iota + 1
	// choosesArgument returns one of its arguments.
	choosesArgument
	// rearrangesList reorders or removes elements of its first argument.
	rearrangesList
	// joinsLists returns the elements of all its arguments.
	joinsLists
	// testsArguments returns a result that only some changes of the arguments affect.
	testsArguments
	readsFile
	computesDigest
	// editsText parses or changes text.
	editsText
	// impureFunction returns a different result in each plan.
	impureFunction
	// specialCase has its own case in evalSpecialFunction.
	specialCase
)

var functionClasses = map[string]functionClass{
	"nonsensitive": returnsArgument, "sensitive": returnsArgument, "tostring": returnsArgument, "tonumber": returnsArgument, "tobool": returnsArgument, "tomap": returnsArgument, "tolist": returnsArgument,
	"trimspace": returnsArgument, "chomp": returnsArgument, "ephemeralasnull": specialCase,
	"try": choosesArgument, "coalesce": choosesArgument,
	"sort": rearrangesList, "distinct": rearrangesList, "reverse": rearrangesList, "compact": rearrangesList, "slice": rearrangesList, "chunklist": specialCase, "toset": specialCase,
	"concat": joinsLists, "coalescelist": joinsLists, "setunion": joinsLists,
	"startswith": testsArguments, "endswith": testsArguments, "contains": testsArguments, "strcontains": testsArguments, "can": testsArguments, "alltrue": testsArguments, "anytrue": testsArguments,
	"issensitive": testsArguments, "length": specialCase, "timecmp": testsArguments, "fileexists": testsArguments, "index": testsArguments, "cidrcontains": testsArguments,
	"file": readsFile, "filebase64": readsFile,
	"md5": computesDigest, "sha1": computesDigest, "sha256": computesDigest, "sha512": computesDigest, "base64sha256": computesDigest, "base64sha512": computesDigest, "uuidv5": computesDigest,
	"regex": editsText, "regexall": editsText, "replace": editsText, "split": editsText, "substr": specialCase, "yamldecode": editsText, "jsondecode": editsText,
	"csvdecode": editsText, "trim": editsText, "trimprefix": editsText, "trimsuffix": editsText, "strrev": editsText, "upper": editsText, "lower": editsText,
	"title": editsText, "textdecodebase64": specialCase, "textencodebase64": specialCase,
	"timestamp": impureFunction, "plantimestamp": impureFunction, "uuid": impureFunction, "bcrypt": impureFunction,
	"merge": specialCase, "flatten": specialCase, "one": specialCase, "element": specialCase, "lookup": specialCase, "keys": specialCase, "values": specialCase,
	"zipmap": specialCase, "base64encode": specialCase, "base64decode": specialCase, "base64gzip": specialCase, "templatefile": specialCase,
	"setintersection": specialCase, "setsubtract": specialCase, "setproduct": specialCase, "matchkeys": specialCase, "range": specialCase, "join": specialCase,
	"format": specialCase, "indent": specialCase, "jsonencode": specialCase, "yamlencode": specialCase, "templatestring": specialCase, "formatlist": specialCase,
}

func trimCorePrefix(name string) string {
	const core = "core::"
	if len(name) > len(core) && name[:len(core)] == core {
		return name[len(core):]
	}
	return name
}
