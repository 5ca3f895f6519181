apiVersion: v2
name: bcos-ts-member
description: One member of a bcos-ts alliance, with its node, its agent and the web console
type: application
version: 0.6.0
