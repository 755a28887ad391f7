# shellcheck shell=sh disable=SC2034 # The other parts of the script read them.
# This run. The settings of the cluster are at the top of the job.
here='' home=''             # the folder of this script, and that in which Compose runs
compose='' up='' no_deps='' # the commands of Docker or Podman, and an option that only Docker has
config=''                   # the project, as Compose reads it
own_containers=''           # those of $services
is_check=''                 # set if only the checks run
is_stopping=''              # set once containers may be stopping
filled='' total=''          # the stores that have data, and the KiB to copy
began='' reporter=''        # the second at which the run began, and the process that shows its progress
ending='' status=''         # the function that runs at each end, and the exit status

# A backup
name='' partial=''     # its name, and its folder until it is complete
ends='' estimate=''    # the second of its deadline, and the seconds that it may take
stopped='' broken=''   # the containers to start again, and those that did not become healthy
known=''               # the collections of its history
present='' earlier=''  # the other backups of that history, and those of other histories
empty='' unreadable='' # those without collections, and those whose collections cannot be read

# A restore
backup='' unused=''   # its folder, and its archives that no store has asked for yet
replace='' refusal='' # set for --replace, and the message without it
growth=''             # a line for each store: its disk, the KiB that it gains, and the room
unfinished=''         # the file that exists while the stores are half restored
