# A campaign over many machines: each completion of an Indexed Job runs its own, disjoint part of the seeds.
# The image holds Node (>= 20.19), this package and your scenarios; every pod runs the same image and the same command.
#
#   kubectl apply -f kubernetes-campaign.yaml
#   kubectl wait --for=condition=complete --timeout=2h job/splitbrain-campaign
#   for index in $(seq 0 7); do
#     kubectl logs --tail=-1 -l job-name=splitbrain-campaign,batch.kubernetes.io/job-completion-index=$index > shard-$index.json
#   done
#   npx splitbrain merge shard-*.json --require-coverage
#
# A pod that found a violation has done its work and completes like the others: the verdict is that of `merge`, which refuses
# shards that overlap or belong to different campaigns, and ends with 2 while one is missing.
apiVersion: batch/v1
kind: Job
metadata:
  name: splitbrain-campaign
spec:
  completionMode: Indexed
  completions: 8
  parallelism: 8
  # A shard that could not be run (a wrong scenario, no memory) fails alone, and once.
  backoffLimitPerIndex: 0
  maxFailedIndexes: 8
  podFailurePolicy:
    rules:
      - action: FailIndex
        onExitCodes:
          containerName: splitbrain
          operator: NotIn
          values: [0]
      # An evicted pod comes back and begins its part anew.
      - action: Ignore
        onPodConditions:
          - type: DisruptionTarget
  template:
    spec:
      restartPolicy: Never
      containers:
        - name: splitbrain
          image: registry.example.com/splitbrain-campaign:latest
          # Kubernetes sets JOB_COMPLETION_INDEX (from 0); `--shard env` reads it.
          env:
            - name: SPLITBRAIN_SHARDS
              value: '8'
            - name: CI
              value: 'true'
          command: ['sh', '-c']
          # The log is the shard's JSON and nothing else. Codes up to 3 are verdicts; above them the log says what went wrong.
          args:
            - >-
              npx splitbrain fuzz default-faults --seeds 1..80000 --shard env --swarm --workers 2
              --no-state --no-files --no-shrink --json > /tmp/shard.json 2> /tmp/problems;
              code=$?;
              if [ $code -gt 3 ]; then cat /tmp/problems; exit $code; fi;
              cat /tmp/shard.json
          # Two workers take about 300 MiB; without `--workers` there would be one for each core of the machine.
          resources:
            requests: { cpu: '2', memory: 512Mi }
            limits: { cpu: '2', memory: 1Gi }
