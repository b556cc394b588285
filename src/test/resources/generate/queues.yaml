extends: etcd
signals:
  queued: [{metrics: [jobs_queued]}]
rules:
  queue-long:
    concern: member
    value: queued
    above: 50
    summary: "The queue of {member} is long"
    description: "More than {threshold} jobs wait in {{queue}}."
    remedy: "Add workers to {cluster}"
