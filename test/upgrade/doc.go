// Package upgrade installs a release as users do, and uses its providers and its plugin to create typical data: the examples, a sealed
// credential, a CI job, a Gitea pool, a compose stack that requires sign-in, a member's synced directory, backups, usage days, invited
// users, a builder and a preview. It then upgrades the platform to this source tree, and uninstalls it as documented. It needs the tag
// node, root on Debian 12, and the repository's history.
//
// It starts from the last release. The flag -from=v0.3.0 selects the oldest release with services, and -rollback also downgrades and
// upgrades again.
package upgrade
