#!/bin/sh
# Writes a root file system with Debian 13's Wine into the folder $1. Go's binaries need a library that Debian 12's Wine does not have.
# The packages are only unpacked, and this machine's packages do not change.
set -eu
umask 022
out=$1
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"
rm -rf "$out.partial"
mkdir -p lists/partial debs/partial "$out.partial"
echo 'deb [signed-by=/usr/share/keyrings/debian-archive-keyring.gpg] http://deb.debian.org/debian trixie main' >sources.list
# Without the machine's own settings, no hook of apt cleans the machine's cache.
echo 'Dir::Etc::parts "/nonexistent";' >apt.conf
export APT_CONFIG="$PWD/apt.conf"
# With an empty status, apt fetches every dependency.
set -- -q -o Dir::Etc::sourcelist="$PWD/sources.list" -o Dir::Etc::sourceparts=- -o Dir::State::status=/dev/null -o Dir::State::lists="$PWD/lists" \
	-o Dir::Cache="$PWD/lists" -o Dir::Cache::archives="$PWD/debs" -o APT::Sandbox::User=root -o Debug::NoLocking=true -o Acquire::Retries=3 \
	-o Acquire::Languages=none
apt-get "$@" update
apt-get "$@" install --yes --download-only --no-install-recommends base-files coreutils dash libc-bin wine wine64
# base-files comes first, because it has the links from /bin and /lib into /usr.
for deb in debs/base-files_*.deb debs/*.deb; do
	dpkg-deb --fsys-tarfile "$deb" | tar -x -C "$out.partial" --keep-directory-symlink --exclude=./usr/share/doc --exclude=./usr/share/locale --exclude=./usr/share/man
done
# The package's script adds zlib to Wine's libraries.
dpkg-deb --ctrl-tarfile debs/libwine_*.deb | tar -xO ./postinst | /usr/sbin/chroot "$out.partial" /bin/sh -s configure
echo '127.0.0.1 localhost login.localhost' >"$out.partial/etc/hosts"
echo 'hosts: files' >"$out.partial/etc/nsswitch.conf"
mkdir -p "$out.partial/wine"
mv "$out.partial" "$out"
