# Runs beside a member of MinIO or Silo, and heals the objects that its disk lacks.
# The server itself never catches up on what was written while it was away.
# The image has only bash, coreutils and mc. See "milvusc explain drain".
# HEAL_SERVICE is the host name that clients use.

folder=/tmp/heal # Has the file "ready" for the probe, and "status" for the doctor.
patience=300     # After so many seconds without progress, the member stops waiting.
interval=900     # The least number of seconds between two routine comparisons.
at_once=8
export MC_CONFIG_DIR=$folder/mc NO_PROXY='*'

report() {
  [[ $* != "$status" ]] || return 0
  status=$*
  echo "$status" >"$folder/status"
  echo "heal: $status"
}

# log_in ALIAS HOST:PORT
log_in() {
  printf '%s\n' "${MINIO_ROOT_USER:-$MINIO_ACCESS_KEY}" "${MINIO_ROOT_PASSWORD:-$MINIO_SECRET_KEY}" |
    mc alias set --api=s3v4 "$1" "http://$2"
} >/dev/null

# Asks the member with this alias. Sets "members", "disk" and "online", the number of disks that it reaches.
read_layout() {
  local info drive='"endpoint":"http://([^/"]+)([^"]+)"(.*)'
  info=$(timeout 60 mc admin info --json "$1")
  [[ $info =~ \"onlineDisks\":([1-9][0-9]*) ]] || return
  online=${BASH_REMATCH[1]} members=()
  while [[ $info =~ $drive ]]; do
    # A disk that was once replaced is named twice.
    [[ " ${members[*]} " = *" ${BASH_REMATCH[1]} "* ]] || members+=("${BASH_REMATCH[1]}")
    disk=${BASH_REMATCH[2]} info=${BASH_REMATCH[3]}
  done
}

# Until a member has learnt our new address, it goes on writing without us.
are_all_connected() {
  local member
  if ! read_layout own; then
    report "waiting: its server has not joined the others"
    return 1
  elif ((online < ${#members[@]})); then
    report "waiting: it reaches $online of ${#members[@]} members"
    return 1
  fi
  for member in "${members[@]}"; do
    log_in peer "$member" && read_layout peer && ((online == ${#members[@]})) && continue
    report "waiting: ${member%%[.:]*} does not reach all members"
    return 1
  done
}

wait_for_members() {
  local start=$SECONDS
  until are_all_connected; do
    ((SECONDS - start < patience)) || return
    # A server with another release or other variables starts only after the next members have them too.
    [[ $disk ]] || ((SECONDS - start < 90)) || return
    sleep 5
  done
  report "waiting: the members are reconnecting their disks"
  sleep 15 # They try that every 15 seconds.
}

is_on_disk() {
  [[ -s $disk/${1#own/}/xl.meta ]]
}

heal_object() {
  timeout "$patience" mc admin heal --json "$1" >/dev/null
}

# Heals the objects in "batch", and counts them in "healed" or "failed".
heal_batch() {
  local object jobs=()
  for object in "${batch[@]}"; do
    heal_object "$object" &
    jobs+=($!)
  done
  wait "${jobs[@]}"

  for object in "${batch[@]}"; do
    # The server refuses to heal "index_1" and "index_10" at the same time.
    is_on_disk "$object" || heal_object "$object"
    if is_on_disk "$object"; then
      healed=$((healed + 1)) progress_at=$SECONDS
    elif [[ $(timeout 60 mc stat "$object" 2>&1) != *"does not exist"* ]]; then
      failed=$((failed + 1)) example=${object#own/}
    fi
  done
  batch=()

  report "healing: $healed of the first $compared objects had to be healed"
  ((SECONDS - progress_at < patience)) || touch "$folder/ready"
}

# Reads the store's objects, and then the word "end". Succeeds if the disk had them all.
heal_listed() {
  local object example batch=() compared=0 healed=0 failed=0 progress_at=$SECONDS
  while IFS= read -r -t "$patience" object && [[ $object != end ]]; do
    [[ $object = own/*/*[^/] ]] || continue
    compared=$((compared + 1))
    is_on_disk "$object" || batch+=("$object")
    ((${#batch[@]} < at_once)) || heal_batch
    # The data check overwrites its marker, so the disk can have an outdated one.
    [[ $object != */milvusc-mark ]] || heal_object "$object"
  done
  ((${#batch[@]} == 0)) || heal_batch

  if [[ $object != end ]]; then
    report "failed: the store did not list its objects"
  elif ((failed > 0)); then
    report "failed: $failed of $compared objects cannot be healed, such as $example"
  else
    report "done: $healed of $compared objects had to be healed"
  fi
  [[ $status = "done: 0 "* ]]
}

# Sets "due", the time of the next comparison. A large store is compared less often.
compare_disk() {
  local start=$SECONDS
  if heal_listed < <(mc find own && echo end); then
    due=$((SECONDS + interval + 50 * (SECONDS - start)))
  else
    due=$((SECONDS + 60 + 5 * (SECONDS - start)))
  fi
}

# can_serve HOST SECONDS
can_serve() {
  MC_HOST_asked=http://$1:9000 timeout "$2" mc ready --cluster-read asked &>/dev/null
}

# If no other member is ready, as after a cold start, waiting would be an outage.
serve_if_alone() {
  local misses=0
  until [[ -e $folder/ready ]]; do
    if can_serve localhost 3 && ! can_serve "$HEAL_SERVICE" 3; then misses=$((misses + 1)); else misses=0; fi
    ((misses < 3)) || touch "$folder/ready"
    sleep 1
  done
}

# Ends with a ready member, whatever fails. Sets "is_behind" if another member stayed away.
catch_up() {
  [[ -z $HEAL_SERVICE ]] || serve_if_alone &
  if wait_for_members; then is_behind=; else is_behind=yes; fi
  if [[ $disk ]]; then
    report "healing: it compares its disk with the store"
    compare_disk
    [[ $status = done:* ]] || compare_disk
  fi
  touch "$folder/ready"
}

main() {
  rm -rf "$folder"
  mkdir -p "$folder"
  trap 'report "failed: the script has ended"; touch "$folder/ready"' EXIT
  report "waiting: its server has not joined the others"
  log_in own localhost:9000 || exit
  catch_up

  while sleep 15; do
    if ! read_layout own; then
      is_behind=yes
    elif ((2 * online < ${#members[@]})); then
      is_behind=yes
      # While two members are silent, the healthy ones answer too late, and look absent too.
      can_serve localhost 30 && continue
      # It is cut off, and the others may be writing without it.
      rm -f "$folder/ready"
      catch_up
    elif [[ $is_behind ]] && ((online == ${#members[@]})); then
      catch_up
    elif ((SECONDS >= due)); then
      compare_disk
    fi
  done
}

main </dev/null
