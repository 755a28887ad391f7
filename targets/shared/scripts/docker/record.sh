# shellcheck shell=sh disable=SC2154 # The script sets $project.
# -- The earlier record of `milvusc apply`

# `milvusc apply` records in a label of an empty volume what has run on the data. The highest number counts.
data_records() { engine volume ls --quiet --filter "label=milvusc.record=$project"; }

# edit_project_record FILTER...: replaces that record, if there is one, with what the filter makes of it.
edit_project_record() (
  records=$(data_records)
  [ -n "$records" ] || return 0
  newest=$project-milvusc-record-$(highest_record_number "$records")
  content=$(engine volume inspect --format '{{index .Labels "milvusc.content"}}' "$newest")
  content=$(printf '%s\n' "$content" | "$@")

  all=$(engine volume ls --quiet)
  engine volume create --label "milvusc.record=$project" --label "milvusc.content=$content" \
    "$project-milvusc-record-$(($(highest_record_number "$all") + 1))" >/dev/null
  for record in $records; do engine volume rm "$record" >/dev/null; done
)

highest_record_number() { echo "$1" | sed -n 's/.*-milvusc-record-//p' | sort -n | tail -n 1; }
