/** The refusals that concern versions, upgrades, rollbacks and moves. */

export const procedureRefusals = {
  "older-milvus": {
    summary: "the program has an older Milvus than the one that ran on the data",
    why: "An older Milvus may not read what a newer one has written.",
    help: "Write the newer version into the program, or pull the commit that has it.",
  },
  "other-milvus-line": {
    summary: "the program has another release series than the cluster",
    why: "The new series changes the data, and the old one cannot read it afterwards.",
    help:
      "Run `milvusc apply --upgrade copy`, which keeps a way back. `--upgrade in-place` makes no copy. " +
      "On Kubernetes, `--upgrade rolling` replaces the roles one by one. See `milvusc explain upgrades`.",
  },
  "skipped-version": {
    summary: "Milvus needs another version in between",
    why: "Each release series is only tested on the data of late releases of the series before it.",
    help: "Upgrade to the version that the refusal names, and then go on.",
  },
  "skipped-merge": {
    summary: "the coordinators must be merged before this upgrade",
    why: "The new release series has only `mixcoord`.",
    help: "Write `mixcoord` in place of the coordinators, apply that with the old version, and then upgrade.",
  },
  "unsupported-upgrade": {
    summary: "milvusc knows no upgrade between the two release series",
    why: "The new Milvus may not read the old data.",
    help: "Restore a backup into a new cluster.",
  },
  "not-installed": {
    summary: "an upgrade, a rollback, a move or `--delete-copy` finds no installed Milvus",
    why: "They ask the containers where the data is, and whether Milvus runs.",
    help: "Check the context. To start the cluster, apply the program that ran last.",
  },
  "unknown-version": {
    summary: "the tag of the installed image is no version of Milvus",
    why: "The steps of an upgrade depend on the old version.",
    help: "Undo the edit, and follow the plan of `milvusc upgrade --to X.Y.Z`.",
  },
  "diskless-store": {
    summary: "`--upgrade copy` finds a store with `disk off`",
    why: "That store would lose its data when it stops for the copy.",
    help: "If you can make the data again, use `--upgrade in-place`.",
  },
  "no-rolling-upgrade": {
    summary: "a rolling upgrade does not fit this cluster or these versions",
    why: "Old and new roles must be able to run side by side.",
    help: "Use `--upgrade copy`, which stops Milvus.",
  },
  "unattended-step": {
    summary: "you must copy or back up a store yourself, and there is no terminal",
    why: "The run waits for you at that step, and `--yes` does not answer for it.",
    help: "Run the command in a terminal.",
  },
  "unfinished-upgrade": {
    summary: "an upgrade is unfinished, and the program has its old version",
    why: "`--upgrade` takes the new version from the program.",
    help: "To go on, write the new version again. To go back, run `milvusc apply --rollback`.",
  },
  "edit-not-undone": {
    summary: "`--rollback` finds a copy, but not for the version or the disks of the program",
    why: "A rollback starts the program's Milvus on the copy.",
    help: "Write the version, the size or the storage class that the refusal names.",
  },
  "missing-copy": {
    summary: "`--rollback` finds no copy that it can bring back",
    why: "Only `--upgrade copy` makes a copy, and it serves one rollback.",
    help: "Keep the newer version, or restore a backup into a new cluster.",
  },
  "existing-copy": {
    summary: "a move or an upgrade finds the copy of an earlier one",
    why: "The copy would be replaced, or a rollback could not bring it back afterwards.",
    help: "Once you need no way back, run `milvusc apply --delete-copy`.",
  },
  "needless-procedure": {
    summary: "the option has nothing to do, and the program has other changes",
    why: "Those changes would be made without the protection that you have asked for.",
    help: "Run `milvusc apply` without the option.",
  },
  "unscripted-move": {
    summary: "`--move` cannot copy the data for this change",
    why: "The old files do not fit the new store, or milvusc cannot reach that store.",
    help: "Move the collections with a backup.",
  },
  "renamed-service": {
    summary: "an upgrade or a rollback would also rename a Compose service",
    why: "The script finds the containers and their data by the names in the program.",
    help: "Change the version first, and `service-name` in a second `apply`.",
  },
  "missing-output": {
    summary: "a move on Compose lacks the compose.yaml from which the cluster runs",
    why: "The move stops and reads the old containers through that file.",
    help: "Undo the edit, and run `milvusc apply`, which writes the file. Then edit again, and add `--move`.",
  },
  "unsupported-engine": {
    summary: "the project runs with `podman`",
    why: "Upgrades and moves need `docker compose`.",
    help: "Set DOCKER_HOST to Podman's socket, and add `--engine docker`.",
  },
} as const;
