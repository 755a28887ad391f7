/** Details that the reference lists under each command, but that would make its `--help` too long. */

type Topics = Readonly<Record<string, readonly string[]>>;

export const commandDetails: Readonly<Record<string, Topics>> = {
  build: {
    "With `--force`": [
      "If you move a cluster to another cluster file and the old file still exists, build once with `--force`. " +
        "`build` still refuses changes that put data at risk.",
    ],
  },
  apply: {
    "In the plan": [
      "A warning is shortened to one line, unless your change caused it or it's about data.",
      "Before the first startup, `apply` warns if there are too few nodes or zones for `spread`.",
      "The last line of `--dry-run` tells you if clients will be interrupted, or if something wasn't checked.",
    ],
    "`apply` [reverts a change](../operate/apply.md#if-a-change-fails) without waiting for five minutes if":
      [
        "Milvus has crashed three times while its data stores were ready. If a store has only just started, and for " +
          "any other service, it takes four crashes and 90 seconds.",
        "A new container has run out of memory, or an older one has done so twice.",
        "An image doesn't exist. If it can't be pulled or a container can't be created, `apply` waits for a minute.",
        "A pod has had no node for 30 seconds, unless Cluster Autoscaler or Karpenter is adding one, or you passed " +
          "`--allow unschedulable-pod`.",
        "Milvus has too little memory to load its collections, and has made no progress for 30 seconds.",
      ],
    "While `apply` waits, including after an upgrade, a rollback or a migration": [
      "If the checks of `milvusc doctor` time out, `apply` repeats them with twice the time.",
      "`apply` exits with 1 if the namespace is being deleted, a node with one of the cluster's pods isn't ready, " +
        "or another problem lasts for a minute.",
      "`apply` ignores a Deployment's progress deadline, because a new pod may have to wait until an old one frees " +
        "its resources.",
      "`apply` also waits for a collection that wasn't fully loaded before the change. If loading failed both " +
        "before and after the change and makes no progress for a minute, `apply` exits with 1.",
      "If someone releases or drops a collection during the wait, `apply` reports that and still succeeds.",
    ],
    "With `--upgrade copy`, `--rollback` and `--move`": [
      "Copying data has no time limit. `--timeout` limits the waits for startup, loading and counting the rows. " +
        "By default, the count may take five minutes.",
      "Milvus has 15 seconds to stop, regardless of `stop-timeout`. No acknowledged rows are lost, because " +
        "they're in the message queue.",
      "On Compose, `apply` briefly starts a container to inspect an existing rollback copy, even with `--dry-run`.",
    ],
  },
  check: {
    "With `--fix-yaml`": [
      "If a fix makes Milvus wait for a data store, the store's health is checked every 5 seconds, unless a " +
        "variable sets the interval. If that interval is over a minute, the fix is skipped.",
      "A restart policy is only added in production, or if another service has one and the file isn't for tests, " +
        "CI or examples.",
      "A fix that upgrades to a security release may cause a new warning.",
      "If files overlap, as an override file and its base do, only `--diff` counts the fixes.",
      "The JSON and SARIF reports include the fixes.",
    ],
    "With `--fix --unsafe-fixes`": [
      "milvusc changes the same versions and host ports in cluster files as in YAML, and tells you why it skips one.",
      "It doesn't change `expose` on Kubernetes, because clients inside Kubernetes would lose the port too.",
    ],
  },
  diff: {
    "In the report": [
      "A change has no line number if you removed its statement, or if several lines could have caused it.",
      "On Compose, a change to `env_file`, `label_file`, `build` or a network counts as replacing the container.",
    ],
  },
  doctor: {
    "In the report": [
      "A crashed container from another project still counts as an application for a week.",
      "On Docker, if an application keeps retrying while Milvus takes more than three minutes to start, its " +
        "result is `unknown`.",
      "If a container has no memory limit, the memory warning is based on the host's free memory.",
    ],
  },
};
