# shellcheck shell=sh disable=SC2154 # The script sets the variables.
# ---- Trying a copy while the store runs
#
# No trial mounts the PVC of a running store. Some drivers refuse a second mount, and SELinux would lock the store out.

# prepare_spare PVC COPIES [SIZE CLASS]: creates the spare, and tries it. The data will be copied COPIES times.
prepare_spare() (
  own_size=$(field "pvc/$1" '{.spec.resources.requests.storage}')
  size=${3:-$own_size}
  class=${4-$(field "pvc/$1" '{.spec.storageClassName}')}
  modes=$(field "pvc/$1" '{.spec.accessModes}')
  create_spare "$1" "$modes" "$size" "$class"
  try_spare "$1" "$1" "$(kibibytes "$size")" 1 "$2"
)

# try_spare PVC NAME KIB FACTOR COPIES: checks that FACTOR times the data of PVC fits into KIB and the spare of NAME.
# The pod runs on the node of the store, so that a spare which binds late gets its zone.
try_spare() (
  owner=$(stoppable_owner "$1")
  users=$(users_of "$1")
  read -r pod node <<END
$users
END
  settings=$(store_settings "$owner" "$pod")
  note "$2" milvusc/pod "$settings"
  amount=$(amount_in "$1" "$owner" "$pod" "$settings")
  if [ -z "$amount" ]; then
    size=$(field "pvc/$1" '{.spec.resources.requests.storage}')
    why="Couldn't measure PVC $1: that needs a running pod with du, and permission to create pods/exec."
    [ "$3" -ge "$(kibibytes "$size")" ] ||
      fail "$why" "The script therefore can't tell whether the data fits in a smaller PVC."
    echo "$why The estimate doesn't include it."
    amount="0 0"
  fi
  amount="$((${amount% *} * $4)) ${amount#* }"
  [ -z "$node" ] || settings=$(printf '%s\n' "$settings" | on_node "$node")
  echo "Testing PVC $2-$suffix."
  started=$(date +%s)
  start_pod "$settings" "" "$2-$suffix" "fits 'PVC $1' $amount $3; copy_speed"
  speed=$(finish_pod)
  echo "$2 $amount $5 $(($(date +%s) - started)) $speed" >>"$work/amounts"
)

# stoppable_owner PVC: prints the workload that mounts it. Fails unless that can stop, keep the PVC, and start again.
stoppable_owner() (
  check_unshared "$1"
  owner=$(owners_of "$1")
  [ -n "$owner" ] || fail "no Deployment or StatefulSet in the generated files mounts PVC $1."
  owner=$(echo "$owner" | head -n 1)
  policy=$(field "$owner" '{.spec.persistentVolumeClaimRetentionPolicy}')
  case $policy in *Delete\"*) fail "$owner would delete its PVCs when it stops." \
    "Set its persistentVolumeClaimRetentionPolicy to Retain." ;; esac
  try_restart "$owner"
  echo "$owner"
)

# store_settings WORKLOAD POD: pod_settings, with the user of the store also if only its image names one.
store_settings() (
  settings=$(pod_settings "$1")
  own_image=$(field "$1" '{.spec.template.spec.containers[0].image}')
  case $settings in *runAsUser*) printf '%s\n' "$settings" && return ;; esac
  # shellcheck disable=SC2016 # The container expands it.
  if user=$(in_store "$2" sh -c 'echo "runAsUser: $(id -u), runAsGroup: $(id -g)"'); then
    printf '%s\n' "$settings" | sed "s/^\(- securityContext:\) *\$/\1 {}/; s/^- securityContext: {/&$user, /"
  else
    # The images of these three lack the tools of a copy.
    case ${own_image##*/} in etcd* | minio* | seaweedfs*) own_image=$image ;; esac
    printf '%s\n' "${settings%image: *}image: $own_image"
  fi
)

# in_store POD COMMAND...
in_store() (
  pod=$1
  shift
  [ -n "$pod" ] && kube exec "$pod" -- "$@" 2>/dev/null
)

# amount_in PVC WORKLOAD POD SETTINGS: prints its KiB and its number of files, or nothing if they are unknown.
amount_in() (
  if [ -z "$3" ]; then
    replicas=$(field "$2" '{.spec.replicas}')
    [ "$replicas" = 0 ] || return 0
    start_pod "$4" "$1" "" "measure 'PVC $1'"
    finish_pod
    return
  fi
  volume=$(field "pod/$3" "{.spec.volumes[?(@.persistentVolumeClaim.claimName=='$1')].name}")
  path=$(field "pod/$3" "{.spec.containers[0].volumeMounts[?(@.name=='$volume')].mountPath}")
  # shellcheck disable=SC2016 # The container expands it.
  if found=$(in_store "$3" sh -c 'cd "$0" && command -v du >/dev/null && echo $(du -sk .) $(du -a . | wc -l) \
    "$(find . -name lost+found -prune -o ! -type l ! -readable -exec test -e {} \; -print -quit)"' "${path%% *}"); then
    read -r size _ count unreadable <<END
$found
END
    [ -z "$unreadable" ] || fail "the user that $2 runs as can't read ${unreadable#./} in PVC $1. Fix the file's owner."
    echo "$size $count"
  elif found=$(in_store "$3" etcdctl endpoint status -w fields); then
    # The image of etcd has no shell. Beside its database, etcd keeps up to five logs of 64 MiB.
    echo "$found" | awk '$1 == "\"DBSize\"" { printf "%.0f 20\n", $3 / 1024 + 5 * 65536 }'
  fi
)

# Each line of $work/amounts has: a name, KiB, files, copies, the seconds of a pod, the microseconds of a
# MiB and a file.
show_estimate() {
  [ ! -e "$work/amounts" ] || awk '
    $2 { printf "%s: about %.0f MiB in %.0f files.\n", $1, ($2 < 1024 ? 1 : $2 / 1024), $3 }
    { seconds += $4 * ($5 + ($2 / 1024 * $6 + $3 * $7) / 1000000) }
    END {
      total = seconds < 240 ? sprintf("%.0f seconds", seconds + 60) : sprintf("%.0f minutes", seconds / 60 + 1)
      print "Estimated downtime: " total ", including one minute for Milvus to stop and start.",
        "Loading the collections takes extra time."
    }' "$work/amounts"
}
