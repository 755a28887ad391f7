"""Scales limits down with an override file, so that a minute shows what takes gigabytes or a week.

A limit that the emitted file turns off stays off. In a long stop, Kafka keeps its delay after its start, and RocksMQ
its ten minutes between two checks.
"""
from project import Project, read_compose_file

Variables = dict[str, str]

TOPIC_MEBIBYTES = 16
AGE_MINUTES = 1

# Queues delete only whole files, and look for them every few minutes.
QUICK_DELETION = {
    "kafka": {"KAFKA_LOG_SEGMENT_BYTES": str(12 * 2**20), "KAFKA_LOG_RETENTION_CHECK_INTERVAL_MS": "5000"},
    "pulsar": {
        "PULSAR_PREFIX_managedLedgerMaxSizePerLedgerMbytes": "12",
        "PULSAR_PREFIX_managedLedgerMinLedgerRolloverTimeMinutes": "0",
        "PULSAR_PREFIX_retentionCheckIntervalInSeconds": "5",
    },
    "milvus": {
        "ROCKSMQ_ROCKSMQ_PAGE_SIZE": str(4 * 2**20),
        # RocksMQ looks at sizes too only once in a tenth of this time.
        "ROCKSMQ_RETENTION_TIME_IN_MINUTES": str(AGE_MINUTES),
    },
}

SMALL_BUFFERS = {
    "STREAMING_WAL_WRITE_AHEAD_BUFFER_CAPACITY": "4m",
    "STREAMING_WAL_READ_AHEAD_BUFFER_LENGTH": "4",
    "DATANODE_DATA_SYNC_MAX_PARALLEL_SYNC_MGR_TASKS_PER_CPU_CORE": "1",
    "DATANODE_DATA_SYNC_FLOW_GRAPH_MAX_QUEUE_LENGTH": "1",
    "DATANODE_SEGMENT_INSERT_BUF_SIZE": str(4 * 2**20),
    "PULSAR_BACKLOG_AUTO_CLEAR_BYTES": "8m",
}


def shrink(variables: Variables, name: str, value: int, default: str = "-1") -> Variables:
    return {} if variables.get(name, default) == "-1" else {name: str(value)}


def scale_sizes(product: str, variables: Variables) -> Variables:
    if product == "kafka":
        size = shrink(variables, "KAFKA_LOG_RETENTION_BYTES", TOPIC_MEBIBYTES * 2**20)
        return size | {"KAFKA_LOG_INITIAL_TASK_DELAY_MS": "5000"}
    if product == "pulsar":
        return shrink(variables, "PULSAR_PREFIX_defaultRetentionSizeInMB", TOPIC_MEBIBYTES)
    size = shrink(variables, "ROCKSMQ_RETENTION_SIZE_IN_MB", TOPIC_MEBIBYTES, "8192")
    return SMALL_BUFFERS | size | {"ROCKSMQ_TIMTICKER_INTERVAL": "5"}


def scale_ages(product: str, variables: Variables) -> Variables:
    if product == "kafka":
        is_endless = variables.get("KAFKA_LOG_RETENTION_HOURS") == "-1"
        return {} if is_endless else {"KAFKA_LOG_RETENTION_MINUTES": str(AGE_MINUTES)}
    if product == "pulsar":
        return shrink(variables, "PULSAR_PREFIX_defaultRetentionTimeInMinutes", AGE_MINUTES)
    return {"WOODPECKER_LOGSTORE_RETENTION_POLICY_TTL": f"{AGE_MINUTES}m"}


SCALES = {"sizes": scale_sizes, "ages": scale_ages}


def scale_down(project: Project, limits: str) -> None:
    """`limits` is a key of SCALES."""
    services = {}
    for name, service in read_compose_file(project.file)["services"].items():
        product = service["image"].split("/")[-1].split(":")[0]
        if product in QUICK_DELETION:
            scaled = SCALES[limits](product, service.get("environment", {}))
            services[name] = {"environment": QUICK_DELETION[product] | scaled}
    project.add_override("services", services)
