# --- Requests. Each sets `answer`. An error is never taken for an empty store.

ask() { # CURL_OPTION...: fails if the store is down
  answer=$(curl -s --connect-timeout 2 -m 5 -w ' HTTP %{http_code}' "$@") || answer+=" curl $?"
#if etcd-tls
  # The HTTP gateway of etcd logs in with the server's certificate. Waiting does not cure a refusal.
  [[ ! $answer =~ \"code\":.*HTTP\ 503$ || $answer == *etcdserver:* ]] || return 0
#end
  [[ ! $answer =~ (curl\ (6|7|28)|HTTP\ 50[0234])$ ]]
}
answer_code() { echo "$answer" | tail -n 1 | grep -oE '\w+ [0-9]+$'; }
#if etcd-login|curl-signs
escaped() { printf %s "$1" | sed 's/["\\]/\\&/g'; }
#end

#if embedded
endpoints="localhost:2479 localhost:2379"
#end
#if etcd-server
endpoints=$(echo "$ETCD_ENDPOINTS" | tr , ' ')
#end
ask_etcd() { # METHOD JSON
  for endpoint in $endpoints; do
#if etcd-tls|etcd-login
    ask --noproxy '*' --config <(etcd_options) "$endpoint/v3/$1" --data @<(echo "$2") || continue
#end
#if etcd-plain
    ask --noproxy '*' "$endpoint/v3/$1" --data "$2" || continue
#end
    [[ $answer == *'"header"'*'HTTP 200' ]] || not_checked "etcd answered $1 with $(answer_code)"
    endpoints="$endpoint $endpoints"
    return
  done
#if external-etcd
  is_patient || not_checked "no answer from the external etcd"
#end
  waiting_for etcd
}
#if etcd-tls
certificates=$(
  setting etcd.ssl.tlsCACert | sed -n 's/..*/cacert "&"/p'
  setting etcd.ssl.tlsCert | sed -n 's/..*/cert "&"/p'
  setting etcd.ssl.tlsKey | sed -n 's/..*/key "&"/p'
)
#end
#if etcd-tls|etcd-login
etcd_options() {
#if etcd-tls
  printf '%s\n' "proto-default https" "$certificates"
#end
#if etcd-login
  [ -z "$token" ] || echo "header \"Authorization: $token\""
#end
}
#end
#if etcd-login
log_in() {
  name=$(escaped "$(setting etcd.auth.userName)")
  password=$(escaped "$(setting etcd.auth.password)")
  ask_etcd auth/authenticate "{\"name\":\"$name\",\"password\":\"$password\"}"
  token=$(echo "$answer" | grep -oE '"token":"[^"]+' | cut -d'"' -f4)
}
#end
#if etcd-server|objects
encoded() { printf '"'; printf %s "$1" | base64 -w0; printf '"'; }
range() { # PREFIX OPTIONS FIRST_KEY
  printf '{"key":'; encoded "$1$3"
  printf ',"range_end":'; encoded "$1~"
  echo ",$2}"
}
#end
#if etcd-server
keys_below() { ask_etcd kv/range "$(range "$@")"; }
etcd_has() { keys_below "$1" '"count_only":true'; [[ $answer == *'"count"'* ]]; }
#if objects
entries() { # prints each key of the answer as KEY|VALUE, with the value in base64
  echo "$answer" | tr '{' '\n' | sed -nE 's/^"key":"([^"]+)(.*"value":"([^"]+))?.*/\1 \3/p' |
    while read -r key value; do echo "$(echo "$key" | base64 -d)|$value"; done
}
#end
#end
#if embedded
# The embedded etcd does not run before Milvus does, so its files stand in for it.
etcd_has() {
  [ -e "$ETCD_DATA_DIR" ] || return 1
  grep -rqsF -- "$1" "$ETCD_DATA_DIR"
  case $? in 0) true ;; 1) false ;; *) not_checked "$ETCD_DATA_DIR cannot be read" ;; esac
}
#end

# Sets `etcd`: empty, started (Milvus has run with it) or filled (it has collections).
read_etcd() {
  coordinator="$meta"root-coord
  if ! etcd_has "$coordinator/"; then
    etcd=empty
  elif etcd_has "$coordinator/database/collection-info/" || etcd_has "$coordinator/collection/"; then
    etcd=filled
  else
    etcd=started
  fi
}
