apiVersion: v2
name: quorumwatch
description: Monitors Raft-like clusters with one agent or a fleet
type: application
version: 0.16.0
appVersion: "0.16.0"
kubeVersion: ">=1.25.0-0"
