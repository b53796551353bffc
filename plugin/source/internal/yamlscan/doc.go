// Package yamlscan parses YAML and, with jsonscan, JSON into documents with positions.
//
// A Stream has three stages. A splitter cuts the text at each "---" into chunks, workers parse the chunks
// in parallel, and a Merger receives the results in input order. A document whose text shows an unwanted
// kind is dropped: it is counted, but never parsed.
//
// The output of `kubectl get -o yaml` is one document, a List, which can hold a whole fleet. A Stream
// reads a List in one of three ways:
//
//   - A short List whose items are all wanted is parsed like any other document.
//   - Otherwise its text is cut into items (textList). The wanted items are parsed in batches, followed
//     by the frame, which is the List without its items. If any part fails to parse, the cut may have
//     been wrong, so the Merger parses the whole text instead.
//   - A List of more than Limits.ParseBytes is cut in the same way, but one portion at a time while it is
//     read (longList). Its text is not kept, so a part that fails to parse is an error.
package yamlscan
