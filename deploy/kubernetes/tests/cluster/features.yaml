# The values of 'test-cluster' that older charts refuse.
oneMachine: true
processes:
  vault: &small {replicas: 1, storage: 1Gi, resources: {requests: {cpu: 30m, memory: 256Mi}}}
  desk: *small
