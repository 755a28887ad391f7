#if chart
# --- The chart and the operator put the addresses of the stores into Milvus' configuration files.
# These variables are not exported, so they don't change the settings of Milvus.

listed_endpoints() {
  cd "$(printenv MILVUSCONF || echo /milvus/configs)" 2>/dev/null || return
  grep -hs '' milvus.yaml _test.yaml default.yaml user.yaml | tr -d '\r' | awk '
    /^[^ #-]/ { section = $1 }
    /^ *[^ #-]/ { is_list = section == "etcd:" && $1 == "endpoints:"; if (is_list) list = "" }
    is_list && $1 == "-" { list = list $2 "," }
    END { print list }'
}
[[ -v ETCD_ENDPOINTS ]] || ETCD_ENDPOINTS=$({ setting etcd.endpoints | grep . || listed_endpoints; } | tr -d "[]\"'")
[ -n "$ETCD_ENDPOINTS" ] || unreadable=etcd.endpoints
[[ -v MINIO_ADDRESS ]] || MINIO_ADDRESS=$(setting minio.address)
[[ -v MINIO_PORT ]] || MINIO_PORT=$(setting minio.port 9000)
[[ -v MINIO_USE_SSL ]] || MINIO_USE_SSL=$(setting minio.useSSL)
[[ -v MINIO_ACCESS_KEY_ID ]] || MINIO_ACCESS_KEY_ID=$(setting minio.accessKeyID)
[[ -v MINIO_SECRET_ACCESS_KEY ]] || MINIO_SECRET_ACCESS_KEY=$(setting minio.secretAccessKey)
[[ -v COMMON_STORAGETYPE ]] || COMMON_STORAGETYPE=$(setting common.storageType)
#if queue-folder
[[ -v MQ_TYPE ]] || MQ_TYPE=$(setting mq.type | grep -vx default)
#end
#if rocksmq
[[ -v ROCKSMQ_PATH ]] || ROCKSMQ_PATH=$(setting rocksmq.path /var/lib/milvus/rdb_data)
#end
#if natsmq
[[ -v NATSMQ_SERVER_STORE_DIR ]] || NATSMQ_SERVER_STORE_DIR=$(setting natsmq.server.storeDir /var/lib/milvus/nats)
#end
#if private-ca
DATA_CHECK_CA=$(setting minio.ssl.tlsCACert)
#end
#if roles

# The arguments are `milvus run ROLE`. Only the role that deletes objects renews the marks.
[[ $3 =~ ^(mixture|mixcoord|datacoord)$ ]] || DATA_CHECK_DOES=compare
#end
DATA_CHECK_AFRESH=$(cat /data-check/newest 2>/dev/null)
#end
