// Package ui is kubectl steading ui: a read-only page about the claims that the caller may read.
//
// A store watches the claims and keeps what lists show of them. The page of one claim follows its chain, pods and events only while
// it is open. The server renders all HTML. Each address also answers as an event stream, which sends the page again when it has
// changed; static/page.js merges that into the document.
package ui
