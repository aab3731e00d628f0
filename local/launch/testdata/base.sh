#!/bin/sh
# Writes the files of an image like golang:1.26-trixie, with the packages of a node, to $1/image.tar. Go is that of this machine.
# Debian 13's docker daemon goes into $1 too.
# Packages are only unpacked, since debootstrap takes several times as long.
set -eu
umask 022
out=$1
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"
mkdir -p lists/partial debs/partial root/usr/bin root/usr/sbin root/usr/lib root/usr/lib64 root/usr/local root/mnt
for folder in bin sbin lib lib64; do ln -s usr/$folder root/$folder; done
echo 'deb [signed-by=/usr/share/keyrings/debian-archive-keyring.gpg] http://deb.debian.org/debian trixie main' >sources.list
# Without the machine's own settings, no hook of apt cleans the machine's cache. With an empty status apt fetches every dependency.
echo 'Dir::Etc::parts "/nonexistent";' >apt.conf
export APT_CONFIG="$PWD/apt.conf"
set -- -q -o Dir::Etc::sourcelist="$PWD/sources.list" -o Dir::Etc::sourceparts=- -o Dir::State::status=/dev/null -o Dir::State::lists="$PWD/lists" \
	-o Dir::Cache="$PWD/lists" -o Dir::Cache::archives="$PWD/debs" -o APT::Sandbox::User=root -o Debug::NoLocking=true -o Acquire::Retries=3 -o Acquire::Languages=none
apt-get "$@" update
apt-get "$@" install --yes --download-only --no-install-recommends base-files bash coreutils dash grep libc-bin make mount sed util-linux \
	busybox containerd containernetworking-plugins iproute2 iptables runc slirp4netns
for deb in debs/*.deb; do
	dpkg-deb --fsys-tarfile "$deb" | tar -x -C root --keep-directory-symlink --exclude=./usr/share/doc --exclude=./usr/share/locale --exclude=./usr/share/man
done
for command in iptables iptables-save iptables-restore ip6tables ip6tables-save ip6tables-restore; do ln -s xtables-nft-multi root/usr/sbin/$command; done
echo 'root:*:0:0::/root:/bin/sh' >root/etc/passwd
echo 'root:x:0:' >root/etc/group
cp -a "$(go env GOROOT)/." root/usr/local/go
rm -rf root/usr/local/go/test root/usr/local/go/api
rm -rf "$out.partial"
mkdir "$out.partial"
tar -c -C root -f "$out.partial/image.tar" .
apt-get "$@" download docker.io
dpkg-deb --extract docker.io_*.deb docker
find docker -type f \( -name dockerd -o -name docker-proxy \) -exec cp {} "$out.partial" ';'
mv "$out.partial" "$out"
