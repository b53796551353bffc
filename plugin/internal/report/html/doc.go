// Package html writes the reports of `check` and `explain` as one self-contained page.
//
// The types here are the data of the templates in assets, which refer to their fields and methods by name.
// `check` uses check.html. `explain` uses page.html, with a card for each pool, or fleet.html, with a
// searchable table, if there are many pools.
package html
