# shellcheck shell=sh disable=SC2034 # The other parts of the script read them.
# The settings of the cluster are at the top of the job.
backup='' collection='' # the arguments of the script
run='' again=''         # the ID with which this run holds the lock, and the command that repeats it
lock_unfinished=''      # set if an earlier run has begun a restore
