#if objects
# --- Marks, TIME_CLUSTER_STATE_RANDOM. The objects have one. etcd has it too, and for a while
# others: one that is "new" until the objects show it, and former ones with the time of their end.

# shellcheck disable=SC2128 # Its first element is the whole match.
mark_time() { [[ $1 =~ ^[^_]* ]] && echo "$BASH_REMATCH"; }
mark_cluster() { echo "$1" | cut -d_ -f2; }
mark_state() { echo "$1" | cut -d_ -f3; }
random() { cut -c-8 /proc/sys/kernel/random/uuid; }
#if etcd-server
mark_keys="$root"milvusc/marks/
read_etcd_marks() { # sets `etcd_marks` to lines of MARK STATUS
  keys_below "$mark_keys" '"keys_only":false'
  etcd_marks=
  [[ $answer == *'"kvs"'* ]] || return 0
  etcd_marks=$(entries | sed 's,.*/marks/,,' | while IFS='|' read -r name status; do
    echo "$name $(echo "$status" | base64 -d)"
  done)
}
set_etcd_mark() { ask_etcd kv/put "{\"key\":$(encoded "$mark_keys$1"),\"value\":$(encoded "$2")}"; }
remove_etcd_mark() { ask_etcd kv/deleterange "{\"key\":$(encoded "$mark_keys$1")}"; }
#end
#if embedded
mark_files=$ETCD_DATA_DIR/member/milvusc-marks
read_etcd_marks() { # sets `etcd_marks` to lines of MARK STATUS
  etcd_marks=$(for file in "$mark_files"/*; do
    [ ! -f "$file" ] || echo "$(basename "$file") $(cat "$file")"
  done)
}
set_etcd_mark() {
  mkdir -p "$mark_files" && printf %s "$2" >"$mark_files/$1" && sync "$mark_files/$1" "$mark_files" && return
  not_checked "$mark_files cannot be written"
}
remove_etcd_mark() { rm -f "$mark_files/$1"; }
#end
newest_mark() { [ -z "$etcd_marks" ] || echo "$etcd_marks" | sed -n "s/ $1$//p" | tail -n 1; } # STATUS
read_mark() { # of the objects. A damaged one counts as none.
  # shellcheck disable=SC2128
  get_mark && [[ $answer =~ ^[0-9TZ:-]{20}_[[:alnum:]_]+_[0-9]*_[[:alnum:]_]{8} ]] && mark=$BASH_REMATCH
}

# Sets `marks` to how the mark of the objects relates to those in etcd.
read_marks() {
  read_mark
  read_etcd_marks
  etcd_mark=$(newest_mark "")
  used=$(mark_time "$mark") etcd_used=$(mark_time "$etcd_mark")
  [ -z "$mark" ] || status=$(echo "$etcd_marks" | sed -n "s/^$mark /is:/p")
  if [[ ! $mark ]]; then
    if [[ $etcd_mark && $etcd != empty ]]; then marks="etcd-only"; else marks=none; fi
  elif [ "$etcd" = empty ]; then
    # Only a mark from before Milvus' first start has no state.
    if [[ $status && $mark == *__* ]]; then marks=first; else marks="objects-only"; fi
  elif [[ $status == is: || $status == is:new ]]; then
    marks=same
  elif [[ $status ]]; then
    marks=former
  elif [[ ! $etcd_mark ]]; then
    marks="objects-only"
  elif [ "$(mark_cluster "$etcd_mark")" != "$(mark_cluster "$mark")" ]; then
    marks=foreign
  elif [[ $etcd_used < $used ]]; then
    marks="older-etcd"
  else
    marks="older-objects"
  fi
}

# A number that changes when Milvus' metadata grows or shrinks.
#if woodpecker
# Inserts add no key, but move a checkpoint, so its revision is added. etcd limits a request to 128 ranges.
#end
prepare_state_ranges() {
  [ -z "$state_ranges" ] || return
  state_ranges="{\"request_range\":$(range "$meta" '"count_only":true')}"
#if woodpecker
  state_ranges+=$(echo "$channels" | head -n 125 | while read -r channel; do
    printf ',{"request_range":{"key":%s,"keys_only":true}}' "$(encoded "$checkpoints$channel/consume-checkpoint")"
  done)
#end
}
state_of_etcd() {
  prepare_state_ranges
  ask_etcd kv/txn "{\"success\":[$state_ranges]}"
  echo "$answer" | tr '{,' '\n' | awk -F'"' '
    $2 == "count" && !count { count = $4 }
    $2 == "mod_revision" && $4 + 0 > revision { revision = $4 + 0 }
    END { printf "%.0f", count + revision }'
}

# etcd gets the new mark first and gives up the old one last, so a kill at any line is harmless.
renew_mark() {
  # A mark that the objects did not take is tried again, so that such marks do not pile up.
  new=$(newest_mark new)
  if [[ ! $new || $new == "$mark" ]]; then
    cluster=$(mark_cluster "$mark" | grep . || mark_cluster "$etcd_mark")
    [[ $cluster && ! $is_forced ]] || cluster=$(random)
    new=$(printf %s_%s_%s_%s "$(date -u +%FT%TZ)" "$cluster" "$state" "$(random)")
    set_etcd_mark "$new" new
  fi
  put_mark "$new" || return
  mark=$new marks=same
  read_etcd_marks
}

#if etcd-server
# A power cut can take back the newest mark of the objects. So etcd keeps former marks for a minute.
#end
retire_marks() {
  [ "$(newest_mark new)" != "$mark" ] || set_etcd_mark "$mark" ""
#if etcd-server
  moment=$(date +%s)
#end
  while read -r name status; do
    [[ $name && $name != "$mark" && $status != new ]] || continue
#if etcd-server
    [ -n "$status" ] || { set_etcd_mark "$name" "$moment"; continue; }
    [[ ! $status =~ ^[0-9]+$ || $((moment - status)) -ge 60 ]] || continue
#end
    remove_etcd_mark "$name"
  done < <(echo "$etcd_marks")
}

keep_marks() { # fails if the objects do not take a mark
  # The mark is renewed at each start and when the state changes, so copies of idle stores agree.
  state=
  [ "$etcd" = empty ] || state=$(state_of_etcd | grep -xE '[0-9]+' || echo 0)
  if [[ $marks == none && $etcd != filled && ! $is_forced ]]; then
#if woodpecker
    [ "$etcd" = started ] && etcd_has "$checkpoints" || return 0
#end
#if !woodpecker
    return 0
#end
  fi
  # The last renewal may have been cut short after the objects took their mark.
  [ "$marks" != same ] || retire_marks
  [[ $is_start || $is_forced || $marks == former || ! $mark || $state != "$(mark_state "$mark")" ]] || return 0
  renew_mark && retire_marks
}
#end
