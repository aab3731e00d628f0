#!/bin/sh
# Installs the runner into the mounted root file system of a guest image with systemd.
#
#	install.sh ROOT RUNNER    RUNNER is the binary for the guest's architecture: forgejo-runner, or a file named gitea-runner*
set -eu

fail() {
  echo "install.sh: $*" >&2
  exit 1
}

[ $# -eq 2 ] || fail "usage: install.sh ROOT RUNNER"
root=$1
runner=$2
here=$(cd "$(dirname "$0")" && pwd)
[ -d "$root/etc" ] || fail "$root is not a root file system: it has no etc directory"
[ -f "$runner" ] || fail "cannot read $runner: it must be the forgejo-runner or gitea-runner binary"
case ${runner##*/} in
gitea-runner*) program=gitea-runner ;;
*) program=forgejo-runner ;;
esac

put() { install -D -m "$1" "$2" "$root/$3"; }
put 0755 "$runner" "usr/local/bin/$program"
put 0755 "$here/steading-runner" usr/local/libexec/steading-runner
put 0644 "$here/sysusers.conf" usr/lib/sysusers.d/steading-runner.conf
put 0644 "$here/tmpfiles.conf" usr/lib/tmpfiles.d/steading-runner.conf
put 0644 "$here/steading-runner.service" etc/systemd/system/steading-runner.service
mkdir -p "$root/etc/systemd/system/multi-user.target.wants"
ln -sf ../steading-runner.service "$root/etc/systemd/system/multi-user.target.wants/steading-runner.service"
# In an image that has booted before, systemd creates the user only if /usr is newer than /etc/.updated.
touch "$root/usr"
