# promtool test rules rules.test.yml
# Each series is healthy for ten minutes, and then faulty.
rule_files: [rules.yml]
tests:
  - interval: 30s
    input_series:
      - { series: 'up{job="bcos-ts"}', values: 1+0x20 0+0x20 }
    alert_rule_test:
      - { alertname: BcosNodeDown, eval_time: 10m30s }
      - alertname: BcosNodeDown
        eval_time: 17m
        exp_alerts:
          - exp_labels: { severity: critical, job: bcos-ts }
            exp_annotations:
              summary: The node does not answer. Start it, or read its log.
  - interval: 30s
    input_series:
      - { series: 'bcos_group_stopped', values: 0+0x20 1+0x20 }
    alert_rule_test:
      - { alertname: BcosGroupStopped, eval_time: 10m30s }
      - alertname: BcosGroupStopped
        eval_time: 17m
        exp_alerts:
          - exp_labels: { severity: critical }
            exp_annotations:
              summary: The group makes no blocks on this node. /ready names the reason.
  - interval: 30s
    input_series:
      - { series: 'bcos_halted', values: 0+0x20 1+0x20 }
    alert_rule_test:
      - { alertname: BcosExecutionDiffers, eval_time: 10m }
      - alertname: BcosExecutionDiffers
        eval_time: 17m
        exp_alerts:
          - exp_labels: { severity: critical }
            exp_annotations:
              summary: Execution differs from the group. Run bcos-ts difference.
  - interval: 30s
    input_series:
      - { series: 'bcos_stall_seconds{cause="link"}', values: _x22 30+30x20 }
    alert_rule_test:
      - { alertname: BcosTransactionsWait, eval_time: 10m30s }
      - alertname: BcosTransactionsWait
        eval_time: 17m
        exp_alerts:
          - exp_labels: { severity: warning, cause: link }
            exp_annotations:
              summary: 'Transactions wait, and no block comes. Likely cause: link. Run bcos-ts doctor.'
  - interval: 30s
    input_series:
      - { series: 'bcos_blocks_behind', values: 20+0x20 21+0x20 }
    alert_rule_test:
      - { alertname: BcosNodeBehind, eval_time: 10m30s }
      - alertname: BcosNodeBehind
        eval_time: 17m
        exp_alerts:
          - exp_labels: { severity: warning }
            exp_annotations:
              summary: The node is behind its group, and may refuse transactions. Check its network and disk.
  - interval: 30s
    input_series:
      - { series: 'bcos_blocks_behind', values: 1+0x41 }
      - { series: 'bcos_block_number', values: 0+1x20 20+0x20 }
    alert_rule_test:
      - { alertname: BcosNodeBehind, eval_time: 12m }
      - alertname: BcosNodeBehind
        eval_time: 17m
        exp_alerts:
          - exp_labels: { severity: warning }
            exp_annotations:
              summary: The node is behind its group, and may refuse transactions. Check its network and disk.
  - interval: 30s
    input_series:
      - { series: 'bcos_damaged_files{group="1"}', values: 0+0x20 1+0x20 0+0x5 }
    alert_rule_test:
      - { alertname: BcosDataDamaged, eval_time: 10m }
      - alertname: BcosDataDamaged
        eval_time: 17m
        exp_alerts:
          - exp_labels: { severity: critical, group: '1' }
            exp_annotations:
              summary: Stored blocks, rows or votes are damaged. bcos-ts doctor names the file and the remedy.
      - { alertname: BcosDataDamaged, eval_time: 22m }
  - interval: 30s
    input_series:
      - { series: 'bcos_disk_free_bytes', values: 16+0x20 14+0x20 }
      - { series: 'bcos_disk_size_bytes', values: 100+0x20 100+0x20 }
    alert_rule_test:
      - { alertname: BcosDiskLow, eval_time: 10m30s }
      - alertname: BcosDiskLow
        eval_time: 17m
        exp_alerts:
          - exp_labels: { severity: warning }
            exp_annotations:
              summary: Less than 15 % of the disk is free. Enlarge it, or archive blocks.
  - interval: 30s
    input_series:
      - { series: 'bcos_disk_free_bytes', values: 2000000000+0x20 1000000000+0x20 }
    alert_rule_test:
      - { alertname: BcosDiskFull, eval_time: 10m }
      - alertname: BcosDiskFull
        eval_time: 17m
        exp_alerts:
          - exp_labels: { severity: critical }
            exp_annotations:
              summary: Less than 1 GiB is free. Groups pause when the disk is full.
  - interval: 30s
    input_series:
      - { series: 'bcos_certificate_expiry_timestamp_seconds', values: 2700000+0x20 2500000+0x20 }
    alert_rule_test:
      - { alertname: BcosCertificateExpiresSoon, eval_time: 10m }
      - alertname: BcosCertificateExpiresSoon
        eval_time: 17m
        exp_alerts:
          - exp_labels: { severity: warning }
            exp_annotations:
              summary: A certificate expires within 30 days. bcos-ts doctor names it.
  - interval: 30s
    input_series:
      - { series: 'bcos_certificate_expiry_timestamp_seconds', values: 700000+0x20 1+0x20 }
    alert_rule_test:
      - { alertname: BcosCertificateExpires, eval_time: 10m }
      - alertname: BcosCertificateExpires
        eval_time: 17m
        exp_alerts:
          - exp_labels: { severity: critical }
            exp_annotations:
              summary: A certificate expires within 7 days, or has expired. Renew it.
  - interval: 30s
    input_series:
      - { series: 'bcos_agent_up', values: 1+0x20 0+0x20 }
    alert_rule_test:
      - { alertname: BcosAgentDown, eval_time: 10m30s }
      - alertname: BcosAgentDown
        eval_time: 17m
        exp_alerts:
          - exp_labels: { severity: critical }
            exp_annotations:
              summary: The agent does not run. Start it with start_all.sh.
  - interval: 30s
    input_series:
      - { series: 'bcos_agent_failing', values: 0+0x20 1+0x20 }
    alert_rule_test:
      - { alertname: BcosAgentFailing, eval_time: 10m30s }
      - alertname: BcosAgentFailing
        eval_time: 17m
        exp_alerts:
          - exp_labels: { severity: warning }
            exp_annotations:
              summary: The agent cannot do its work. Read agent/nohup.out.
  - interval: 30s
    input_series:
      - { series: 'bcos_backup_failing', values: 0+0x20 1+0x20 }
    alert_rule_test:
      - { alertname: BcosBackupFailing, eval_time: 10m30s }
      - alertname: BcosBackupFailing
        eval_time: 17m
        exp_alerts:
          - exp_labels: { severity: warning }
            exp_annotations:
              summary: The backups fail, so no new key can be used. Run bcos-ts doctor.
  - interval: 30s
    input_series:
      - { series: 'bcos_transfers_overdue', values: 0+0x20 1+0x20 }
    alert_rule_test:
      - { alertname: BcosTransferOverdue, eval_time: 10m30s }
      - alertname: BcosTransferOverdue
        eval_time: 17m
        exp_alerts:
          - exp_labels: { severity: warning }
            exp_annotations:
              summary: A transfer between groups does not end, so its payer waits. Run bcos-ts doctor.
  - interval: 30s
    input_series:
      - { series: 'bcos_transfers_half_lost', values: 0+0x20 1+0x20 }
    alert_rule_test:
      - { alertname: BcosLinkStopped, eval_time: 10m30s }
      - alertname: BcosLinkStopped
        eval_time: 17m
        exp_alerts:
          - exp_labels: { severity: critical }
            exp_annotations:
              summary: A group has lost one half of a transfer, so its link has stopped. Run bcos-ts doctor.
  - interval: 30s
    input_series:
      - { series: 'bcos_links_low_stock', values: 0+0x20 1+0x20 }
    alert_rule_test:
      - { alertname: BcosStockLow, eval_time: 10m30s }
      - alertname: BcosStockLow
        eval_time: 17m
        exp_alerts:
          - exp_labels: { severity: warning }
            exp_annotations:
              summary: The account transfers cannot pay the limit of a day. Run bcos-ts doctor, and refill it.
  - interval: 30s
    input_series:
      - { series: 'bcos_clock_offset_seconds', values: 4+0x20 -6+0x20 }
    alert_rule_test:
      - { alertname: BcosClockWrong, eval_time: 10m30s }
      - alertname: BcosClockWrong
        eval_time: 17m
        exp_alerts:
          - exp_labels: { severity: warning }
            exp_annotations:
              summary: The clock differs from those of the other members. Use a time server.
  - interval: 30s
    input_series:
      - { series: 'up{job="bcos-ts"}', values: 1+0x20 stale }
      - { series: 'up{job="bcos-ts",instance="b"}', values: 1+0x50 }
    alert_rule_test:
      - { alertname: BcosNodeVanished, eval_time: 10m30s }
      - alertname: BcosNodeVanished
        eval_time: 23m
        exp_alerts:
          - exp_labels: { severity: critical }
            exp_annotations:
              summary: A node is no longer a target. Check the pods, and the service discovery.
  - interval: 30s
    input_series:
      - { series: 'up{job="bcos-ts"}', values: 1+0x20 stale }
    alert_rule_test:
      - { alertname: BcosNoNodes, eval_time: 10m30s }
      - alertname: BcosNoNodes
        eval_time: 23m
        exp_alerts:
          - exp_labels: { severity: critical, job: bcos-ts }
            exp_annotations:
              summary: The job bcos-ts has no target. Check the pods, and the service discovery.
  - interval: 30s
    input_series:
      - { series: 'bcos_sealer_silent_seconds', values: 1+0x20 30+30x30 }
    alert_rule_test:
      - { alertname: BcosSealerSilent, eval_time: 10m30s }
      - alertname: BcosSealerSilent
        eval_time: 23m
        exp_alerts:
          - exp_labels: { severity: warning }
            exp_annotations:
              summary: A sealer does not vote, so the group can lose one fewer. Its operator should read its log.
  - interval: 30s
    input_series:
      - { series: 'bcos_sealer_slow', values: _x20 1+0x30 }
    alert_rule_test:
      - { alertname: BcosSealerSlow, eval_time: 12m }
      - alertname: BcosSealerSlow
        eval_time: 20m
        exp_alerts:
          - exp_labels: { severity: warning }
            exp_annotations:
              summary: A sealer is passed over as leader. Its operator should check its disk, load and links.
  - interval: 30s
    input_series:
      - { series: 'bcos_defective_transaction_age_seconds', values: 10+30x50 }
    alert_rule_test:
      - { alertname: BcosTransactionDefective, eval_time: 20m }
      - alertname: BcosTransactionDefective
        eval_time: 1m
        exp_alerts:
          - exp_labels: { severity: warning }
            exp_annotations:
              summary: The sealers cannot agree on a transaction. bcos-ts doctor names it, its contract and the remedy.
  - interval: 30s
    input_series:
      - { series: 'bcos_token_up', values: 1+0x20 0+0x30 }
    alert_rule_test:
      - { alertname: BcosTokenDown, eval_time: 10m30s }
      - alertname: BcosTokenDown
        eval_time: 23m
        exp_alerts:
          - exp_labels: { severity: critical }
            exp_annotations:
              summary: The token does not sign, so the node does not vote. The log says why.
  - interval: 30s
    input_series:
      - { series: 'bcos_token_up', values: 1+0x50 }
      - { series: 'bcos_token_failures_total', values: 0+0x20 1+1x30 }
    alert_rule_test:
      - { alertname: BcosTokenFailing, eval_time: 10m30s }
      - alertname: BcosTokenFailing
        eval_time: 23m
        exp_alerts:
          - exp_labels: { severity: warning }
            exp_annotations:
              summary: The token keeps failing, or needs more than a second for a signature.
  - interval: 30s
    input_series:
      - { series: 'bcos_leader_blocks_total', values: 0+10x50 }
      - { series: 'bcos_leader_omissions_total', values: 0+1x20 30+10x30 }
    alert_rule_test:
      - { alertname: BcosLeaderOmits, eval_time: 10m30s }
      - alertname: BcosLeaderOmits
        eval_time: 23m
        exp_alerts:
          - exp_labels: { severity: warning }
            exp_annotations:
              summary: A leader keeps omitting old transactions. Check its connections, and compare with other members.
  - interval: 30s
    input_series:
      - { series: 'bcos_jwt_issuer_up', values: 1+0x20 0+0x30 }
    alert_rule_test:
      - { alertname: BcosIssuerDown, eval_time: 10m30s }
      - alertname: BcosIssuerDown
        eval_time: 23m
        exp_alerts:
          - exp_labels: { severity: warning }
            exp_annotations:
              summary: The keys of the issuer of JWT cannot be read. The last ones of an address serve for a day.
  - interval: 30s
    input_series:
      - { series: 'bcos_bucket_failures_total', values: 0+0x20 1+1x30 }
    alert_rule_test:
      - { alertname: BcosBucketFailing, eval_time: 10m30s }
      - alertname: BcosBucketFailing
        eval_time: 23m
        exp_alerts:
          - exp_labels: { severity: warning }
            exp_annotations:
              summary: Requests to the bucket with archived blocks fail.
  - interval: 30s
    input_series:
      - { series: 'bcos_collector_failures_total', values: 0+0x20 1+1x30 }
    alert_rule_test:
      - { alertname: BcosCollectorFailing, eval_time: 10m30s }
      - alertname: BcosCollectorFailing
        eval_time: 23m
        exp_alerts:
          - exp_labels: { severity: warning }
            exp_annotations:
              summary: The collector does not accept traces. The log says why.
  - interval: 1m
    input_series:
      - { series: 'bcos_production_ready{check="quotas"}', values: 1+0x10 0+0x40 }
      - { series: 'bcos_production_timestamp_seconds', values: 0+60x10 600+0x40 }
      - { series: 'bcos_agent_up', values: 1+0x50 }
    alert_rule_test:
      - { alertname: BcosNotReady, eval_time: 16m }
      - alertname: BcosNotReady
        eval_time: 18m
        exp_alerts:
          - exp_labels: { severity: warning, check: quotas }
            exp_annotations:
              summary: The condition of production in the label check does not hold. Run bcos-ts doctor.
      - { alertname: BcosChecksMissing, eval_time: 35m }
      - alertname: BcosChecksMissing
        eval_time: 45m
        exp_alerts:
          - exp_labels: { severity: warning }
            exp_annotations:
              summary: The conditions of production are not being checked. Read agent/nohup.out.
  - interval: 30s
    input_series:
      - { series: 'up{job="bcos-ts-relay"}', values: 1+0x20 0+0x20 }
    alert_rule_test:
      - { alertname: BcosRelayDown, eval_time: 10m30s }
      - alertname: BcosRelayDown
        eval_time: 17m
        exp_alerts:
          - exp_labels: { severity: warning, job: bcos-ts-relay }
            exp_annotations:
              summary: The relay does not answer. Without any relay, messages wait and channels expire.
  - interval: 30s
    input_series:
      - { series: 'relay_channel_stopped{channel="bank/0"}', values: 0+0x20 1+0x20 }
    alert_rule_test:
      - { alertname: BcosChannelStopped, eval_time: 10m30s }
      - alertname: BcosChannelStopped
        eval_time: 17m
        exp_alerts:
          - exp_labels: { severity: critical, channel: bank/0 }
            exp_annotations:
              summary: A channel has stopped, and needs a repair. Pause both ends, and run bcos-ts relay status.
  - interval: 30s
    input_series:
      - { series: 'relay_client_expiring{channel="bank/0"}', values: 0+0x20 1+0x20 }
    alert_rule_test:
      - { alertname: BcosChannelExpires, eval_time: 10m30s }
      - alertname: BcosChannelExpires
        eval_time: 17m
        exp_alerts:
          - exp_labels: { severity: critical, channel: bank/0 }
            exp_annotations:
              summary: A light client gets no headers, and expires or has expired. bcos-ts relay status has the date.
  - interval: 30s
    input_series:
      - { series: 'relay_chain_up{chain="bank"}', values: 1+0x20 0+0x20 }
    alert_rule_test:
      - { alertname: BcosRelayChainAway, eval_time: 10m30s }
      - alertname: BcosRelayChainAway
        eval_time: 17m
        exp_alerts:
          - exp_labels: { severity: warning, chain: bank }
            exp_annotations:
              summary: The relay cannot read a chain, so its channels wait. Run bcos-ts relay status.
