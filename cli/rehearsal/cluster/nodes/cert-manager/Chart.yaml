apiVersion: v2
name: cert-manager
description: cert-manager's controllers without its webhooks, which are on no package registry.
version: 1.0.0
