#!/bin/bash
# setup.sh [OPTION...]: installs the Debian packages that the chosen profile needs on its provider. It says beforehand what
# it will install, and prints nothing if nothing is missing.
#   --check           installs nothing, and exits 1 if something is missing
#   --list            only prints the names of the packages
#   --browser         adds Chromium (300 MB), in which `make report-check` opens a report
#   --dist            adds what builds a Debian package
#   --downloads       adds squid and HAProxy, for a manifest with `downloads`, and keeps their services off
#   --tests           adds those two, QEMU, and all other servers and programs that `make test-all` and `make lint` use
#   --quick-tests     is for `make test`: it adds Python's venv, and sets up no lab
#   --no-lab          is for a host that only builds the program
#   --provider=NAME   replaces the profile's own provider
# `drillctl setup` says --installed, which leaves out what only a build needs, and names its own --manifest=FILE.
set -euo pipefail
# After a plain `su`, root lacks the folders in which dpkg looks for ldconfig.
PATH=$PATH:/usr/sbin:/sbin

say() { printf 'setup: %s\n' "$*" >&2; }
die() { printf 'setup: error: %s\n' "$*" >&2; exit 1; }

check='' list='' browser='' tests='' quick_tests='' downloads='' runs_labs=yes
dist='' is_installed='' provider='' manifest=''
for option in "$@"; do
    case $option in
        --installed) is_installed=yes ;;
        --provider=*) provider=${option#*=} ;;
        --manifest=*) manifest=${option#*=} ;;
        --check) check=yes ;;
        --list) list=yes ;;
        --browser) browser=yes ;;
        --dist) dist=yes ;;
        --tests) tests=yes ;;
        --quick-tests) quick_tests=yes runs_labs='' ;;
        --no-lab) runs_labs='' ;;
        --downloads) downloads=yes ;;
        *) die "usage: setup.sh [--check] [--list] [--browser] [--dist] [--tests] [--quick-tests] [--downloads] [--no-lab]" ;;
    esac
done
root=$(cd "$(dirname "$0")/.." && pwd)
cache=${DRILL_CACHE:-${HOME:?is not set, so there is no place for the cache: set DRILL_CACHE}/.cache/recovery-drills}
case $cache in /*) ;; *) die "DRILL_CACHE=$cache is a relative path: set it to an absolute path" ;; esac

if [ -n "$runs_labs" ] && [ -z "$is_installed" ]; then
    profile=${DRILL_PROFILE:-$(cat "$root/.drill-profile" 2>/dev/null || echo cluster)}
    manifest=$root/Fixtures/$profile/profile.yml
    [ -d "$root/Fixtures/$profile" ] || manifest=$root/Examples/$profile/drills/$profile/profile.yml
    provider=${DRILL_PROVIDER:-$provider}
    [ -n "$provider" ] || provider=$(sed -n 's/^provider: *\([a-z]*\).*/\1/p' "$manifest" 2>/dev/null || true)
fi
vms=$tests
[ "$provider" != qemu ] || vms=yes
! grep -qs '^downloads:' "$manifest" || downloads=yes

[ -n "$is_installed" ] || command -v swift >/dev/null || die "there is no swift on PATH: unpack a Swift 6.3 or newer toolchain and add its usr/bin"

if [ "$(uname -s)" = Darwin ]; then
    say "macOS: the lab needs Linux, so make and drillctl set up a VM by themselves (docs/reference/mac.md)."
    exit 0
fi

case $(uname -m) in
    x86_64) qemu='qemu-system-x86' ;;
    aarch64) qemu='qemu-system-arm' ;;
    *) die "this processor is $(uname -m); only x86_64 and aarch64 are supported" ;;
esac
wanted=(
    # for drillctl itself
    git ca-certificates
    # to run the lab: the machines' image, the sandbox around them, and what runs inside
    postgresql-client python3-pip mmdebstrap e2fsprogs zstd bubblewrap util-linux iproute2 procps socat
    openssh-client openssl ansible-core python3 curl jq make rsync debian-archive-keyring gpg
    # the sandbox's resolver; this package has the program and no service
    dnsmasq-base
    # to ask as a client does: with forms, name servers and MariaDB
    python3-lxml python3-dnspython python3-pymysql
    # to show what it did
    strace
    # to check runbooks
    shellcheck
)
# To build: the C and C++ runtimes that Swift links with, and the system libraries.
[ -n "$is_installed" ] || wanted+=(
    make g++ pkg-config libcurl4-openssl-dev libpq-dev libssl-dev libcmark-gfm-dev libcmark-gfm-extensions-dev libsqlite3-0 libncurses6
    # brings the libxml2 that Swift's tools need, whose own package is named differently from release to release
    libxml2-utils
    # to install
    patchelf
)
[ -z "$vms" ] || wanted+=("$qemu" qemu-utils nbdkit)
# Without root, the image is built in a user namespace, and uidmap is needed to map the owners of its files.
# CI runs some tests without root too.
[[ $(id -u) = 0 && -z $tests ]] || wanted+=(uidmap)

[ -z "$dist" ] || wanted+=(dpkg-dev)
[ -z "$browser" ] || wanted+=(chromium)
[ -z "$tests$quick_tests" ] || wanted+=(python3-venv faketime)
[ -z "$tests" ] || wanted+=(
    qemu-guest-agent python3-jsonschema
    postgresql redis-tools etcd-server etcd-client sqlite3 iptables nftables acl attr ipset git-lfs rclone restic prometheus
)
# MariaDB's packages conflict with MySQL's, which GitHub's runners have.
has_mysql() { [[ $(dpkg-query --show --showformat='=${db:Status-Status}' 'mysql-*-core*' 2>/dev/null) == *=installed* ]]; }
[ -z "$tests" ] || has_mysql || wanted+=(mariadb-server-core mariadb-client)
[ -z "$tests$downloads" ] || wanted+=(squid haproxy)
[ -z "$list" ] || { printf '%s\n' "${wanted[@]}"; exit; }
# Each of these packages starts a service for the whole host. Drills and tests start their own, so those are kept off.
declare -A service_of=([squid]=squid [haproxy]=haproxy [etcd-server]=etcd [qemu-guest-agent]=qemu-guest-agent [prometheus]=prometheus)

# The names in `wanted` that are not installed.
missing_packages() {
    command -v apt-get >/dev/null ||
        die "this host is not Debian: there is no apt-get. Install the equivalents of these Debian packages yourself, or use a Debian VM: ${wanted[*]}"
    local installed
    installed=" $(dpkg-query --show --showformat='${Package}=${db:Status-Status} ' "${wanted[@]}" 2>/dev/null || true) "
    local name
    for name in "${wanted[@]}"; do
        case $installed in *" $name=installed "*) ;; *) printf '%s\n' "$name" ;; esac
    done
}

as_root() {
    # Descriptor 9 is the lock; a daemon that a package starts must not inherit it.
    if [ "$(id -u)" = 0 ]; then "$@" 9>&-; else sudo "$@" 9>&-; fi
}

# Whether packages can be installed: as root, by sudo without a password, or with somebody at a terminal to type one.
may_install() {
    [ "$(id -u)" = 0 ] || { command -v sudo >/dev/null && { sudo -n true 2>/dev/null || (: </dev/tty) 2>/dev/null; }; }
}

# The output of apt since its last update.
log=$cache/setup.log
update_packages() { as_root apt-get update -q -o Acquire::Retries=3 >"$log" 2>&1; }

# In an emulated machine, a program takes five times as long to start with Debian 12's own QEMU as with the one from
# Debian's backports. The old one still works where there are no backports, and the file
# `no_backports` keeps them from being tried each time.
no_backports=$cache/no-backports
wants_backports() {
    # What `keep_old_qemu` wrote counts for a day, because the network may have been down; an empty file counts for good.
    grep -qs '^VERSION_CODENAME=bookworm' /etc/os-release &&
        { [ ! -e "$no_backports" ] || [ -n "$(find "$no_backports" -size +0 -mmin +1440)" ]; }
}
knows_backports() { [[ $(apt-cache policy) == *n=bookworm-backports* ]]; }
has_backports() { wants_backports && { knows_backports || add_backports; }; }

# Whether the installed QEMU is Debian 12's own and a newer one could be installed.
qemu_is_slow() {
    local version
    [ -n "$vms" ] && wants_backports && may_install && version=$(dpkg-query --show --showformat='${Version}' "$qemu" 2>/dev/null) &&
        dpkg --compare-versions "$version" lt-nl 1:10
}

keep_old_qemu() {
    say "continuing with Debian 12's QEMU, which makes drills slower. To try again before tomorrow, remove $no_backports"
    date >"$no_backports"
}

add_backports() {
    local source=/etc/apt/sources.list.d/bookworm-backports.sources mirror
    if [ -e "$source" ]; then
        say "apt does not use Debian's backports, though $source exists; that file was not changed"
        keep_old_qemu
        return 1
    fi
    mirror=$(apt-get indextargets --format '$(REPO_URI)' \
        'Created-By: Packages' 'Origin: Debian' 'Codename: bookworm' 'Component: main' | sed -n 1p)
    say "adding Debian's backports to apt's sources, for a QEMU that emulates faster: $source"
    as_root tee "$source" >/dev/null <<END
Types: deb
URIs: $mirror
Suites: bookworm-backports
Components: main
Signed-By: /usr/share/keyrings/debian-archive-keyring.gpg
END
    # With a strict umask, apt's programs could read it only as root.
    as_root chmod 644 "$source"
    # The update also fails where only another source cannot be reached.
    update_packages || true
    knows_backports && return
    say "the backports are not available: $(tail -1 "$log")"
    as_root rm -f "$source"
    keep_old_qemu
    return 1
}

# apt_install [-t RELEASE] PACKAGE...
apt_install() {
    # Without --no-remove, apt removes what conflicts with these packages, such as another variant of libcurl's headers.
    as_root env DEBIAN_FRONTEND=noninteractive apt-get install -q -y --no-install-recommends --no-remove \
        -o DPkg::Lock::Timeout=600 -o Acquire::Retries=3 "$@" >>"$log" 2>&1 </dev/null
}

# without_cluster COMMAND...: keeps PostgreSQL's package from making and starting a cluster. Masking its service would
# also stop the clusters that this host has already, or gets later.
without_cluster() (
    if [[ " $* " == *" postgresql "* ]]; then
        settings=/etc/postgresql-common/createcluster.d/recovery-drills.conf
        trap 'as_root rm -f "$settings"' EXIT
        as_root install -d "${settings%/*}" && as_root tee "$settings" <<<'create_main_cluster = false' >/dev/null || exit
    fi
    "$@"
)

install_packages() {
    say "installing these Debian packages and what they depend on: $*"
    # The first command asks for the password, and shows whether this user may become root at all.
    { may_install && as_root true; } ||
        die "this needs root, but sudo failed. Run as root: apt-get install --no-install-recommends $*"
    local name own=() others=() services=() old='' began=$SECONDS
    update_packages || say "apt-get update failed ($(tail -1 "$log")); trying with the package lists that are here"
    for name in "$@"; do
        case $name in qemu-system-* | qemu-utils) own+=("$name") ;; *) others+=("$name") ;; esac
        [ -z "${service_of[$name]-}" ] || services+=("${service_of[$name]}")
    done
    # QEMU's packages must all have the same version. With -t they all come from one release; with PACKAGE/RELEASE, some
    # were left at the old version.
    if [ ${#own[@]} -gt 0 ] && has_backports; then
        if apt_install -t bookworm-backports "${own[@]}"; then own=(); else old=yes; fi
    fi
    set -- "${own[@]}" "${others[@]}"
    # A service that is masked before it exists never starts.
    for name in "${services[@]}"; do
        as_root mkdir -p /etc/systemd/system
        as_root ln -sf /dev/null "/etc/systemd/system/$name.service"
    done
    [ $# = 0 ] || without_cluster apt_install "$@" || {
        tail -15 "$log" >&2
        die "apt-get could not install them; its full output is in $log"
    }
    [ -d /run/systemd/system ] || for name in "${services[@]}"; do
        as_root sh -c "update-rc.d $name disable && /etc/init.d/$name stop" >>"$log" 2>&1 || say "$name's service may still run: see $log"
    done
    # Only now are the backports known to be at fault: if nothing could be installed, the next set-up tries them again.
    [ -z "$old" ] || keep_old_qemu
    say "packages installed in $((SECONDS - began)) s"
}

# A lab is provisioned on container machines, whichever provider it runs on. The quick tests need only the subordinate
# ids, of which useradd gives none to a user below 1000, such as a Mac's.
set_up_user() {
    local only=--only-ids
    [ -z "$runs_labs" ] || only=''
    "$root/Scripts/setup-containers.sh" ${check:+--check} $only 9>&-
    [ -z "$tests" ] || [ -n "$check" ] || "$root/Scripts/dev/install-openbao.sh"
}

# Ubuntu 24.04 refuses them. Allowing them affects every user of the host, so that is left to its owner.
# HostRequirements.allowingNamespaces has the same command.
require_user_namespaces() {
    local refusal
    refusal=$(unshare --map-root-user --net true 2>&1) ||
        die "this host refuses user namespaces, which every sandbox needs ($refusal). To allow them, run:" \
            "sudo sysctl --ignore -w kernel.unprivileged_userns_clone=1 user.max_user_namespaces=15000" \
            "kernel.apparmor_restrict_unprivileged_userns=0 | sudo tee /etc/sysctl.d/60-recovery-drills.conf"
}

[ -z "$runs_labs$quick_tests" ] || [ -n "$is_installed" ] || require_user_namespaces
lacks=$(missing_packages)
[ -n "$lacks" ] || qemu_is_slow || { set_up_user; exit; }
mend="make setup${vms:+ PROVIDER=qemu}"
command -v make >/dev/null || mend="bash Scripts/setup.sh"
[ -z "$downloads" ] || mend="bash Scripts/setup.sh --downloads"
[ -z "$is_installed" ] || mend='drillctl setup'
if [ -n "$check" ]; then
    [ -z "$lacks" ] || die "missing: ${lacks//$'\n'/ }. Fix it with: $mend"
    say "drills would be faster with a newer QEMU. Install it with: $mend"
    exit 0
fi
# The harness refuses a cache that others can reach: checkpoints hold keys and shares.
(umask 077 && mkdir -p "$cache") || die "$cache cannot be made: set DRILL_CACHE to a folder of your own"
exec 9>"$cache/setup.lock"
flock --nonblock 9 || { say "another setup is running; waiting for it"; flock 9; }
# The other setup may have installed everything in the meantime.
packages=$(missing_packages)
# shellcheck disable=SC2086
[ -z "$packages" ] || install_packages $packages
# The old QEMU works too, so a newer one that cannot be installed does not stop the set-up.
if qemu_is_slow && ! (install_packages "$qemu" qemu-utils); then keep_old_qemu; fi
set_up_user
say "ready"
