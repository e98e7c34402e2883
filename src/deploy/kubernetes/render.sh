#!/usr/bin/env bash
# Prints the plain manifest. After a change to the chart: bash render.sh > orders.yaml
set -euo pipefail

cat << 'END'
# An application named orders whose pods form a cluster; see src/docs/guides/kubernetes.md.
# Generated from the Helm chart by render.sh. In your copy, change the names, the image and MEMBERSHIP_CLUSTERNAME.
# First create the key, once:
#   kubectl create secret generic orders-gossip --from-literal=key="$(openssl rand -base64 32)"
END
helm template orders "$(dirname "${BASH_SOURCE[0]}")/chart" --namespace default \
  --set image=registry.example/orders:1.0.0 --set encryption.existingSecret=orders-gossip | grep -v -e '^# Source:' -e '^$'
