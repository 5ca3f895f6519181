# Alerts for nodes that Prometheus scrapes in the job "bcos-ts".
groups:
  - name: bcos-ts
    rules:
      - alert: BcosNodeDown
        expr: up{job="bcos-ts"} == 0
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: The node does not answer. Start it, or read its log.
      - alert: BcosGroupStopped
        expr: bcos_group_stopped == 1
        for: 30s
        labels: { severity: critical }
        annotations:
          summary: The group makes no blocks on this node. /ready names the reason.
      - alert: BcosExecutionDiffers
        expr: bcos_halted == 1
        labels: { severity: critical }
        annotations:
          summary: Execution differs from the group. Run bcos-ts difference.
      - alert: BcosDataDamaged
        expr: bcos_damaged_files > 0
        labels: { severity: critical }
        annotations:
          summary: Stored blocks, rows or votes are damaged. bcos-ts doctor names the file and the remedy.
      - alert: BcosTransactionsWait
        expr: bcos_stall_seconds > 0
        labels: { severity: warning }
        annotations:
          summary: 'Transactions wait, and no block comes. Likely cause: {{ $labels.cause }}. Run bcos-ts doctor.'
      - alert: BcosNodeBehind
        # In a quiet group, a node that adds no blocks would need hours to be 20 behind.
        expr: bcos_blocks_behind > 20 or (bcos_blocks_behind > 0 and changes(bcos_block_number[2m]) == 0)
        for: 2m
        labels: { severity: warning }
        annotations:
          summary: The node is behind its group, and may refuse transactions. Check its network and disk.
      - alert: BcosDiskLow
        expr: bcos_disk_free_bytes / bcos_disk_size_bytes < 0.15
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: Less than 15 % of the disk is free. Enlarge it, or archive blocks.
      - alert: BcosDiskFull
        expr: bcos_disk_free_bytes < 2 ^ 30
        labels: { severity: critical }
        annotations:
          summary: Less than 1 GiB is free. Groups pause when the disk is full.
      - alert: BcosCertificateExpiresSoon
        expr: bcos_certificate_expiry_timestamp_seconds - time() < 30 * 86400
        labels: { severity: warning }
        annotations:
          summary: A certificate expires within 30 days. bcos-ts doctor names it.
      - alert: BcosCertificateExpires
        expr: bcos_certificate_expiry_timestamp_seconds - time() < 7 * 86400
        labels: { severity: critical }
        annotations:
          summary: A certificate expires within 7 days, or has expired. Renew it.
      - alert: BcosAgentDown
        expr: bcos_agent_up == 0
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: The agent does not run. Start it with start_all.sh.
      - alert: BcosAgentFailing
        expr: bcos_agent_failing == 1
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: The agent cannot do its work. Read agent/nohup.out.
      - alert: BcosBackupFailing
        expr: bcos_backup_failing == 1
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: The backups fail, so no new key can be used. Run bcos-ts doctor.
      - alert: BcosTransferOverdue
        expr: bcos_transfers_overdue > 0
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: A transfer between groups does not end, so its payer waits. Run bcos-ts doctor.
      - alert: BcosLinkStopped
        expr: bcos_transfers_half_lost > 0
        for: 5m
        labels: { severity: critical }
        annotations:
          summary: A group has lost one half of a transfer, so its link has stopped. Run bcos-ts doctor.
      - alert: BcosStockLow
        expr: bcos_links_low_stock > 0
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: The account transfers cannot pay the limit of a day. Run bcos-ts doctor, and refill it.
      - alert: BcosNotReady
        expr: bcos_production_ready == 0
        for: 6m
        labels: { severity: warning }
        annotations:
          summary: The condition of production in the label check does not hold. Run bcos-ts doctor.
      - alert: BcosChecksMissing
        expr: bcos_agent_up == 1 unless time() - bcos_production_timestamp_seconds < 900
        for: 15m
        labels: { severity: warning }
        annotations:
          summary: The conditions of production are not being checked. Read agent/nohup.out.
      - alert: BcosClockWrong
        expr: abs(bcos_clock_offset_seconds) > 5
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: The clock differs from those of the other members. Use a time server.
      # It counts targets, because a new pod has a new address.
      - alert: BcosNodeVanished
        expr: count(up{job="bcos-ts"}) < max_over_time(count(up{job="bcos-ts"})[1d:1m])
        for: 5m
        labels: { severity: critical }
        annotations:
          summary: A node is no longer a target. Check the pods, and the service discovery.
      - alert: BcosNoNodes
        expr: absent(up{job="bcos-ts"})
        for: 5m
        labels: { severity: critical }
        annotations:
          summary: The job bcos-ts has no target. Check the pods, and the service discovery.
      - alert: BcosSealerSilent
        expr: bcos_sealer_silent_seconds > 60
        for: 2m
        labels: { severity: warning }
        annotations:
          summary: A sealer does not vote, so the group can lose one fewer. Its operator should read its log.
      - alert: BcosSealerSlow
        expr: bcos_sealer_slow > 0
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: A sealer is passed over as leader. Its operator should check its disk, load and links.
      - alert: BcosTransactionDefective
        expr: bcos_defective_transaction_age_seconds < 900
        labels: { severity: warning }
        annotations:
          summary: The sealers cannot agree on a transaction. bcos-ts doctor names it, its contract and the remedy.
      - alert: BcosTokenDown
        expr: bcos_token_up == 0
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: The token does not sign, so the node does not vote. The log says why.
      - alert: BcosTokenFailing
        expr: increase(bcos_token_failures_total[5m]) > 0 and bcos_token_up == 1
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: The token keeps failing, or needs more than a second for a signature.
      - alert: BcosLeaderOmits
        expr: increase(bcos_leader_omissions_total[10m]) > 5 + increase(bcos_leader_blocks_total[10m]) / 4
        for: 1m
        labels: { severity: warning }
        annotations:
          summary: A leader keeps omitting old transactions. Check its connections, and compare with other members.
      - alert: BcosIssuerDown
        expr: bcos_jwt_issuer_up == 0
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: The keys of the issuer of JWT cannot be read. The last ones of an address serve for a day.
      - alert: BcosBucketFailing
        expr: increase(bcos_bucket_failures_total[5m]) > 0
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: Requests to the bucket with archived blocks fail.
      - alert: BcosCollectorFailing
        expr: increase(bcos_collector_failures_total[5m]) > 0
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: The collector does not accept traces. The log says why.
  # Relays between chains, in the job "bcos-ts-relay".
  - name: bcos-ts-relay
    rules:
      - alert: BcosRelayDown
        expr: up{job="bcos-ts-relay"} == 0
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: The relay does not answer. Without any relay, messages wait and channels expire.
      - alert: BcosChannelStopped
        expr: relay_channel_stopped == 1
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: A channel has stopped, and needs a repair. Pause both ends, and run bcos-ts relay status.
      - alert: BcosChannelExpires
        expr: relay_client_expiring == 1
        for: 5m
        labels: { severity: critical }
        annotations:
          summary: A light client gets no headers, and expires or has expired. bcos-ts relay status has the date.
      - alert: BcosRelayChainAway
        expr: relay_chain_up == 0
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: The relay cannot read a chain, so its channels wait. Run bcos-ts relay status.
