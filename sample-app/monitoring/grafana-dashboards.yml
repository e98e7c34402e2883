apiVersion: 1
providers:
  - name: membership
    type: file
    options:
      path: /etc/dashboards
