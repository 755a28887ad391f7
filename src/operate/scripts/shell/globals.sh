# shellcheck shell=sh disable=SC2034 # The other parts of the script read them.
# This run
verb=''            # the argument of the script, such as `check`
work=''            # a temporary folder
began='' worker='' # the second at which the run began, and its process
ending=''          # the function that runs at each end
# shellcheck disable=SC2034 # Only the job of an upgrade needs them.
home='' started_in='' # the folders in which the program is built, and in which the user has started the script
