/** The refusals that protect the objects, files and jobs of others. */

export const ownerRefusals = {
  "locked-cluster": {
    summary: "another running job has locked the cluster",
    why: "Two jobs running at the same time could undo each other's changes.",
    help:
      "Wait for the other job to finish. If its machine is gone, run the command again with the " +
      "TAKE_OVER variable from the error message.",
  },
  "unfinished-procedure": {
    summary: "an upgrade, migration or restore stopped before it finished",
    why: "The data stores may contain only part of the data.",
    help: "Finish that job with the command in the error message.",
  },
  "stale-plan": {
    summary: "the generated files or the cluster have changed since the plan in `--plan` was made",
    why: "milvusc would make changes that nobody has reviewed.",
    help:
      "Make a new plan with `milvusc apply --dry-run --format json`, and have that one reviewed. Use the same " +
      "release of milvusc, the same context and the same options for both commands.",
  },
  "undone-revision": {
    summary: "the plan reverses a change from a revision that your checkout doesn't contain",
    why: "Someone else's change, such as a hotfix, would be lost.",
    help:
      "Find the revision with `milvusc history`, and merge its commit or add its change to the cluster file. In CI, " +
      "fetch the whole Git history. To undo the change on purpose, run `milvusc apply --allow undone-revision`.",
  },
  "deleted-namespace": {
    summary: "the cluster's namespace is being deleted",
    why: "Kubernetes won't create anything in that namespace, and will delete its PVCs and Secrets.",
    help:
      "To keep the volumes, run `milvusc doctor` right away and follow its advice. Then wait until " +
      "the namespace is gone.",
  },
  "pending-release": {
    summary: "another `helm` command is changing the release",
    why: "Helm only allows one operation on a release at a time.",
    help: "Wait for that command to finish. If it was killed, run the command in the error message.",
  },
  "files-in-the-way": {
    summary:
      "the build would overwrite a file that was edited manually, or that milvusc didn't generate",
    why: "The file's current contents would be lost.",
    help: "Move your changes into the cluster file, then run `milvusc build --force` to replace the file.",
  },
  "gitops-owner": {
    summary: "Argo CD or Flux manages this cluster",
    why: "The next sync would revert the change.",
    help: "Run `milvusc build` and commit the generated files.",
  },
  "parent-chart": {
    summary: "Milvus is installed as a dependency of your own Helm chart",
    why: "milvusc doesn't know the other values of that release.",
    help: "Run `milvusc build`, then upgrade your chart with Helm.",
  },
  "foreign-object": {
    summary: "an object that doesn't belong to this cluster has a name that the cluster needs",
    why: "That object would be overwritten or deleted.",
    help: "Give the cluster its own namespace or a different name. If nobody needs the object, delete it.",
  },
  "foreign-project": {
    summary: "another cluster or application uses the same Compose project name",
    why: "Its containers would be replaced, and this Milvus instance would start on its volumes.",
    help:
      "Set a different `project` in `target compose`. If it really is the same cluster, add `allow " +
      'foreign-project "REASON"` to take it over once.',
  },
  "foreign-release": {
    summary: "a Helm release with this name already exists and uses a different chart",
    why: "Helm would delete that chart's objects.",
    help: "Set a different `release` in `target helm`. If that chart includes Milvus as a dependency, add `parent`.",
  },
  "other-installer": {
    summary: "a Milvus cluster with this name was installed with a different target",
    why: "The two installations would use different PVCs, and their labels and Services could conflict.",
    help:
      "Use the target that it was installed with, or give this cluster a different name or " +
      "namespace. To change the target and keep the data, see `milvusc explain moving-data`.",
  },
  "other-project": {
    summary: "the data belongs to a Compose project with a different name",
    why: "Volume names include the project name, so Milvus would start without its data.",
    help:
      "Set `project` in `target compose` to the previous name, or migrate the data with `milvusc apply " +
      "--move`. If your Compose file uses `include`, set COMPOSE_PROJECT_NAME to the previous name in `.env`. " +
      "(A `name:` in the including file would also rename the volumes of every other checkout.) If a " +
      "migration is unfinished, finish it first. To start with no data, run `milvusc destroy` under the " +
      'previous name, then add `allow data-left-behind "REASON"`.',
  },
  "network-in-use": {
    summary: "a Docker network has to be recreated, but other containers are connected to it",
    why: "Docker can't remove a network that is in use.",
    help:
      "Disconnect those containers with the commands in the error message, run `milvusc apply`, and " +
      "then recreate them.",
  },
  "unusable-overlay": {
    summary: "the patches in a Kustomize overlay can't be applied to the new files",
    why: "Applying the generated files without the overlay would undo those patches.",
    help: "Fix the overlay so that `kubectl kustomize` can render it with the new files.",
  },
} as const;
