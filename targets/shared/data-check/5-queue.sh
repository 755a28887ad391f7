#if queue-folder
# --- The queue. Sets `queue`: fine, or empty if its folder is.

read_queue() {
#if rocksmq
  product=rocksmq queue_folder=$ROCKSMQ_PATH
#end
#if natsmq
  product=natsmq queue_folder=$NATSMQ_SERVER_STORE_DIR
#end
  [[ $is_start && $etcd == filled && (! $MQ_TYPE || $MQ_TYPE == "$product") ]] || return
  [[ -e $queue_folder && ! $(find "$queue_folder" -maxdepth 0 -empty) ]] || queue=empty
}
#end
#if woodpecker
# --- Woodpecker, the queue. Its log is among the objects, below wp/. etcd has a checkpoint in the
# log of each channel. If the two disagree, Milvus reports itself healthy, and every write hangs.

checkpoints="$meta"streamingnode-meta/wal/
name_part() { # KEY DEFAULT: the key of older releases counts if the newer one has its default
  setting "msgChannel.chanNamePrefix.$1" "$2" | grep -vxF "$2" || setting "common.chanNamePrefix.$1" "$2"
}
stem=$(name_part cluster by-dev)-$(name_part rootCoordDml rootcoord-dml)
channels=$(seq "$(setting rootCoord.dmlChannelNum 16)" | while read -r n; do echo "$stem"_$((n - 1)); done)
#if listed-channels
if [[ $(setting common.preCreatedTopic.enabled) == [Tt1]* ]]; then
  channels=$(setting common.preCreatedTopic.names | tr -s ', ' '\n')
fi
#end

# Sets `queue`: fine, foreign (etcd knows no such log), behind (the log ends before a checkpoint),
# busy (the mark is a former one, and some rows are only in the log) or unread (its ends cannot be compared).
read_queue() {
  [[ (! $MQ_TYPE || $MQ_TYPE == woodpecker) && $WOODPECKER_STORAGE_TYPE != service ]] || return
#if local
  [ "$(setting woodpecker.storage.rootPath default)" = default ] || return
#end
#if s3
  [ "$WOODPECKER_STORAGE_TYPE" != local ] || return
#end
  if has_log; then is_logged=yes; else etcd_has "$checkpoints" || return; fi
  # Milvus up to 2.6.11 put these keys outside its root path, and later releases leave them there.
  logs=woodpecker/logs/
#if etcd-server
  (etcd_has "$logs" && echo yes) | grep -qx yes ||
    logs=$root$(setting woodpecker.meta.prefix woodpecker)/logs/
#end
  if [ -z "$is_logged" ]; then
    if knows_log; then queue=behind; fi
    return
  fi
  queue=unread
#if log-ends
  compare_ends
#end
  [[ $queue != unread ]] || knows_log || queue=foreign
}
#if !listed-channels
knows_log() { etcd_has "$logs$stem"_; }
#end
#if listed-channels
knows_log() {
  for channel in $channels; do etcd_has "$logs$channel" && return; done
  false
}
#end
#if log-ends

# The checkpoint is the first key of its channel. The others are skipped: each collection adds some.
compare_ends() {
  after='' found=unread is_busy=''
  while keys_below "$checkpoints" '"limit":1' "$after"; IFS='|' read -r key checkpoint < <(entries); do
    channel=$(echo "$key" | sed 's,.*/streamingnode-meta/wal/,,; s,/.*,,')
    after="$channel"0 # "0" sorts right after "/"
    # A growing segment has a key in its channel after some seconds, and no files yet.
    if [ "$marks" = former ] && etcd_has "$checkpoints$channel/segment-assign/"; then is_busy=yes; fi
    [[ $key == */consume-checkpoint ]] || continue
    # A checkpoint starts with the ID of a message in base64. The bytes 16 and 4 after it mean Woodpecker.
    text=$(echo "$checkpoint" | base64 -d | tr -c 'A-Za-z0-9+/=\020\004' ' ' | tr '\020\004' '<>')
    [[ $text == *'<>'* ]] || return
    message=$(echo "$text" | sed 's/<>.*//; s/.*[ <>]//')
    ask_etcd kv/range "{\"key\":$(encoded "$logs$channel")}"
    [[ $answer == *'"value"'* ]] || return
    log=$(echo "$answer" | sed 's/.*"value":"//; s/".*//')
    read_last_entry "wp/$(field 1 "$log")/$(field 1 "$message")/"
    [ -n "$last_entry" ] || return
    [[ $last_entry == all || $last_entry -ge $(field 2 "$message") ]] || { queue=behind; return; }
    found=fine
  done
  queue=$found
  [[ $queue == fine && $marks == former ]] || return
  if [ -n "$is_busy" ] || lacks_files s insert_log DESCEND 1; then queue=busy; fi
}
field() { # NUMBER MESSAGE: one of the leading numbers of a Protobuf message in base64
  echo "$2" | base64 -d | od -An -v -w99 -N99 -tu1 | awk -v tag=$(($1 * 8)) '
    function number(   sum, shift) {
      do sum += $(++i) % 128 * 128 ^ shift++; while ($i >= 128)
      return sum
    }
    { while (i < NF && (key = number()) % 8 == 0) values[key] = number() }
    END { printf "%.0f", values[tag] }'
}
read_last_entry() { # FOLDER: of one segment of a log. Sets `last_entry` to a number, all or nothing
  list "$1"
  [[ $answer =~ /(m_)?0\.blk\< ]] || { last_entry=-1; return; }
  # A segment is closed by its footer, and full at 1000 blocks.
  [[ $answer != */footer.blk* && $answer != *'<IsTruncated>true'* ]] || { last_entry=all; return; }
  # A block of one byte only locks out a former writer.
  block=$(echo "$answer" | sed 's/<Contents>/\n/g' | grep -v '<Size>1<' |
    sed -nE 's|.*/([0-9]+)\.blk</Key>.*|\1|p' | sort -n | tail -n 1)
  # A block starts with a record of type 5, whose bytes 22 to 25 are its last entry. Block 0 has a header first.
  from=$((block == 0 ? 25 : 0)) path=$prefix$1$block.blk
  last_entry=$(curl -sf -m 5 --config <(s3_options GET "$path") -r "$from-$((from + 24))" "$address$base/$path" |
    od -An -v -w25 -N25 -tu1 | awk '$5 == 5 { print $22 + 256 * ($23 + 256 * ($24 + 256 * $25)) }')
}
#end
#end
