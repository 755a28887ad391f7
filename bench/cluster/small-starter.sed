# Shrinks the distributed production starter to small nodes. Replicas, spread and timeouts stay. Use `sed -E`.
s/cpu [0-9]+/cpu 50m..2/
s/memory [0-9]+Gi/memory 256Mi..2Gi/
s/^  environment production$/  config { rootCoord.dmlChannelNum 2 }/
