// Package compose turns a repository's compose files into an Environment's services, and a Secret. It talks to no cluster.
//
// [Load] reads the files with the library of docker compose, and notes which values came from outside them. [Translate] writes the
// claim's part, and a [Report] that says of every key whether it was kept, changed or refused. The same files give the same bytes.
package compose
