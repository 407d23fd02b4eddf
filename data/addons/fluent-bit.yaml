title: Fluent Bit
source: https://github.com/aws/eks-charts/tree/master/stable/aws-for-fluent-bit
as_of: "2026-12-25"
when: design.observability.logging == "cloudwatch"
stage: platform
depends_on: [pod-identity-webhook]
service_account: fluent-bit
chart: {repository: "https://aws.github.io/eks-charts", name: aws-for-fluent-bit}
releases:
  - {kubernetes: ["1.30", "1.37"], version: 0.2.0}
values:
  fullnameOverride: fluent-bit
  cloudWatchLogs:
    region: "{{ design.placement.region }}"
    logGroupName: /k8s/{{ design.name }}/applications
    # CloudWatch Logs accepts only these periods.
    $if design.observability.log_retention_days != null:
      logRetentionDays: "{{ [1, 3, 5, 7, 14, 30, 60, 90, 120, 150, 180, 365, 400, 545, 731, 1827, 3653].filter(days, days >= design.observability.log_retention_days)[0] }}"
  serviceAccount:
    name: fluent-bit
    annotations: "{{ addon.role_annotations }}"
  nodeSelector: {kubernetes.io/os: linux}
  tolerations: [{operator: Exists}]
  affinity:
    $include not-on-fargate:
  # The chart listens on 0.0.0.0, where the liveness probe cannot reach an IPv6 pod.
  $if design.network.ip_family == "ipv6":
    service:
      extraService: |
        HTTP_Server On
        HTTP_Listen [::]
        HTTP_Port 2020
        Health_Check On
        HC_Errors_Count 5
        HC_Retry_Failure_Count 5
        HC_Period 5
  # With a hop limit of 1, only the host network reaches IMDS.
  $if addon.credentials == "node": {hostNetwork: true, dnsPolicy: ClusterFirstWithHostNet}
  $if design.security.image_mirror:
    image: {repository: "{{ cluster.mirror }}public.ecr.aws/aws-observability/aws-for-fluent-bit"}
ready:
  - [rollout, status, daemonset/fluent-bit]
pods:
  - {name: fluent-bit, daemonset: true, cpu_millicores: 50, memory_mib: 50}
endpoints: {logs: observability.logging}
delivers: [observability.logging, observability.log_retention_days]
iam:
  statements:
    - Action: [logs:CreateLogGroup, logs:CreateLogStream, logs:PutLogEvents, logs:PutRetentionPolicy]
      Resource: arn:${AWS::Partition}:logs:${AWS::Region}:${AWS::AccountId}:log-group:/k8s/{{ design.name }}/*
$if design.nodes.pools.exists(pool, pool.kind == "fargate" || pool.os == "windows"):
  manual_steps:
    - field: observability.logging
      text: >-
        Set up log shipping for Fargate pods (the aws-observability ConfigMap) and Windows nodes.
        The Fluent Bit DaemonSet runs only on Linux instances.
