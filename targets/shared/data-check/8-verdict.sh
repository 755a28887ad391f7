# --- The verdict. The first row that matches decides, and states without a row may start.
# `refuse` keeps Milvus from starting, and warns while it runs. `stop` also ends a running Milvus.

decide() {
#if keeps|queue-folder
#if held
  if has_lost_all; then marks=lost; fi
#end
  case $etcd/$marks/$segments/$queue in
#if objects
    */first/*/*) ;;
    filled/objects-only/*/*) stop "etcd is of another cluster than $objects, or a copy from before $used." ;;
    */objects-only/*/*) stop "etcd is empty below $root, but $objects was in use on $used." ;;
    */foreign/*/*) stop "etcd is of another cluster than $objects." ;;
    */*/foreign/*) stop "$objects has segments that etcd does not know below $root." ;;
#end
#if woodpecker
    empty/*/*/foreign) stop "etcd is empty below $root, but $objects has a log of Woodpecker." ;;
#end
#if held
    */lost/*/*) stop "this project has held collections, but its stores are empty." "$deleted" ;;
#end
#if objects
    */older-etcd/*/*) refuse "etcd is a copy from $etcd_used, older than $objects ($used)." ;;
    */older-objects/*/*) refuse "$objects is a copy from $used, older than etcd ($etcd_used)." "$copied" ;;
    */former/missing/* | */former/*/behind)
      refuse "$objects is a copy from $used, older than etcd ($etcd_used)." "$power_cut" ;;
    */*/missing/*) refuse "etcd has collections, but $objects is empty or missing, or lacks segments." ;;
#end
#if woodpecker
    */*/*/foreign) refuse "$objects has a log of Woodpecker that etcd does not know below $logs." ;;
    */*/*/behind) refuse "$objects lacks Woodpecker's log, or its end. It is emptied, or older than etcd." ;;
    */former/*/busy | */former/*/unread)
      [ -z "$is_start" ] || refuse "$objects has a former mark, so it may lack the last rows." "$power_cut" ;;
    */etcd-only/*/unread) refuse "$objects has lost its mark, so it may have lost Woodpecker's log." ;;
#end
#if queue-folder
    */*/*/empty) refuse "etcd has collections, but the queue in $queue_folder, with their newest rows, is empty." ;;
#end
  esac
#end
  [ -z "$newer" ] || is_accepted || refuse_older_line
}
#if objects
copied="If only its object milvusc-mark is old, a copy has skipped it (mc mirror without --overwrite) or overwritten it."
power_cut="A power cut can cause this: the object store then loses what it took in its last seconds."
#end
#if held
deleted="If you deleted the data on purpose: docker compose down -v deletes this record and ALL volumes."
#end

refuse_older_line() {
  printf '%s\n' "Milvus is not started: this is Milvus $own_line, but the newer Milvus $newer has used this data." \
    "No data was changed." \
    "To lose nothing, start Milvus $newer or later. These files may be from an old checkout." \
    "To go back, roll back or restore a backup from before the upgrade. See: milvusc explain upgrades" \
    "To start the older Milvus anyway, copy all stores first. It may be unable to read the data, or may DAMAGE it:"
  print_accept_commands
  exit
}
print_accept_commands() {
#if compose
  echo "  docker compose run --rm -e ACCEPT=1 @service@"
  echo "  docker compose restart && docker compose up -d --wait"
#end
#if k8s
  echo "  kubectl create configmap data-check-afresh --from-literal=newest=$(consent)" \
    "--dry-run=client -o yaml | kubectl -n @namespace@ apply -f -"
#end
}
#if keeps|queue-folder

stop() { outcome="Milvus is stopped" refuse "$@"; }
refuse() { # CAUSE HINT
#if objects
  if is_accepted; then is_forced=yes; return; fi
#end
#if !objects
  if is_accepted; then return; fi
#end
  [ -z "$is_start" ] || outcome="Milvus is not started"
  if [ -n "$outcome" ]; then
    printf '%s\n' "$outcome: $1" "No data was changed."
  else
    printf '%s\n' "warning: the stores disagree: $1" "Milvus runs on, but its next start will be refused."
  fi
  [ -z "$2" ] || echo "$2"
  echo "To lose nothing, bring back the right store: check the volumes, folders and variables of the stores."
  echo "$restore_way"
#if folder-backup
  echo "  sh backup.sh; sh backup.sh list   # if you have this script. It first copies the refused stores aside"
  echo "  sh backup.sh restore --replace BACKUP && docker compose up -d --wait"
#end
  explain_accept
  explain_empty_start
  exit
}
explain_accept() {
#if woodpecker
  case $marks/$segments/$queue/$is_logged in
    */behind/* | objects-only/*/yes | *foreign/*yes)
      echo "Do not take the stores as they are: with Woodpecker, writes would hang."
      return ;;
  esac
#end
#if objects
  case $etcd/$marks/$segments in
    */older-etcd/*) loss="Milvus will DELETE what was written after $etcd_used. A collection compacted since may neither load nor take writes" ;;
    empty/* | */objects-only/* | *foreign*) loss="Milvus will DELETE the objects that etcd does not know, which may be ALL" ;;
    *) loss="You lose the rows that a store lacks, and a collection that lacks a file does not load" ;;
  esac
  echo "To take the stores as they are, copy all of them first. $loss:"
#end
#if !objects
  echo "To take the stores as they are, copy all of them first. Milvus will DELETE what etcd does not know:"
#end
  print_accept_commands
  [ -z "$newer" ] || echo "That also starts Milvus $own_line on the data of the newer Milvus $newer, which may DAMAGE it."
#if woodpecker
#if s3
  [[ $marks != older-etcd || ! $is_logged ]] ||
    echo "Writes then hang, at least 30 seconds for each restart and each 10 minutes that etcd is behind."
#end
#end
}
explain_empty_start() {
  name=milvus-$(echo "$root $DATA_CHECK_STORES $MINIO_ADDRESS" | cksum | cut -d' ' -f1)
  echo "To start empty, and leave the old data unused, put these lines into the program, and build it again:"
#if s3|!objects
  echo "  config { etcd.rootPath $name; minio.rootPath $name; msgChannel.chanNamePrefix.cluster $name }"
#end
#if local
  echo "  config { etcd.rootPath $name; msgChannel.chanNamePrefix.cluster $name }"
#end
  echo "  allow data-left-behind \"start empty as $name\""
#if external-etcd|external-s3|!objects
  echo "Where an external store has a root-path, change that instead."
#end
  echo "Then run:"
#if local
#if compose
  echo "  docker compose run --rm @service@ 'mv -T $folder /var/lib/milvus/before-$name'"
#end
#if k8s
  echo "  mv -T $folder /var/lib/milvus/before-$name   # in a pod with the claim of Milvus"
#end
#end
#if compose
  echo "  docker compose run --rm @service@ 'rm -f /data/is /data-check/held' && docker compose up -d --wait"
#end
#if k8s
  echo "  kubectl -n @namespace@ delete configmap data-check --ignore-not-found   # and apply again"
#end
}
#end

# The metadata is still compared with the record, and with the folder of a queue.
without_objects() { # REASON
#if objects
  [ "$marks" != former ] || marks="older-objects"
#end
  decide
  keep_line
#if compose
  [ "$DATA_CHECK_DOES" = compare ] || keep_record
#end
#if objects
  not_checked "$1"
#end
#if !objects
  end_look "passed: etcd agrees with the record; not checked: $1"
#end
}
#if objects

describe_pass() {
  case $is_forced/$etcd/$marks in
    yes/*) echo "passed: the stores are taken as they are; not checked: whether they belong together" ;;
    */empty/*) echo "passed: the stores are new" ;;
#if woodpecker
    */same) echo "passed: the stores belong together: only their marks$compared_log were compared" ;;
#end
#if !woodpecker
    */same) echo "passed: the stores belong together: only their marks were compared" ;;
#end
    *) echo "passed: the stores belong together: they share no current mark, but their contents agree" ;;
  esac
#if compose
  if [[ $is_start && ! $is_forced && $marks == same && $used < $last_used ]]; then
    echo "these stores are from $used, older than the last ones of this project ($last_used)"
  fi
#end
}
#end

look() {
  [ -z "$is_start" ] || compare_record
#if roles
  [ "$DATA_CHECK_DOES" != record ] || end_look "passed: this role only compares the record"
#end
  [ -z "$unreadable" ] || not_checked "the check cannot read $unreadable in Milvus' configuration files"
#if own-layout
  [ "$(setting metastore.type etcd)" = etcd ] || not_checked "the metadata is not in etcd"
#end
#if etcd-login
  log_in
#end
#if keeps|queue-folder
  marks=unasked segments=fine queue=fine
#end
  read_etcd
  read_line
#if queue-folder
  read_queue
#end
#if !objects
  without_objects "the object store, because only S3 with access keys can be asked"
#end
#if objects
#if s3
  [ "$COMMON_STORAGETYPE" != local ] || without_objects "Milvus does not use the object store"
#end
  read_marks
  [[ $marks != none && $marks != etcd-only && $marks != former ]] || read_segments
#if woodpecker
  [[ $marks == same && ! $is_start ]] || read_queue
  [[ ! $is_logged || $queue == unread ]] || compared_log=" and the ends of Woodpecker's log"
#end
  decide
#if late-writes
  [ -z "$awaits_writes" ] || require_writes
#end
  keep_line
  describe_pass
  [ "$DATA_CHECK_DOES" != compare ] || return
  if ! keep_marks; then
    echo "warning: the mark cannot be written to $objects"
    [ -z "$is_forced" ] || return
  fi
#if compose
  keep_record || echo "warning: $record cannot be written"
#end
#end
}
