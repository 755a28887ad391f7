/** The refusals that come from the checks before the first change. */

export const prerequisiteRefusals = {
  "exceeded-rank": {
    summary: "the plan reaches the rank of `--fail-on`",
    why: "You have asked to make no change of this rank.",
    help:
      "Read the plan. To make its changes, run `milvusc apply` without `--fail-on`. A field that was added " +
      "by hand stays, until you remove it or write it into the program.",
  },
  "missing-secret": {
    summary: "a Secret, a variable or a mounted file does not exist",
    why: "The new containers could not start without it.",
    help: "Create what the refusal names, and apply again.",
  },
  "missing-secret-key": {
    summary: "a Secret lacks a key that the program names",
    why: "Kubernetes does not start a container whose key is missing.",
    help: "Add the key, or name another one in the program.",
  },
  "lost-secret": {
    summary: "a generated secret is missing, and the cluster or its data already uses it",
    why: "Milvus and your applications would not know a new value.",
    help: "Restore `.env` or the Secret. To store new values instead, see `milvusc explain passwords`.",
  },
  "conflicting-secret": {
    summary:
      "the project's `.env` and the one beside the included file give a password different values",
    why: "Compose uses the project's value, so an edit of the other would change nothing.",
    help: "Keep the password only in the `.env` beside the including file.",
  },
  "tracked-secrets": {
    summary: "Git tracks the file `.env`, into which `apply` would generate passwords",
    why: "The next commit would publish them.",
    help:
      "Take the file out of Git. The next pull deletes it in other checkouts. " +
      "Or choose the passwords yourself, and export them in your shell.",
  },
  "unusable-secret": {
    summary:
      "a certificate has expired or does not match its key, or a password has a length that is rejected",
    why: "The new containers would not start, or clients could not connect.",
    help: "Correct the value that the refusal names, and apply again.",
  },
  "inaccessible-mount": {
    summary: "Milvus' user may not read a mounted file, or may not write to a mounted folder",
    why: "From 3.0 on, Milvus runs as user 999. It does not start without its TLS key.",
    help:
      "Run the printed `chgrp` and `chmod`, or admit the user with `setfacl`. " +
      "Do not mount what Milvus does not need. In an override file, give `:ro` to a folder that it only reads.",
  },
  "unknown-root-password": {
    summary: "`--set-root-password` does not know the present password of root",
    why: "Milvus changes a password only for somebody who knows the present one.",
    help: "Pass it with `--token-env NAME`, or reset it: see `milvusc explain passwords`.",
  },
  "invalid-passwords": {
    summary: "the file of `passwords` is missing, or has other keys than the program names",
    why: "The chart or the operator would use its public default passwords.",
    help: "Write the keys that `passwords` names into the file, as nested YAML.",
  },
  "missing-network": {
    summary: "the Docker network of `join` does not exist",
    why: "Compose does not create an external network.",
    help: "Start the project that creates it, or correct the name.",
  },
  "missing-volume": {
    summary: "a volume does not exist as the program describes it",
    why: "Compose does not create an external volume, and does not change the device of any volume.",
    help: "Create the volume, or correct the name. For another device, use another `key`.",
  },
  "missing-crd": {
    summary: "Kubernetes has no CRD for an emitted object",
    why: "The run would stop at that object, with a part of the change made.",
    help: "Install the CRD, or remove the statement that asks for the object.",
  },
  "missing-chart": {
    summary: "the chart's file is not available",
    why: "Helm plans and installs from that file.",
    help: "Get the chart as the refusal says. See also `milvusc explain helm`.",
  },
  "missing-right": {
    summary: "your Kubernetes account lacks a right that a step needs",
    why: "The run would stop at that step, with a part of the change made.",
    help: "Ask an administrator for the rights that the refusal lists.",
  },
  "unexpandable-claim": {
    summary: "a PVC must grow, but its storage class cannot expand it",
    why: "The disk would keep its size, whatever the program says.",
    help: "Ask for `allowVolumeExpansion: true` in the class, or copy the data with `milvusc apply --move`.",
  },
  "unpullable-image": {
    summary: "a new image cannot be pulled",
    why: "The old container would stop, and the new one would not start.",
    help:
      "Correct the version or `image`. For a private registry, log in, or add a `pull-secret`. " +
      "Without a registry, load the image.",
  },
  "occupied-host-port": {
    summary: "another container or program uses a host port",
    why: "The container that publishes this port would not start.",
    help: "Free the port, or choose another one with `expose`.",
  },
  "occupied-container-name": {
    summary: "another container has the name that `container-name` gives",
    why: "Docker would refuse the new container, after Compose has removed the old one.",
    help: "Choose another name, or rename the other container.",
  },
  "too-few-processors": {
    summary: "a CPU limit is above the engine's number of processors",
    why: "Docker refuses to create such a container.",
    help: "Lower `cpu`, or give the engine more processors.",
  },
  "unsupported-quick-start": {
    summary: "the program has `quick-start on`, and the engine is Podman or a Docker before 25",
    why: 'Compose before 5.1 fails with "can\'t set healthcheck.start_interval" on such an engine.',
    help: "Remove `quick-start on`, or update Docker.",
  },
  "exceeded-quota": {
    summary: "the cluster needs more than a ResourceQuota of the namespace allows",
    why: "Kubernetes would accept the workloads, but create no pods or PVCs for them.",
    help: "Raise the quota, or ask for less in the program.",
  },
  "refused-pod": {
    summary: "an admission policy, such as Pod Security, denies a new pod",
    why: "Kubernetes would accept the workload, and could stop an old pod that it cannot replace.",
    help: "Change the program as the quoted policy asks, or ask an administrator for an exception.",
  },
  "rejected-object": {
    summary: "the API server rejects an object in a dry run, for example for a taken node port",
    why: "The real request would fail too, with a part of the change made.",
    help: "Change the program as the server's message says.",
  },
  "rejected-release": {
    summary: "Helm's dry run of the release fails",
    why: "The real upgrade would fail too.",
    help: "Correct the value that Helm's message names.",
  },
  "docker-snap": {
    summary: "Docker is installed as Ubuntu's snap",
    why: "The snap starts no container that has `no-new-privileges`.",
    help: "Write the printed override file. To keep that protection, install Docker from a package.",
  },
  "remote-mount": {
    summary: "the host of a remote engine lacks a mounted file",
    why: "Docker looks for the file on the engine's host, and not on yours.",
    help: "Run `milvusc apply` on that host, or copy the file to the same path there.",
  },
} as const;
