# shellcheck shell=sh disable=SC2034 # The other parts of the script read them.
# The cluster, which the job describes. It also defines `old` and `new`, which run Compose with these files.
own_services=''         # the only services that the script may stop or delete
own_names=''            # SERVICE=COMPONENT for each `service-name`
profiles=''             # those that turn these services on, with commas between them
milvus='' data_check='' # the service to which clients connect, and that of the data check
edited=''               # a message, if compose.yaml was edited by hand
advise=''               # the function that says how to go on after a failure

# What the run has found
answer=''            # what the last helper container has printed
stopping_services='' # those that Docker is stopping
last_start=''        # when Milvus had last started, at the time when this run stopped it

# A move
old_folder='' staged=''     # the folders of the old and the new files
old_hash='' new_hash=''     # those of both compose.yaml
new_project=''              # the name of the project in the new file
milvus_project=''           # the same, once Milvus runs there
is_copied=''                # set if an earlier run has made a copy that is still valid
tab=''                      # separates the fields of $work/copies
old_url=''                  # the address of the old object store
old_user='' old_password='' # its login

# An upgrade
version='' images=''  # the old version, and the new images
changing_services=''  # the roles that only some of the versions have
stores='' external='' # NAME:SERVICE:PATH of each store, and the stores that you copy yourself
has_files=''          # set if any store has data
saved='' had_files='' # the folder of the old files, and whether this checkout had them
copy_volume=''        # the volume of the copy
copy_state=''         # empty, `copied`, `changed VERSION`, `restoring` or `restored`
