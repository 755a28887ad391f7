# shellcheck shell=sh disable=SC2034 # The other parts of the script read them.
# This run
verb=''            # the argument of the script, such as `check`
work=''            # a temporary folder
began='' worker='' # the second at which the run began, and its process
ending=''          # the function that runs at each end
home=''            # the folder in which the program is built
started_in=''      # the folder in which the user has started the script
