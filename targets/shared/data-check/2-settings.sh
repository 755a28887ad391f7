# --- Milvus' settings. As for Milvus, variables win over files, and keys may be spelt in any way.

file_settings() {
  cd "$(printenv MILVUSCONF || echo /milvus/configs)" 2>/dev/null || return
  grep -hs '' milvus.yaml _test.yaml default.yaml user.yaml | sed 's/^\xef\xbb\xbf//; s/[\t\r]/ /g' | awk '
    function show(key, value) {
      sub(/^ *(&[^ ]+)? */, "", value)
      if (match(value, /^("[^"]*"|\047[^\047]*\047)( |$)/)) value = substr(value, 1, RLENGTH)
      else sub(/(^| )#.*/, "", value)
      sub(/^(~|null|Null|NULL) *$| +$/, "", value)
      if (tolower(key) ~ /^(etcd|minio|localstorage)(\.(<<|bucketname|[a-z]*path))?$/)
        if (value ~ /^[*|>{!]|\\/) print "unreadable=" key
      gsub(/^["\047]|["\047]$/, "", value)
      print key "=" value
      lacks_value = value == ""
    }
    /^\{.*[^ }]|^\{ *$/ { print "unreadable=JSON" }
    /^ *[^ #{-][^:]*:( |$)/ {
      indent = match($0, /[^ ]/)
      while (depth && indents[depth] >= indent) depth--
      key = (depth ? keys[depth] "." : "") substr($0, indent, index($0, ":") - indent)
      gsub(/["\047 ]/, "", key)
      keys[++depth] = key
      indents[depth] = indent
      value = substr($0, index($0, ":") + 1)
      if (!match(value, /^ *\{[^{}]*\}/)) { show(key, value); next }
      count = split(substr(value, 1, RLENGTH), pairs, /[{,}] */)
      for (i = 1; i <= count; i++)
        if (at = index(pairs[i], ":")) show(key "." substr(pairs[i], 1, at - 1), substr(pairs[i], at + 1))
      next
    }
    lacks_value && /^ +[^ #-]/ { show(key, $0) }'
}
list_settings() { # of the sections that this script reads, with each key in one spelling
  {
    file_settings
#if names-in-file
    env | sed -n 's/^DATA_CHECK_//p'
#end
    env | sed 's/^MILVUS_CONF_//; s/^milvus\.//I'
  } | awk -F= '{ key = tolower($1); gsub(/[._\/]/, "", key) }
    key ~ /^(common|etcd|localstorage|metastore|minio|m(q|sg)|natsmq|rocksmq|rootcoord|unreadable|woodpecker)[a-z0-9]*$/ {
      print key "=" substr($0, length($1) + 2)
    }'
}
# Each becomes a variable, because a search through the list would delay the start by several processes a key.
while IFS= read -r line; do declare "setting_$line"; done < <(list_settings)
setting() { # KEY DEFAULT
  local -l key
  local IFS=.
  # shellcheck disable=SC2086 # The split removes the dots.
  printf -v key %s setting_ $1
  local -n value=$key
  if [[ -v $key ]]; then printf '%s\n' "$value"; else printf '%s\n' "$2"; fi
}
as_folder() { sed 's|.$|&/|; s|//*|/|g; s|^\./||'; }

unreadable=$(setting unreadable)
root=$(setting etcd.rootPath by-dev | as_folder)
meta=$root$(setting etcd.metaSubPath meta | as_folder)
#if s3
bucket=$(setting minio.bucketName a-bucket)
prefix=$(setting minio.rootPath files | as_folder | sed 's|^/||')
objects="the bucket $bucket/$prefix"
#end
#if local
folder=$(setting localStorage.path /var/lib/milvus/data | as_folder)
objects="the folder $folder"
#end
