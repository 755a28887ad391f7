#if s3
region=$(setting minio.region | grep . || echo us-east-1)
host=$(printf %s "$MINIO_ADDRESS" | sed 's/:[0-9]*$//')
address=$MINIO_ADDRESS base=/$bucket
[ "$address" != "$host" ] || address=$host:$MINIO_PORT
#if external-s3
# These stores want the bucket in the host's name.
case "$(setting minio.useVirtualHost) $(setting minio.cloudProvider) $host" in
  [Tt]rue* | *" aliyun "* | *" tencent "* | *" huawei "* | *.aliyuncs.com | *.myqcloud.com | *.myhuaweicloud.com)
    host=$bucket.$host address=$bucket.$address base= ;;
esac
#end
[ "$MINIO_USE_SSL" != true ] || address=https://$address
#if odd-prefix
prefix=$(printf %s "$prefix" | od -An -v -tu1 | LC_ALL=C awk '{ for (i = 1; i <= NF; i++)
  printf(sprintf("%c", $i) ~ /[A-Za-z0-9._~\/-]/ ? "%c" : "%%%02X", $i) }')
#end
sha256() { sha256sum | cut -c-64; }
#if own-signature
# The curl of this image cannot sign requests to S3. These functions follow AWS Signature Version 4.
bytes() { # HEX MASK
  for pair in $(echo "$1" | fold -w2); do
    printf -v code '\\x%02x' $((0x$pair ^ $2))
    printf %b "$code"
  done
}
hmac() { # KEY_IN_HEX TEXT
  block=$(printf %-128s "$1" | tr ' ' 0)
  inner=$({ bytes "$block" 0x36; printf %s "$2"; } | sha256)
  { bytes "$block" 0x5c; bytes "$inner" 0; } | sha256
}
signing_key() { # DAY
  secret=$(printf %s "AWS4$MINIO_SECRET_ACCESS_KEY" | od -An -v -tx1 | tr -d ' \n')
  [[ ! $secret =~ .{129} ]] || secret=$(bytes "$secret" 0 | sha256)
  for word in "$1" "$region" s3 aws4_request; do secret=$(hmac "$secret" "$word"); done
  echo "$secret"
}
set_clock() {
  now=$(date -u +%Y%m%dT%H%M%SZ)
  [[ $day && $now == "$day"* ]] || { day=$(echo "$now" | cut -c-8); signer=$(signing_key "$day"); }
}
set_clock
s3_login() { # METHOD PATH QUERY HASH
  set_clock
  query=$(echo "$3" | cut -c2-)
  request=$(printf '%s\n' "$1" "$2" "$query" "host:$host" "x-amz-content-sha256:$4" \
    "x-amz-date:$now" "" "host;x-amz-content-sha256;x-amz-date" "$4")
  scope=$day/$region/s3/aws4_request
  text=$(printf '%s\n' AWS4-HMAC-SHA256 "$now" "$scope" "$(printf %s "$request" | sha256)")
  echo "header \"x-amz-date: $now\""
  echo "header \"Authorization: AWS4-HMAC-SHA256 Credential=$MINIO_ACCESS_KEY_ID/$scope," \
    "SignedHeaders=host;x-amz-content-sha256;x-amz-date, Signature=$(hmac "$signer" "$text")\""
}
#end
#if curl-signs
s3_user=$(escaped "$MINIO_ACCESS_KEY_ID:$MINIO_SECRET_ACCESS_KEY")
#end
s3_options() { # METHOD PATH QUERY BODY: curl reads these from a pipe, which no process list shows
  hash=e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855 # of an empty body
  [ -z "$4" ] || hash=$(printf %s "$4" | sha256)
#if own-signature
  s3_login "$1" "$base/$2" "$3" "$hash"
#end
#if curl-signs
  printf '%s\n' "user \"$s3_user\"" "aws-sigv4 \"aws:amz:$region:s3\""
  # curl 7.81 signs the host without its port, and does not send the hash.
#end
  printf 'header "%s"\n' "Host: $host" "x-amz-content-sha256: $hash"
  [ -z "$4" ] || printf '%s\n' "data $4" 'header "Content-Type: text/plain"'
#if own-s3
  echo 'noproxy *'
#end
#if store-members
  [ -z "$member" ] || echo "connect-to ::$member:"
#end
#if private-ca
  echo "cacert \"$DATA_CHECK_CA\""
#end
}
s3() { ask --config <(s3_options "$@") -X "$1" "$address$base/$2$3"; }
#if external-s3
wait_or_give_up() {
  is_patient || without_objects "no answer from the external object store"
  waiting_for "the object store"
}
# Milvus needs no setting for the region, because it asks the store. A store names it when it refuses another one.
learn_region() {
  [[ $answer == *'<Region>'*'HTTP 400' ]] || return
  region=$(echo "$answer" | grep -oE '<Region>[A-Za-z0-9_-]+' | cut -d'>' -f2)
#if own-signature
  signer=$(signing_key "$day")
#end
}
#end
get() { # PATH QUERY: fails if there is no such object or bucket
  [ -z "$lacks_bucket" ] || return
#if own-s3
  s3 GET "$@" || waiting_for "the object store"
#end
#if external-s3
  s3 GET "$@" || wait_or_give_up
  if learn_region; then s3 GET "$@" || wait_or_give_up; fi
#end
  case $answer in
    *'HTTP 200') true ;;
    *NoSuchKey*) false ;;
    *NoSuchBucket*) lacks_bucket=yes; false ;;
    *) without_objects "the object store answered with $(answer_code)" ;;
  esac
}
list() {
  get "" "?delimiter=%2F&list-type=2&prefix=$(echo "$prefix$1" | sed 's|/|%2F|g')" || return
  [[ $answer == *ListBucketResult* ]] || without_objects "the object store does not answer as S3 does"
}
has_bucket() { list ""; }
#if etcd-server
has_objects() { list "$1" && [[ $answer == *'<Contents>'* || $answer == *'<CommonPrefixes>'* ]]; }
#end
has_segments() { list "" && [[ $answer == *'_log/</Prefix>'* ]]; }
list_collections() { list insert_log/; }
#if woodpecker
has_log() { list wp/ && [[ $answer =~ wp/[0-9]+/\</Prefix\> ]]; }
#end
get_mark() { get "$prefix"milvusc-mark; }
put_mark() { s3 PUT "$prefix"milvusc-mark "" "$1" && [[ $answer == *'HTTP 200' ]]; }
#if late-writes

# For about 15 seconds after its start, this store can pass its health checks and still refuse writes.
# A Milvus that starts then may stay unable to write, although it reports itself healthy.
require_writes() {
  has_bucket || s3 PUT "" # Milvus would create it next.
#if store-members
  # Milvus may connect to any member that is up. A member that lacks drives would delete only a part of
  # another member's probe, so each deletes its own.
  addresses=$(member_addresses)
  for member in $addresses; do
    if ask --noproxy '*' --connect-to "::$member:" "$address/minio/health/live"; then probe_writes; fi
  done
  member=
  [ -z "$addresses" ] || return
#end
  probe_writes
}
probe_writes() {
  s3 PUT "$prefix"milvusc-probe-"$HOSTNAME" "" probe || waiting_for "the object store to accept writes"
  s3 DELETE "$prefix"milvusc-probe-"$HOSTNAME"
}
#if store-members
member_addresses() {
#if compose
  members=$host
#end
#if k8s
  members=$(printf %s "$host" | sed 's/^[^.]*/&@headless@/')
#end
  getent ahosts "$members" | awk '$2 == "STREAM" { print $1 ~ /:/ ? "[" $1 "]" : $1 }'
}
#end
#end
#end
#if local
has_bucket() { true; }
# Some releases of 2.6 and 3.0 put a prefix before insert_log.
has_objects() { [ -n "$(find "$folder" -type f -path "*/$1*" -print -quit 2>/dev/null)" ]; }
has_segments() { has_objects '*_log/'; }
list_collections() { answer=$(find "$folder" -type f -path '*/insert_log/*' 2>/dev/null); }
#if woodpecker
has_log() { [ -n "$(find "$folder" -name '*_log' -prune -o -type f -path '*/wp/*' -print -quit 2>/dev/null)" ]; }
#end
get_mark() {
  [ ! -e "$folder" ] || [ -r "$folder" ] || without_objects "$objects cannot be read"
  answer=$(cat "$folder"milvusc-mark 2>/dev/null)
}
put_mark() {
  file="$folder"milvusc-mark
  mkdir -p "$folder" && echo "$1" >"$file.new" && sync "$file.new" && mv "$file.new" "$file" || return
  sync "$folder" || true
} 2>/dev/null
#end
#if objects

# Sets `segments`: fine, foreign (etcd knows none of their collections) or missing.
read_segments() {
  list_collections
  [[ $answer != *insert_log/[0-9]* ]] ||
    collections=$(echo "$answer" | grep -oE 'insert_log/[0-9]+' | cut -d/ -f2 | sort -ru)
  if [[ $collections && $marks != former ]] && ! knows_a_collection; then
    segments=foreign
  elif [ "$etcd" = filled ] && lacks_segments; then
    segments=missing
#if denies-objects
    [[ $marks == etcd-only ]] && has_bucket && lacks_members &&
      not_checked "members of the object store are away, so it may deny files that it has"
#end
  fi
}
#if denies-objects
# 412 means that the store cannot spare another member.
lacks_members() {
  ask --noproxy '*' "$address/minio/health/cluster?maintenance=true" || waiting_for "the object store"
  [[ $answer == *'HTTP 412' ]]
}
#end
knows_a_collection() { # of the five newest and the five oldest
  for id in $({ echo "$collections" | head -n 5; echo "$collections" | tail -n 5; } | sort -ru); do
    etcd_has "$meta"datacoord-meta/s/"$id"/ && return
    etcd_has "$meta"root-coord/database/collection-info/1/"$id" && return
  done
  false
}
lacks_segments() {
  has_bucket || return 0
  etcd_has "$meta"datacoord-meta/binlog/ && ! has_segments && return
#if etcd-server
  # A store that lost its mark may have lost more: an emptied one its oldest files, a copy its newest.
  [ "$marks" != none ] || return 1
  lacks_files binlog insert_log ASCEND 1 || lacks_files binlog insert_log DESCEND 50 ||
    lacks_files deltalog delta_log DESCEND 10
#end
}
#if etcd-server
lacks_files() { # KIND_OF_KEY FOLDER ORDER NUMBER_OF_KEYS
  keys_below "$meta"datacoord-meta/"$1"/ \
    "\"keys_only\":true,\"sort_target\":\"MOD\",\"sort_order\":\"$3\",\"limit\":$4"
  for segment in $(entries | sed -nE "s,.*/$1/([0-9]+/-?[0-9]+/[0-9]+/).*,\1,p" | sort -u); do
    has_objects "$2/$segment" || return 0
  done
  false
}
#end
#end
