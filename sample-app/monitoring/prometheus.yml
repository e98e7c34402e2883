global:
  scrape_interval: 5s
  evaluation_interval: 5s
rule_files:
  - alerts.yml
scrape_configs:
  - job_name: sample
    metrics_path: /actuator/prometheus
    static_configs:
      - targets: ["node-1:8080", "node-2:8080", "node-3:8080"]
