# --- The release line, such as 2.6. An older line may misread or damage what a newer one has written.

# A tag can be edited, so the binary is asked. Go lists the modules in it, and Milvus' API has Milvus' line.
read_own_line() {
  own_line=$(LC_ALL=C grep -aosm1 -E $'milvus-proto/go-api/v[0-9]+\tv[0-9]+\\.[0-9]+' "$(command -v milvus)" |
    sed 's/.*v//' | grep . || echo @line@)
}
#if etcd-server

# Since 2.6.8, Milvus keeps its version in the first key. For earlier releases, this script writes the second.
version_key="$meta"session/version line_key="$root"milvusc/line
with_line_keys() { # OPERATION
  ask_etcd kv/txn "{\"success\":[{\"$1\":{\"key\":$(encoded "$version_key")}},{\"$1\":{\"key\":$(encoded "$line_key")}}]}"
}
read_used_versions() {
  with_line_keys request_range
  used_versions=$(echo "$answer" | grep -oE '"value":"[^"]+' | while IFS='"' read -r _ _ _ value; do
    echo "$value" | base64 -d
    echo
  done)
}
#if writes-line
write_line() { ask_etcd kv/put "{\"key\":$(encoded "$line_key"),\"value\":$(encoded "$own_line")}"; }
#end
#end
#if embedded

# The embedded etcd does not run yet, so the line is in a file that is copied along with its data.
line_file=$ETCD_DATA_DIR/member/milvusc-line
read_used_versions() { used_versions=$(cat "$line_file" 2>/dev/null); }
write_line() { mkdir -p "$ETCD_DATA_DIR/member" && echo "$own_line" >"$line_file" && sync "$line_file"; }
#end

# Sets `newer` to the version that has used the data, if that is of a newer line.
read_line() {
  [[ $is_start && $is_coordinator && $etcd != empty ]] || return
  read_used_versions
  last_version=$(echo "$used_versions" | grep -oE '^[0-9]+\.[0-9]+(\.[0-9]+)?' | sort -V | tail -n 1)
  [ -n "$last_version" ] || return
  read_own_line
  printf '%s\n' "$last_version" "$own_line.99999" | sort -CV && return
  newer=$last_version
#if k8s
#if !objects
  line_consent=$newer-$(echo "$answer" | grep -oE '"mod_revision":"[0-9]+' | cksum | cut -d' ' -f1)
#end
#end
}

# Runs once nothing can refuse the start. If etcd takes no write, Milvus cannot use the data either.
keep_line() {
  [[ $is_start && $DATA_CHECK_DOES != compare ]] || return
  if [ -n "$newer" ]; then
    say "as you accepted, Milvus $own_line starts on the data of the newer Milvus $newer"
#if etcd-server
    (with_line_keys request_delete_range) >/dev/null
#end
  fi
#if writes-line
  [ -n "$own_line" ] || read_own_line
  [ "$last_version" = "$own_line" ] || (write_line) >/dev/null 2>&1
#end
}
