# Milvus deletes the objects that its metadata does not know. So this script starts Milvus only
# with stores that belong together, and that no newer Milvus has used. `decide` has the rules.
# Manual: milvusc explain data-check

# Only Milvus needs this library. Where it is broken, each command of the check would log an error.
export -n LD_PRELOAD

say() { printf '%s\n' "$@" | sed 's/^/data check: /' >&2; }

# A look at the stores runs in a subshell, and ends by printing one finding.
end_look() { printf '%s\n' "$@"; exit; }
waiting_for() { end_look "waiting for $1"; }
not_checked() { end_look "not checked: $1"; }
restore_way="To restore a backup, and lose what was written after it, see: milvusc explain backups"
#if external-etcd|external-s3
is_patient() { [ "$SECONDS" -lt 60 ]; }
#end
