# shellcheck shell=sh disable=SC2034 # The other parts of the script read them.
# The lock of the Compose project
project='' helper_image=''  # its name, and the image of the script's own containers
job=''                      # the kind of job
run_script=''               # the command that starts this script
finish='' again=''          # the commands that finish the job, and that repeat this run
project_lock=''             # the container that is the lock, while this run holds it
lock_holder='' lock_time='' # who has taken it, and when
is_unfinished=''            # set once this job has changed the cluster, also in an earlier run
job_markers=''              # the containers that mark an unfinished job
job_marker='' job_number='' # the newest of them, and its N
job_note='' job_volumes=''  # what it tells the next run, and the volumes that it protects
