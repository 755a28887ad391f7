# --- The record of the products and names that the data is in.

#if compose
record=/data-check
#if record-in-folder
names=/data-check-names
#end
#if record-in-volume
names=/data-check
#end
#if objects
last_used=$(grep -soE '^[0-9TZ:-]{20}' "$record/held")
#end
# Several containers can write at once, so each has its own temporary file.
write() { echo "$2" >"$1.$HOSTNAME.$$" && mv "$1.$HOSTNAME.$$" "$1"; }
# ACCEPT=1 leaves a note, which counts for one start within an hour.
note=$(find "$record/afresh" -mmin -60 -exec cat {} + 2>/dev/null)
is_accepted() { [[ $note == "$DATA_CHECK_STORES" && -e $record/afresh ]]; }

compare_record() {
  [ -s "$names/is" ] && ! is_accepted || return
  if was=$(cat "$names/values" 2>/dev/null); then
    [ "$was" != "$DATA_CHECK_STORES" ] || return
  else
    # An older form of the record has variables by name, and no prefix of the queue.
    was=$(sed 's/[$][^/ ]*/*/g' "$names/is")
    [[ $DATA_CHECK_STORES/ != $was/* ]] || return
  fi
  end_look "Milvus is not started: the data is in \"$was\", but this file uses \"$DATA_CHECK_STORES\"." \
    "No data was changed." \
    "To lose nothing, undo the change. If you moved the data: docker compose run --rm @service@ 'rm -f /data/is'" \
    "$restore_way" \
    "To start empty in the new place, and leave the old data unused: docker compose run --rm @service@ 'rm -f /data/is /data-check/held'"
}
#if held
# Whether the project has held a collection that this etcd cannot have known.
has_lost_all() {
  case $etcd/$marks in
    empty/none | empty/unasked) [ -e "$record/held" ] ;;
    # Stores keep their marks when all collections are dropped. An older record knows no marks.
    started/none) grep -qsE '^[0-9TZ:-]{20}_' "$record/held" ;;
    *) false ;;
  esac
}
#end
keep_record() {
  if is_accepted; then rm -f "$names/is" "$record/held" "$record/afresh"; fi
  [ "$etcd" = filled ] || return 0
  if [[ $is_start || ! -e $record/held ]]; then
    write "$names/values" "$DATA_CHECK_STORES" && write "$names/is" "$DATA_CHECK_STORES" || return
  fi
#if objects
  [[ ! $mark && -e $record/held ]] || write "$record/held" "$mark"
#end
#if !objects
  touch "$record/held"
#end
} 2>/dev/null
#end
#if k8s
#if objects
# The consent names the present state of the stores, so it does not cover a later loss.
consent() { echo "$mark $collections $etcd_mark none" | grep -oE '\S+' | head -n 1; }
#end
#if !objects
consent() { echo "$line_consent none" | grep -oE '\S+' | head -n 1; }
#end
is_accepted() { [[ $DATA_CHECK_AFRESH && $DATA_CHECK_AFRESH == "$(consent)" ]]; }

compare_record() {
  [[ $DATA_CHECK_RECORDED && $DATA_CHECK_RECORDED != "$DATA_CHECK_STORES" ]] || return
  end_look "Milvus is not started: the data is in \"$DATA_CHECK_RECORDED\", but this pod uses \"$DATA_CHECK_STORES\"." \
    "No data was changed." \
    "To lose nothing, apply the old manifests." \
    "If you moved the data: kubectl -n @namespace@ delete configmap data-check, and apply again." \
    "$restore_way"
}
#end
