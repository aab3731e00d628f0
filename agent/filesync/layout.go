package filesync

import (
	"path"
	"slices"
	"strings"
)

// ProjectFolder is the directory of a volume that holds the copy of the repository.
const ProjectFolder = "project"

var (
	builtFolders = []string{
		"node_modules", "bower_components", "vendor", "venv", ".venv", "__pycache__", "deps", "_build", "build", "dist", "out", "target", "bin", "obj",
		".angular", ".bundle", ".cache", ".git", ".gradle", ".next", ".nuxt", ".output", ".pnpm-store", ".svelte-kit", ".turbo", ".yarn",
	}
	dataFolders = []string{"attachments", "data", "media", "storage", "upload", "uploads"}
	// sourceFiles holds the extensions of source code, and the names of files that occur only in a source tree.
	sourceFiles = []string{
		".astro", ".c", ".cc", ".cjs", ".clj", ".cpp", ".cs", ".css", ".dart", ".erl", ".ex", ".exs", ".fs", ".go", ".groovy", ".hs", ".java", ".js",
		".jsx", ".kt", ".lua", ".mjs", ".php", ".pl", ".py", ".rb", ".rs", ".scala", ".scss", ".svelte", ".swift", ".ts", ".tsx", ".vue", ".zig",
		"Dockerfile", "Gemfile", "Makefile", "package.json",
	}
)

// IsBuiltFolder reports whether a directory with the given base name conventionally holds dependencies or build output.
func IsBuiltFolder(base string) bool { return slices.Contains(builtFolders, base) }

// IsDataFolder reports whether a directory with the given base name conventionally holds an application's data.
func IsDataFolder(base string) bool { return slices.Contains(dataFolders, strings.ToLower(base)) }

func isSource(name string) bool {
	return slices.Contains(sourceFiles, path.Ext(name)) || slices.Contains(sourceFiles, path.Base(name))
}

// isSQLite reports whether a file is named like a SQLite database or one of its logs.
func isSQLite(name string) bool {
	extension, _, _ := strings.Cut(path.Ext(name), "-")
	return slices.Contains([]string{".db", ".db3", ".sqlite", ".sqlite3"}, extension)
}

// isSetting reports whether a file is named like a tool's configuration or an env file, which may contain credentials.
func isSetting(name string) bool {
	return strings.HasPrefix(path.Base(name), ".") || path.Ext(name) == ".env"
}
