# --- The start.

# A store that is just starting, or a mark that is being renewed, can mislead one look but not two.
look_until_sure() {
  first=
  while finding=$(look); [[ $finding != passed* && $finding != "$first" ]]; do
    first=$finding
    sleep 2
  done
}
is_refused() { [[ $finding == "Milvus is"* ]]; }
report() { # says a pass once, and anything else every five minutes
  summary="$((SECONDS / 300)) $finding"
  [[ $finding != passed* || $finding == *warning:* ]] || summary=passed
  [ "$summary" != "$reported" ] || return
  reported=$summary
  [ -n "$is_start" ] || echo >&2 # Milvus may have left a line unfinished.
  say "$finding"
#if k8s
  ! is_refused || echo "data check: $finding" 2>/dev/null >/dev/termination-log
#end
}

is_start=yes
[ -n "$DATA_CHECK_DOES" ] || is_coordinator=yes
#if compose
# The service @service@ has no command to start. It only looks, or leaves the note.
if [ $# = 0 ]; then
  if [[ $ACCEPT =~ ^(1|true|yes)$ ]]; then
    write "$record/afresh" "$DATA_CHECK_STORES" && say "the next start within an hour is not checked"
    exit
  fi
  DATA_CHECK_DOES=compare note=
  look_until_sure
  [[ $finding != waiting* ]] || finding="not checked: the stores do not run"
  report
  ! is_refused
  exit
fi

#end
#if !late-writes
while look_until_sure; report; [[ $finding == waiting* ]]; do :; done
#end
#if late-writes
awaits_writes=yes
while look_until_sure; report; [[ $finding == waiting* ]]; do
  [[ $finding == *"accept writes" ]] || continue
  [ -n "$deadline" ] || deadline=$((SECONDS + 30))
  [ "$SECONDS" -ge "$deadline" ] || continue
  say "warning: the object store has refused writes for 30 seconds, so Milvus starts without waiting any longer"
  awaits_writes=
done
awaits_writes=
#end
! is_refused || exit 1
#if keeps

# Stores can also be replaced while Milvus runs. A glance costs two requests, and tells whether a look
# could find anything new.
#if objects
prepare_glance() {
  prepare_state_ranges
  ranges="$state_ranges,{\"request_range\":$(range "$meta"root-coord/ '"count_only":true')}"
#if etcd-server
  branches="\"success\":[$ranges],"
  branches+="\"failure\":[$ranges,{\"request_range\":$(range "$mark_keys" '"keys_only":false')}]"
#end
}
#end
glance() {
#if objects
  without_objects() { exit; }
  read_mark
#end
#if etcd-login
  log_in
#end
#if objects
#if etcd-server
  # The marks only show if the objects' mark is not a current one in etcd. So a renewal causes no further look.
  ask_etcd kv/txn "{\"compare\":[{\"key\":$(encoded "$mark_keys$mark"),\"target\":\"VALUE\"}],$branches}"
  [[ $answer == *'"succeeded":true'* ]] || echo "$mark"
#end
#if embedded
  ask_etcd kv/txn "{\"success\":[$ranges]}"
  cat "$mark_files"/* 2>/dev/null
  echo "$mark" "$mark_files"/*
#end
  # The headers have etcd's revision, which grows all the time.
  printf '%s\n' "$answer" | sed 's/"header":{[^}]*}//g'
#end
#if !objects
  read_etcd
  echo "$etcd"
#end
}
keep_watching() {
  milvus=$1 is_start=
  seconds=$(echo "$DATA_CHECK_SECONDS" | grep -xE '[1-9][0-9]*' || echo @seconds@)
  while :; do
#if compose
    # Until the first collection is on record, look more often.
    if [ -e "$record/held" ]; then sleep "$seconds"; else sleep $((seconds / 5 + 1)); fi
#end
#if k8s
    sleep "$seconds"
#end
#if objects
    [ -n "$ranges" ] || prepare_glance
#end
    before=$seen seen=$(glance)
    [[ $seen != "$before" || ($due && $SECONDS -ge $due) ]] || continue
    look_until_sure
    report
    # What a glance cannot show is found by a look each minute.
    due=$((SECONDS + 60))
#if settles
    # After a quiet minute, the former marks are gone. A glance then shows all that a look would compare.
    [[ $seen != "$before" || $finding != *"only their marks were compared" ]] || due=
#end
    # A graceful stop would write to the stores. Process 1 ignores KILL, but Milvus ends at ABRT.
    if is_refused; then kill -KILL "$milvus"; [ "$milvus" != 1 ] || kill -ABRT 1; fi
  done
}
process=$BASHPID
#if roles
[ "$DATA_CHECK_DOES" = record ] || keep_watching "$process" &
#end
#if !roles
keep_watching "$process" &
#end
#end
export LD_PRELOAD
exec "$@"
