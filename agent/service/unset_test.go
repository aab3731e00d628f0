package service

import (
	"os"
	"testing"
)

func TestListedVariablesAreUnsetOnlyOnce(t *testing.T) {
	t.Setenv(UnsetVariable, "MODE ABSENT")
	t.Setenv("MODE", "production")
	t.Setenv("KEPT", "yes")
	UnsetVariables()
	if value, set := os.LookupEnv("MODE"); set || os.Getenv("KEPT") != "yes" {
		t.Errorf("MODE is %q, and KEPT is %q", value, os.Getenv("KEPT"))
	}
	t.Setenv("MODE", "test")
	UnsetVariables()
	if os.Getenv("MODE") != "test" {
		t.Error("a value that was set afterwards is removed")
	}
}
