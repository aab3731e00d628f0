// Command git forwards its arguments and its input to the server of the package windowsgit.
package main

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"log"
	"net/http"
	"os"

	"github.com/steading-dev/steading/test/fakes/windowsgit"
)

func main() {
	result, err := forward(context.Background())
	if err != nil {
		log.Fatal(err)
	}
	_, _ = os.Stdout.Write(result.Stdout)
	_, _ = os.Stderr.Write(result.Stderr)
	os.Exit(result.ExitCode)
}

func forward(ctx context.Context) (result windowsgit.Result, _ error) {
	dir, dirErr := os.Getwd()
	stdin, readErr := io.ReadAll(os.Stdin)
	body, err := json.Marshal(windowsgit.Call{Dir: dir, Args: os.Args[1:], Stdin: stdin})
	if err := errors.Join(dirErr, readErr, err); err != nil {
		return result, err
	}
	request, err := http.NewRequestWithContext(ctx, http.MethodPost, os.Getenv(windowsgit.URLVariable), bytes.NewReader(body)) //nolint:gosec // The test sets the URL.
	if err != nil {
		return result, err
	}
	response, err := http.DefaultClient.Do(request) //nolint:gosec // The test sets the URL.
	if err != nil {
		return result, err
	}
	defer response.Body.Close() //nolint:errcheck // A close error does not matter after reading.
	if response.StatusCode != http.StatusOK {
		text, _ := io.ReadAll(response.Body)
		return result, fmt.Errorf("cannot run git: %s", text)
	}
	return result, json.NewDecoder(response.Body).Decode(&result)
}
