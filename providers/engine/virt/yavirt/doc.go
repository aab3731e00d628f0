// Package yavirt contains the gRPC client and server that are generated from yavirt.proto. The upstream protocol is archived, so "make
// generate" does not regenerate this package. After a change, run "go generate" here, with protoc installed.
package yavirt

//go:generate sh -c "protoc --plugin=protoc-gen-go=`go tool -n -modfile=generators.mod protoc-gen-go` --plugin=protoc-gen-go-grpc=`go tool -n -modfile=generators.mod protoc-gen-go-grpc` --go_out=paths=source_relative:. --go-grpc_out=paths=source_relative:. yavirt.proto"
