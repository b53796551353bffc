package partial

import "strings"

// functionClass says what a template function can do with its arguments, and thus what its result may
// refer to if they are unknown. A call of an unclassified function ends the evaluation.
type functionClass int

const (
	unclassified functionClass = iota
	// modelled functions modify an argument, run templates or ask the cluster. This package has
	// its own implementation of each.
	modelled
	// computing functions return a value without maps or lists in it.
	computing
	// building functions return new maps and lists.
	building
	// selecting functions return maps and lists of their arguments, which a template can then
	// modify through the result.
	selecting
)

var functionClasses = classify(map[functionClass]string{
	modelled: `and or include tpl lookup fail set unset merge mustMerge mergeOverwrite mustMergeOverwrite sortAlpha`,
	computing: `not eq ne lt le gt ge len print printf println html js urlquery call
		empty all any has mustHas hasKey deepEqual typeOf typeIs typeIsLike kindOf kindIs
		abbrev abbrevboth trunc trim upper lower title untitle substr repeat trimall trimAll trimSuffix trimPrefix
		nospace initials swapcase shuffle snakecase camelcase kebabcase wrap wrapWith contains hasPrefix hasSuffix
		quote squote cat indent nindent replace plural toString join hello
		sha1sum sha256sum sha512sum adler32sum b64enc b64dec b32enc b32dec
		atoi int int64 float64 toDecimal seq add add1 sub div mod mul addf add1f subf divf mulf
		biggest max min maxf minf ceil floor round
		toYaml mustToYaml toYamlPretty toJson mustToJson toPrettyJson mustToPrettyJson toRawJson mustToRawJson toToml mustToToml
		base dir clean ext isAbs osBase osClean osDir osExt osIsAbs urlJoin getHostByName
		regexMatch mustRegexMatch regexFind mustRegexFind regexReplaceAll mustRegexReplaceAll
		regexReplaceAllLiteral mustRegexReplaceAllLiteral regexQuoteMeta semver semverCompare
		now ago date dateInZone date_in_zone dateModify date_modify mustDateModify must_date_modify
		htmlDate htmlDateInZone toDate mustToDate unixEpoch duration durationRound mustToDuration
		durationSeconds durationMilliseconds durationMicroseconds durationNanoseconds durationMinutes
		durationHours durationDays durationWeeks durationRoundTo durationTruncateTo
		randAlpha randAlphaNum randAscii randNumeric randInt randBytes uuidv4
		bcrypt htpasswd derivePassword encryptAES decryptAES genPrivateKey buildCustomCert
		genCA genCAWithKey genSelfSignedCert genSelfSignedCertWithKey genSignedCert genSignedCertWithKey`,
	building: `deepCopy mustDeepCopy keys until untilStep split splitn splitList urlParse
		regexFindAll mustRegexFindAll regexSplit mustRegexSplit
		fromYaml fromYamlArray fromJson mustFromJson fromJsonArray fromToml`,
	selecting: `index get dig pluck pick omit values dict list tuple default coalesce ternary required toStrings
		append mustAppend push mustPush prepend mustPrepend concat first mustFirst last mustLast
		rest mustRest initial mustInitial reverse mustReverse uniq mustUniq without mustWithout
		compact mustCompact slice mustSlice chunk mustChunk`,
})

func isClassified(function string) bool { return functionClasses[function] != unclassified }

func classify(names map[functionClass]string) map[string]functionClass {
	out := map[string]functionClass{}
	for c, list := range names {
		for name := range strings.FieldsSeq(list) {
			out[name] = c
		}
	}
	return out
}
