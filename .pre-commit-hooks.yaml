# `always_run`: pre-commit names no deleted file, and would skip a commit that only deletes.
# `verbose`: pre-commit would hide the warnings of a hook that passes.
# `--against HEAD`: for a push or a range, milvusc takes the commits that pre-commit names instead.

# Checks all files together, because two clusters can conflict and cluster files can refer to other files, including YAML.
- id: milvusc-check
  name: milvusc check
  description: check files and suggest fixes; args are files and folders
  entry: milvusc check --against HEAD --tracked
  args: [.]
  language: node
  always_run: true
  pass_filenames: false
  verbose: true

# Checks each deployment that a changed or deleted file belongs to. Any other file passes in silence.
- id: milvusc-check-yaml
  name: milvusc check (YAML)
  description: check Compose files, manifests, Helm values and resources that deploy Milvus
  entry: milvusc check --against HEAD --tracked --related
  language: node
  always_run: true
  require_serial: true
  verbose: true

- id: milvusc-diff
  name: milvusc diff
  description: stop an edit that puts the data of a running cluster at risk, and name those that couldn't be checked
  entry: milvusc diff . --against HEAD --tracked
  args: [--fail-on, data]
  language: node
  always_run: true
  pass_filenames: false
  verbose: true

- id: milvusc-fmt
  name: milvusc fmt
  description: format files, keeping comments
  entry: milvusc fmt
  language: node
  files: \.mvs$

# Checks the folders that `out` names, also for cluster files in subfolders. For a file without `out`, give args:
# [cluster.mvs, --target, compose, --out, deploy]
- id: milvusc-build
  name: milvusc build
  description: check that the emitted files match their source
  entry: milvusc build --check
  language: node
  always_run: true
  pass_filenames: false
