/** The refusals that come from the checks before the first change. */

export const prerequisiteRefusals = {
  "exceeded-rank": {
    summary: "the plan's impact reaches the level set with `--fail-on`",
    why: "You asked milvusc not to make changes with this much impact.",
    help:
      "Review the plan. To apply it anyway, run `milvusc apply` without `--fail-on`. A field that was added " +
      "to the cluster manually will stay until you remove it or add it to the cluster file.",
  },
  "missing-secret": {
    summary: "a required Secret, variable or mounted file doesn't exist",
    why: "The new containers can't start without it.",
    help: "Create the item named in the error message, then run `milvusc apply` again.",
  },
  "missing-secret-key": {
    summary: "a Secret is missing a key that the cluster file uses",
    why: "Kubernetes won't start a container that refers to a missing key.",
    help: "Add the key to the Secret, or use a different key in the cluster file.",
  },
  "lost-secret": {
    summary: "a generated secret is missing, but the cluster or its data already uses it",
    why: "A newly generated value wouldn't match the one that Milvus and your applications use.",
    help: "Restore the `.env` file or the Secret. To set new values instead, see `milvusc explain passwords`.",
  },
  "foreign-user": {
    summary: "Milvus already has a user with a declared name, which milvusc didn't create",
    why: "Taking it over would replace its password and its roles, and could lock an application out.",
    help: "Choose another name. To take the user over, run `milvusc apply --allow foreign-user`.",
  },
  "wrong-root-password": {
    summary:
      "the root password in `.env` or in the Secret differs from the one that Milvus accepts",
    why: "The containers may have the only copy of the working password, and the change would replace them.",
    help:
      "Put the working password back. To make Milvus use the new one instead, run `milvusc apply " +
      "--set-root-password`. If milvusc can't query Milvus and you know that the new password works, add " +
      "`--allow wrong-root-password`.",
  },
  "conflicting-secret": {
    summary:
      "a password has different values in the project's `.env` and in the `.env` next to the included file",
    why: "Compose uses the project's value, so changing the other one would have no effect.",
    help: "Keep the password only in the `.env` next to the including file.",
  },
  "tracked-secrets": {
    summary: "`milvusc apply` would write generated passwords to a `.env` file that Git tracks",
    why: "Your next commit would publish the passwords.",
    help:
      "Stop tracking the file in Git. The next pull will delete it in other checkouts. Or choose " +
      "the passwords yourself and export them in your shell.",
  },
  "unusable-secret": {
    summary:
      "a certificate has expired or doesn't match its key, or a password is too short or too long",
    why: "The new containers wouldn't start, or clients wouldn't be able to connect.",
    help: "Fix the value named in the error message, then run `milvusc apply` again.",
  },
  "inaccessible-mount": {
    summary: "the user that Milvus runs as can't read a mounted file or write to a mounted folder",
    why: "Milvus 3.0 and later run as user 999, and won't start if they can't read the TLS key.",
    help:
      "Run the `chgrp` and `chmod` commands in the error message, or give the user access with `setfacl`. " +
      "Only mount what Milvus needs. In an override file, add `:ro` to folders that Milvus only reads.",
  },
  "unknown-root-password": {
    summary: "`--set-root-password` needs the current root password, and milvusc doesn't know it",
    why: "Milvus requires the current password to set a new one.",
    help:
      "Pass the current password with `--token-env NAME`. To reset a lost password, see `milvusc " +
      "explain passwords`.",
  },
  "invalid-passwords": {
    summary: "the file named in `passwords` is missing, or its keys don't match the cluster file",
    why: "The Helm chart or the operator would use its default passwords, which are publicly known.",
    help: "Add the keys that the `passwords` statement lists to that file, as nested YAML.",
  },
  "missing-network": {
    summary: "the Docker network named in `join` doesn't exist",
    why: "Compose doesn't create external networks.",
    help: "Start the project that creates the network, or fix the name.",
  },
  "missing-volume": {
    summary: "a volume is missing, or doesn't match its definition in the cluster file",
    why: "Compose doesn't create external volumes, and can't change the device of an existing volume.",
    help: "Create the volume, or fix the name. To use a different device, use a different `key`.",
  },
  "missing-crd": {
    summary: "a generated object needs a CRD that isn't installed",
    why: "The apply would fail at that object and leave the change partly applied.",
    help: "Install the CRD, or remove the statement that generates the object.",
  },
  "missing-chart": {
    summary: "the Helm chart archive isn't available",
    why: "Helm needs that file to plan and install the release.",
    help: "Get the chart as the error message describes. See also `milvusc explain helm`.",
  },
  "missing-right": {
    summary: "your Kubernetes account is missing a permission that a step needs",
    why: "The apply would fail at that step and leave the change partly applied.",
    help: "Ask an administrator for the permissions listed in the error message.",
  },
  "unexpandable-claim": {
    summary: "a PVC needs to grow, but its storage class doesn't allow expansion",
    why: "The disk would keep its current size, regardless of the cluster file.",
    help:
      "Ask an administrator to set `allowVolumeExpansion: true` on the storage class, or migrate the " +
      "data with `milvusc apply --move`.",
  },
  "unpullable-image": {
    summary: "a new image can't be pulled",
    why: "The old container would stop, and the new one wouldn't start.",
    help:
      "Fix the version or `image`. For a private registry, log in or add a `pull-secret`. If there " +
      "is no registry, load the image manually.",
  },
  "occupied-host-port": {
    summary: "another container or process is using a host port",
    why: "The container that publishes this port wouldn't start.",
    help: "Free the port, or choose a different one with `expose`.",
  },
  "occupied-container-name": {
    summary: "another container already has the name set with `container-name`",
    why: "Compose would remove the old container, and then Docker would refuse to create the new one.",
    help: "Choose a different name, or rename the other container.",
  },
  "too-few-processors": {
    summary: "a CPU limit is higher than the number of CPUs available to Docker or Podman",
    why: "Docker refuses to create such a container.",
    help: "Lower `cpu`, or give Docker or Podman more CPUs.",
  },
  "unsupported-quick-start": {
    summary:
      "the cluster file has `quick-start on`, which doesn't work with Podman or with Docker before version 25",
    why: 'Compose versions before 5.1 would fail with "can\'t set healthcheck.start_interval".',
    help: "Remove `quick-start on`, or update Docker.",
  },
  "exceeded-quota": {
    summary: "the cluster needs more resources than a ResourceQuota in the namespace allows",
    why: "Kubernetes would accept the workloads, but wouldn't create their pods or PVCs.",
    help: "Raise the quota, or request less in the cluster file.",
  },
  "refused-pod": {
    summary: "an admission policy, such as Pod Security, rejects a new pod",
    why: "Kubernetes would accept the workload, and might stop an old pod that it then can't replace.",
    help: "Change the cluster file to satisfy the policy, or ask an administrator for an exception.",
  },
  "rejected-object": {
    summary:
      "the API server rejects an object in a dry run, for example because a node port is taken",
    why: "The real request would fail too, and leave the change partly applied.",
    help: "Change the cluster file to fix the problem that the API server reports.",
  },
  "rejected-release": {
    summary: "Helm's dry run of the release fails",
    why: "The real upgrade would fail too.",
    help: "Fix the value named in Helm's error message.",
  },
  "docker-snap": {
    summary: "Docker is installed as an Ubuntu snap",
    why: "The snap can't start containers that use `no-new-privileges`.",
    help:
      "Create the override file shown in the error message. To keep that protection, install Docker " +
      "from a regular package instead.",
  },
  "remote-mount": {
    summary: "a mounted file doesn't exist on the remote host where Docker or Podman runs",
    why: "Docker looks for mounted files on its own host, not on your machine.",
    help: "Run `milvusc apply` on that host, or copy the file to the same path there.",
  },
} as const;
