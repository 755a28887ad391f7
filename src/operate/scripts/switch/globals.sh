# shellcheck shell=sh disable=SC2034 # The other parts of the script read them.
milvus=''        # the services to which clients connect
verb=''          # the argument of the script, such as `check`
work='' began='' # a temporary folder, and the second at which the run began
: "${is_unfinished:-}" # The lock sets it, and a switch has no use for it.
