# shellcheck shell=sh disable=SC2034 # The other parts of the script read them.
# The cluster, which the job describes
namespace='' instance=''    # its namespace, and the name of its release, resource or program
app='' image=''             # the label app.kubernetes.io/name and the image of Milvus
installer=''                # manifests, helm, parent or operator
operator=''                 # the name of the operator's resource, if any
own_milvus='' own_stores='' # the only workloads that the script may stop or delete
own_backups=''              # its CronJobs
own_labels=''               # the program's labels, as YAML, for each object that the script creates
own_pod_labels=''           # the same for pods
chart_version=''            # that of the running cluster
passwords=''                # the file of passwords, if any
suffix=''                   # the copy of a PVC is named PVC-$suffix

# The lock, and what the run has found
context=''             # that of kubectl
job='' run=''          # the kind of job, and the ID with which this run holds the lock
script='' again=''     # the commands that finish the job, and that repeat this run
unfinished=''          # set once this job has changed the cluster, also in an earlier run
stopped=''             # milvus_generation at the time when this run stopped Milvus
managers='' scalers='' # the commands that suspend Flux or Argo CD, and KEDA

# A move
new=''                     # the folder of the new files
target='' finished=''      # files_id of these, and of the files of earlier moves
planned_pvcs=''            # NAME:SIZE:CLASS for each call of plan_pvcs
handled=''                 # the PVCs that this run moves
resized='' renewed=''      # those of stores that get other replicas: by the files, and in this run
replaced='' retemplated='' # the objects that are created anew, and the StatefulSets that get other PVCs

# A store that gets other replicas
step=''                   # none, copy or refill
data='' replicas=''       # the name of its PVCs without their number, and its old replicas
template=''               # the start of that name, if it is not `data`
old_store='' new_store='' # the URL of each object store, and the variables with its login
client_labels=''          # those with which the network policies let a pod reach both
chart='' create_store=''  # the chart's archive, and the function that creates the store from it
tried_policies=''         # set if the checks have applied the new network policies

# A move from Compose
copying=''         # set while Compose has the valid data
before_lock=''     # a function that runs before the lock is taken
state_of_milvus='' # a function in place of milvus_state

# An upgrade
folder='' chart_folder='' # where its files and its charts are kept
record=''                 # the ConfigMap with its state
claims='' pvcs=''         # the PVCs of the stores: without their numbers, and each by its name
images='' charts=''       # the new images, and all versions of the chart
kinds=''                  # those of the other objects in the files
external=''               # the stores that you copy yourself
old_files=''              # the files of the old version. The main one comes first
added_files=''            # those that only later versions have
subfolder=''              # where they are within the output of a build
methods=''                # a line for each PVC, with the kind of its copy
has_trials=''             # set if there may be trial copies to delete

# For a single call
object='' api='' kind='' uid='' version='' # from change_object to its request
pod_tasks='' pod_shell='' pod_memory=''    # from with_buckets to start_pod
pod_labels='' pod_variables=''             # the same
