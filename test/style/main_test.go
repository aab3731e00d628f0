package main

import (
	"reflect"
	"slices"
	"testing"
)

func TestOnlyChangesOfStateAreFound(t *testing.T) {
	got, err := assignmentsInHeads("a.go", `package a
func f() {
	if err := g(); err != nil {}
	if p.x, err = g(); err != nil {} else if n++; n > 1 {}
	switch n += 2; {}
	if done {}
}`)
	if want := []int{4, 4, 5}; err != nil || !slices.Equal(got, want) {
		t.Errorf("got the lines %v and %v, want %v", got, err, want)
	}
}

func TestOnlyAddedLinesCount(t *testing.T) {
	got := changedLines("--- a.go\n+++ a.go\n@@ -1 +3 @@\n-x\n+y\n@@ -7,2 +8,0 @@\n@@ -9,0 +10,2 @@ func f() {\n--- b.go\n+++ /dev/null\n@@ -1,5 +0,0 @@\n")
	if want := (map[string]map[int]bool{"a.go": {3: true, 10: true, 11: true}}); !reflect.DeepEqual(got, want) {
		t.Errorf("got %v, want %v", got, want)
	}
}
