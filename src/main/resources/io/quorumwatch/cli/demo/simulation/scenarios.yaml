# The demo's scenarios, calmest first. Each step is a second, then `heal` or a fault with its targets.
healthy:
  description: No faults and no alerts
  seconds: 120
  steps: []
follower-kill:
  description: A follower is killed; rounds stall until it is restarted
  seconds: 120
  steps: [30 kill follower-1, 75 heal]
leader-kill:
  description: The leader is killed and replaced; rounds stall until it is restarted
  seconds: 120
  steps: [30 kill leader, 75 heal]
leader-pause:
  description: The leader freezes for 15 s and resumes as a stale leader
  seconds: 120
  steps: [30 pause leader, 45 heal]
partition:
  description: A network partition leaves two leaders with diverging logs
  seconds: 150
  steps: [30 partition minority, 95 heal]
link-cut:
  description: Two followers lose their bond; rounds continue
  seconds: 140
  steps: [30 cut follower-1 follower-2, 100 heal]
leader-cut:
  description: The leader loses its bond to a follower, which may become a second leader
  seconds: 160
  steps: [30 cut leader follower-1, 110 heal]
ticket-expires:
  description: A follower's ticket expires and its peers reject it
  seconds: 150
  steps: [30 expire-ticket follower-1, 120 heal]
rolling-restart:
  description: The servers are restarted one at a time
  seconds: 330
  steps: [30 restart member-1, 60 restart member-2, 90 restart member-3, 120 restart member-4, 150 restart member-5, 180 restart member-6, 210 restart member-7, 240 restart member-8, 270 restart member-9]
majority-kill:
  description: A majority of the servers is killed
  seconds: 160
  steps: [30 kill majority, 90 heal]
split-at-start:
  description: Two servers report a bond that never formed; the first election produces two leaders
  seconds: 120
  steps: [0 half-bond member-1 member-2, 70 heal]
round-stall:
  description: A server submits no partials; commits continue but rounds stall
  seconds: 120
  steps: [30 stall-rounds follower-1, 80 heal]
slow-member:
  description: A server's metrics endpoint times out; the committee is healthy
  seconds: 100
  steps: [30 slow follower-1, 60 heal]
no-participants:
  description: Rounds finalize with 0 participants
  seconds: 120
  steps: [30 no-participants, 80 heal]
aggregator-kill:
  description: The aggregator is killed; rounds stall until it is restarted
  seconds: 120
  steps: [30 kill-aggregator, 80 heal]
aggregator-silent:
  description: The aggregator runs but forwards no aggregates
  seconds: 120
  steps: [30 mute-aggregator, 80 heal]
