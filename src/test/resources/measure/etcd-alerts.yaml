# The conditions of the etcd profile that PromQL can express, so that a benchmark gives Prometheus comparable work.
groups:
  - name: etcd
    rules:
      - alert: MemberDown
        expr: 'up == 0'
        for: 30s
      - alert: QuorumLost
        expr: 'sum by (cluster) (up{job="targets"}) <= count by (cluster) (up{job="targets"}) / 2'
        for: 15s
      - alert: QuorumMargin
        expr: 'sum by (cluster) (up{job="targets"}) == floor(count by (cluster) (up{job="targets"}) / 2) + 1'
        for: 30s
      - alert: LeaderAbsent
        expr: 'sum by (cluster) (etcd_server_is_leader) == 0'
        for: 15s
      - alert: LeaderMultiple
        expr: 'sum by (cluster) (etcd_server_is_leader) > 1'
        for: 15s
      - alert: LeaderFlapping
        expr: 'max by (cluster) (increase(etcd_server_leader_changes_seen_total[10m])) > 3'
        for: 0s
      - alert: BondMissing
        expr: 'etcd_network_active_peers == 0'
        for: 30s
      - alert: MemberRestarted
        expr: 'changes(process_start_time_seconds[10m]) > 2'
        for: 0s
      - alert: MemberLagging
        expr: 'max by (cluster) (etcd_server_proposals_committed_total) - on (cluster) group_right etcd_server_proposals_committed_total > 1000'
        for: 30s
      - alert: ApplyStalled
        expr: 'etcd_server_proposals_committed_total - etcd_server_proposals_applied_total > 1000'
        for: 30s
      - alert: CommitFrozen
        expr: 'etcd_server_proposals_pending > 0 and changes(etcd_server_proposals_committed_total[1m]) == 0'
        for: 30s
      - alert: ProposalsFailing
        expr: 'rate(etcd_server_proposals_failed_total[1m]) > 5'
        for: 1m
      - alert: FsyncSlow
        expr: 'histogram_quantile(0.99, rate(etcd_disk_wal_fsync_duration_seconds_bucket[1m])) > 0.5'
        for: 1m
      - alert: BackendCommitSlow
        expr: 'histogram_quantile(0.99, rate(etcd_disk_backend_commit_duration_seconds_bucket[1m])) > 0.25'
        for: 1m
      - alert: PeerRoundTripSlow
        expr: 'histogram_quantile(0.99, rate(etcd_network_peer_round_trip_time_seconds_bucket[1m])) > 0.15'
        for: 1m
      - alert: DatabaseQuotaLow
        expr: 'etcd_mvcc_db_total_size_in_bytes / etcd_server_quota_backend_bytes > 0.8'
        for: 1m
      - alert: DatabaseGrowing
        expr: 'predict_linear(etcd_mvcc_db_total_size_in_bytes[1h], 14400) > etcd_server_quota_backend_bytes'
        for: 10m
      - alert: DatabaseFragmented
        expr: 'etcd_mvcc_db_total_size_in_use_in_bytes / etcd_mvcc_db_total_size_in_bytes < 0.5 and etcd_mvcc_db_total_size_in_use_in_bytes > 104857600'
        for: 10m
      - alert: GrpcRequestsFailing
        expr: 'sum by (instance) (rate(grpc_server_handled_total{grpc_type="unary", grpc_code!="OK"}[5m])) / sum by (instance) (rate(grpc_server_handled_total{grpc_type="unary"}[5m])) > 0.01'
        for: 10m
      - alert: FileDescriptorsLow
        expr: 'process_open_fds / process_max_fds > 0.8'
        for: 5m
      - alert: RequestsExpensive
        expr: 'rate(etcd_server_slow_apply_total[1m]) > 0.5 and rate(process_cpu_seconds_total[1m]) > 0.1'
        for: 0s
