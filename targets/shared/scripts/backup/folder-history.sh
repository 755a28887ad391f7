# shellcheck shell=sh disable=SC2030,SC2031,SC2034,SC2154 # The parts of the script share variables.
# ---- The collections of a backup

# Prints the IDs of the collections that Milvus has now. Fails unless Milvus runs.
ask_collections() {
  engine exec --interactive "$(containers "$milvus" | head -n 1)" bash <<'END'
set -eo pipefail
ask() { # METHOD JSON
  for endpoint in $(echo "${ETCD_ENDPOINTS:-localhost:2479 localhost:2379}" | tr , ' '); do
    curl -fs --noproxy '*' --connect-timeout 5 -m 60 "$endpoint/v3/$1" --data "$2" && return
  done
}
encoded() { printf %s "$1" | base64 -w0; }
decoded() { sed 's/$/Cg==/' | base64 -d; } # line by line: Cg== is a line end
entries() { # PREFIX: prints a line for each key
  ask kv/range "{\"key\":\"$(encoded "$meta/$1")\",\"range_end\":\"$(encoded "$meta/$1~")\"}" |
    tr '{' '\n' | sed -n '/^"key":/p'
}
# Each value is a protobuf message that begins with field 1. Field 13 is its state, and 0 means "created".
states() {
  sed 's/.*"value":"\([^"]*\).*/\1/' | base64 -d | od -An -v -tu1 -w1 | awk '
    function number(n, unit) {
      for (unit = 1; (getline byte) > 0; unit *= 128) { n += byte % 128 * unit; if (byte + 0 < 128) return n }
    }
    BEGIN {
      while (tag = number()) {
        value = number()
        if (tag == 1 * 8) state[++count] = 0
        if (tag == 13 * 8) state[count] = value
        if (tag % 8 == 2) while (value-- > 0) getline # skips a text or a list
      }
      for (i = 1; i <= count; i++) print state[i]
    }'
}

# etcd may also hold old data under another root path. Milvus' sessions show which one is in use.
meta=$(for lease in $(ask lease/leases '{}' | grep -oE '"ID":"[0-9]+"'); do
  ask lease/timetolive "{$lease,\"keys\":true}" | sed -n 's/.*"keys":\[\(.*\)\].*/\1\n/p' | tr -d '"' | tr , '\n'
done | grep . | decoded | sed -n 's,/session/[^/]*$,,p' | sort -u)
[[ $meta != *$'\n'* ]] && [[ $meta ]] || exit

# A dropped collection stays in etcd for hours: first with another state, then with the value 4pu8.
listed=$({ entries root-coord/collection/ && entries root-coord/database/collection-info/; } | sed '/"value":"4pu8"/d')
paste <(echo "$listed" | states) <(echo "$listed" | cut -d '"' -f 4 | decoded) | sed -n 's,^0.*/,,p' | sort -u
END
}

# Prints what a backup has of etcd's files. The backup may be from a time with another `storage`.
etcd_files() {
  set -- "$1" "$1"/etcd*.tar
  if [ -f "$2" ]; then shift && cat "$@"; else tar -xOf "$1/standalone.tar" ./etcd; fi
}

# Prints the IDs of the collections in the backup at a path, or fails. One of a stopped cluster, or from before
# milvusc 0.6, has no list of them. Its etcd then names them, and maybe dropped ones too.
collections_at() {
  if [ -e "$1/collections" ]; then
    ! grep -qvxE '[0-9]+' "$1/collections" && cat "$1/collections"
    return
  fi
  # Even an empty Milvus has keys below root-coord/. Files without any are damaged, or of another format.
  keys=$({ etcd_files "$1" 2>/dev/null || echo root-coord/UNREADABLE; } |
    grep -aoE 'root-coord/(UNREADABLE|(collection|database/collection-info/[0-9]+)/[0-9]+)?' | sort -u)
  case $keys in '' | *UNREADABLE*) return 1 ;; esac
  printf '%s\n' "$keys" | sed -n 's,.*/\([0-9][0-9]*\)$,\1,p' | sort -u
}

collections_in() { collections_at "$folder/$1"; }

may_name_dropped() { [ ! -f "$folder/$1/collections" ]; }

newest_first() { list "$project" | sort -r; }

advise_on_earlier() {
  set --
  for old in $earlier; do set -- "$@" "$folder/$old"; done
  echo "If you miss that data: sh $(shell_word "$0") restore --replace $(basename -- "$1")"
  printf 'If not, this frees %s: rm -r' "$(du -shc "$@" | awk 'END { print $1 }')"
  for path; do printf ' %s' "$(shell_word "$path")"; done
  echo
}

# Scripts restore the last line of `list`, which may not be the backup that has the data.
remark_on_newest() {
  sort_backups "$1" || { echo "The collections of $1 cannot be read."; return; }
  [ -z "$unreadable" ] || echo "With collections that cannot be read:$unreadable"
  [ -n "$known" ] || empty=" $1$empty"
  [ -z "$empty" ] || echo "Without collections:$empty"
  [ -z "$earlier" ] || echo "With other collections than $1, newest first:$earlier"
}
