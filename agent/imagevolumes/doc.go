// Package imagevolumes persists an image's data on the home volume, as Docker does with volumes.
//
// [Prepare] runs before the runtime, in the runtime's image and as its user, with the whole volume mounted at a separate path. It can
// therefore inspect the image's VOLUMEs, user and files without querying a registry. The volume holds:
//
//	image                   the home, and each VOLUME at or below the home's path
//	.steading/volumes/NAME  each other VOLUME; NAME is its path, escaped
//	.steading/record        which files of the home came from the image
//	.steading-agent/VERSION the agent, for pods that start without init containers
//
// An empty VOLUME is filled from the image. The home follows the image: an unmodified file is replaced or removed when the image's file is,
// and any other file is left unchanged.
package imagevolumes
